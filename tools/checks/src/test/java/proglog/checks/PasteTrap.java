package proglog.checks;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Something that works in a script for bash on Linux, and fails when a reader pastes it into an
/// interactive shell, into zsh, or on macOS.
enum PasteTrap {
    COMMENT(View.BARE, "(^|[\\s;])#", "an interactive zsh has no comments; explain it in the text"),
    DESCRIPTION(View.BARE, "\\S {2,}[^\\s\\\\#]", "the description becomes arguments; use a table"),
    PLACEHOLDER(View.BARE, "<[a-z][\\w -]*>", "<name> is a redirection; use a variable or a value"),
    PATTERN(
            View.BARE,
            "(?<!\\$)\\?|\\[(?![ \\[])|(^|\\s)\\^",
            "zsh rejects a pattern that matches no file; quote the word"),
    STAR(
            View.BARE,
            "(^|[;|&])(?!\\s*(cat|ls|rm|tar) )[^;|&\\n]*\\*",
            "zsh rejects a * that matches no file; quote the word"),
    REMOVING_ALL(
            View.BARE, "\\brm [^;|&\\n]*[ /]\\*(\\s|;|$)", "zsh asks first; remove the directory"),
    EQUALS(View.BARE, "\\s=[^\\s]", "zsh replaces =word by a program's path; quote the word"),
    HISTORY(
            View.EXPANDED,
            "(?<!\\$)![^\\s=(]|!\"",
            "! recalls an earlier command; use single quotes, and none around $!"),
    MODIFIER(
            View.EXPANDED,
            "\\$[A-Za-z_]\\w*(:[aAcefFghlPqQrsStuwW&]|\\[)",
            "zsh reads a modifier or a subscript; write ${name}"),
    SPLITTING(
            View.WHOLE,
            "(?s)\\b(\\w+)=('[^'\\n]* [^'\\n]*'|\"[^\"\\n]* [^\"\\n]*\").*\\s\\$\\{?\\1\\b",
            "zsh does not split a variable into words; use an array"),
    RESERVED_VARIABLE(
            View.BARE,
            "(^|[;&] *|export |for )(path|status|argv|options|commands|prompt|history)(=| in )",
            "zsh has its own variable of this name"),
    ONLY_BASH(
            View.BARE,
            "/dev/(tcp|udp)/|\\b(shopt|mapfile|readarray|PIPESTATUS)\\b|\\b(read -[ap]|wait -n)\\b",
            "only bash has this"),
    ESCAPE_IN_ECHO(
            View.WHOLE,
            "\\becho (-e |[^;|&\\n]*\\\\.)",
            "the shells' echo differ in backslashes; use printf"),
    ONLY_GNU(
            View.BARE,
            "\\b(sed -i |grep -\\w*P|head -[nc] ?-|stat -c|date -d|base64 -w|xargs -d|du -\\w*b"
                    + "|source <\\(|status=none|seq( \\d+)* \\d{7})"
                    + "|(^|[;|&(] *)(timeout|tac|nproc|shuf|sha256sum|md5sum|watch)\\b",
            "macOS lacks this program or option, or it prints something else there");

    /// How much of the quoted text a pattern sees.
    private enum View {
        WHOLE,
        /// Without what is in single quotes or behind a backslash.
        EXPANDED,
        /// Also without what is in double quotes.
        BARE
    }

    private static final Pattern QUOTED =
            Pattern.compile("(?s)\\\\.|'[^']*+'|\"(?:[^\"\\\\]|\\\\.)*+\"");
    private static final Pattern HERE_DOCUMENT =
            Pattern.compile("(?ms)<<'?(\\w+)'?([^\\n]*)\\n.*?^\\1$");

    private final View view;
    private final Pattern pattern;
    private final String advice;

    PasteTrap(View view, String pattern, String advice) {
        this.view = view;
        this.pattern = Pattern.compile(pattern, Pattern.MULTILINE);
        this.advice = advice;
    }

    /// The traps in `commands`.
    static List<PasteTrap> in(String commands) {
        String joined =
                HERE_DOCUMENT.matcher(commands).replaceAll("$2").replaceAll(" *\\\\\n *", " ");
        return Stream.of(values())
                .filter(trap -> trap.pattern.matcher(trap.visible(joined)).find())
                .toList();
    }

    private String visible(String commands) {
        return QUOTED.matcher(commands)
                .replaceAll(quoted ->
                        isVisible(quoted.group()) ? Matcher.quoteReplacement(quoted.group()) : "_");
    }

    private boolean isVisible(String quoted) {
        return view == View.WHOLE || (view == View.EXPANDED && quoted.startsWith("\""));
    }

    String advice() {
        return advice;
    }
}
