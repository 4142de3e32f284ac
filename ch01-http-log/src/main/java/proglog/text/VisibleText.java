package proglog.text;

import java.util.Locale;

/// Escapes characters of unknown text for terminals and log lines.
public final class VisibleText {

    private static final int BRIEF_CHARACTERS = 512;

    private VisibleText() {}

    /// `text` as one line that controls no terminal: a character that is invisible, ends the line
    /// or controls a terminal is written as its number. Quotes and backslashes stay as they are.
    public static String line(String text) {
        StringBuilder line = new StringBuilder();
        for (int c : text.codePoints().toArray()) {
            if (isVisible(c)) {
                line.appendCodePoint(c);
            } else {
                line.append(String.format(Locale.ROOT, "\\u{%x}", c));
            }
        }
        return line.toString();
    }

    /// Like [#line], for a place between quotes: a quote and a backslash get a backslash.
    public static String escape(String text) {
        return line(withBackslashes(text));
    }

    /// Like [#escape], and shortened to 512 characters, as for what a client has sent.
    public static String brief(String text) {
        return text.codePointCount(0, text.length()) > BRIEF_CHARACTERS
                ? escape(text.substring(0, text.offsetByCodePoints(0, BRIEF_CHARACTERS))) + "..."
                : escape(text);
    }

    /// Like [#escape], with `\n` for a line feed and `\t` for a tab, as for the value of a record.
    public static String literal(String text) {
        return line(withBackslashes(text).replace("\n", "\\n").replace("\t", "\\t"));
    }

    private static String withBackslashes(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"");
    }

    private static boolean isVisible(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR ->
                    false;
            default -> true;
        };
    }
}
