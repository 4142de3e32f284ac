package proglog.learn;

import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Splits Java code into words, literals and single signs. Holds no state.
final class Tokens {

    static final Set<String> ACCESS = Set.of("private", "protected", "public");

    private static final String TEXT_BLOCK = "\"\"\"";
    private static final Pattern TOKEN =
            Pattern.compile(
                    "[\\w$]++|(//[^\n]*+|/\\*.*?\\*/)"
                            + "|\"\"\"(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+\"\"\""
                            + "|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)++'|\\S",
                    Pattern.DOTALL);

    private Tokens() {}

    /// The tokens in a range of `code`, without comments.
    static Stream<MatchResult> of(String code, int from, int to) {
        return TOKEN.matcher(code).region(from, to).results().filter(token -> token.start(1) < 0);
    }

    /// A range of `code` in a form that does not depend on layout, comments and access modifiers.
    static String normalized(String code, int from, int to) {
        return of(code, from, to)
                .map(MatchResult::group)
                .filter(token -> !ACCESS.contains(token))
                .map(token ->
                        token.startsWith(TEXT_BLOCK) ? token.replaceAll("\n\\s*", "\n") : token)
                .collect(Collectors.joining(" "));
    }

    /// The position after the first `sign` of the range that is outside all brackets, or `to`.
    static int after(String sign, String code, int from, int to) {
        int depth = 0;
        for (var tokens = of(code, from, to).iterator(); tokens.hasNext(); ) {
            MatchResult token = tokens.next();
            if (depth == 0 && token.group().equals(sign)) {
                return token.end();
            }
            depth +=
                    switch (token.group()) {
                        case "(", "{" -> 1;
                        case ")", "}" -> -1;
                        default -> 0;
                    };
        }
        return to;
    }

    /// `code` with other names.
    static String renamed(String code, Map<String, String> names) {
        if (names.isEmpty()) {
            return code;
        }
        StringBuilder renamed = new StringBuilder(code);
        for (MatchResult token : of(code, 0, code.length()).toList().reversed()) {
            String name = names.get(token.group());
            if (name != null) {
                renamed.replace(token.start(), token.end(), name);
            }
        }
        return renamed.toString();
    }
}
