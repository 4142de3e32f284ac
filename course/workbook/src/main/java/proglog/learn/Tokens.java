package proglog.learn;

import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Splits Java code into words, literals and single signs. Holds no state.
final class Tokens {

    private static final Set<String> ACCESS = Set.of("private", "protected", "public");

    private static final String TEXT_BLOCK = "\"\"\"";
    private static final Pattern TOKEN =
            Pattern.compile(
                    "[\\w$]++|(//[^\n]*+|/\\*.*?\\*/)"
                            + "|\"\"\"(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+\"\"\""
                            + "|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)++'|\\S",
                    Pattern.DOTALL);

    private Tokens() {}

    /// `code` in a form that does not depend on layout, comments and access modifiers.
    static String normalized(String code) {
        return TOKEN.matcher(code)
                .results()
                .filter(token -> token.start(1) < 0)
                .map(MatchResult::group)
                .filter(token -> !ACCESS.contains(token))
                .map(token ->
                        token.startsWith(TEXT_BLOCK) ? token.replaceAll("\n\\s*", "\n") : token)
                .collect(Collectors.joining(" "));
    }
}
