package proglog.kafka.protocol;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;

/// A client's regular expression in the syntax of RE2, which matches in linear time. Its methods
/// throw `INVALID_REGULAR_EXPRESSION` for one that is malformed or too large. Immutable.
public final class ClientPattern {

    private static final java.util.regex.Pattern REPEAT =
            java.util.regex.Pattern.compile("(\\)|\\\\E)?\\{(\\d{1,4})(?:,(\\d{0,4}))?}");

    private final Pattern compiled;

    private ClientPattern(Pattern compiled) {
        this.compiled = compiled;
    }

    public static ClientPattern compile(String pattern) {
        if (expandedSize(pattern) > Limits.PATTERN_CHARACTERS) {
            throw tooLarge();
        }
        try {
            return new ClientPattern(withinStack(() -> Pattern.compile(pattern)));
        } catch (PatternSyntaxException malformed) {
            throw Errors.INVALID_REGULAR_EXPRESSION.exception(
                    "the pattern is no regular expression of RE2: " + malformed.getDescription());
        }
    }

    /// Whether the whole `name` matches.
    public boolean matches(String name) {
        return withinStack(() -> compiled.matches(name));
    }

    // RE2/J writes out each counted repetition without a limit, so a short pattern could fill the
    // heap. Only the repetition of a group can contain others; this bound takes all those as
    // nested.
    private static double expandedSize(String pattern) {
        double size = pattern.length();
        double factor = 1;
        for (var repeat = REPEAT.matcher(pattern); repeat.find(); ) {
            String most = repeat.group(3);
            int count = Integer.parseInt(most == null || most.isEmpty() ? repeat.group(2) : most);
            if (repeat.group(1) == null) {
                size += count;
            } else {
                factor *= Math.max(1, count);
            }
        }
        return size * factor;
    }

    // RE2/J recurses for each level of a pattern.
    private static <T> T withinStack(Supplier<T> work) {
        try {
            return work.get();
        } catch (StackOverflowError _) {
            throw tooLarge();
        }
    }

    private static ApiException tooLarge() {
        return Errors.INVALID_REGULAR_EXPRESSION.exception(
                "a pattern is limited to %s characters with its repetitions written out; simplify it"
                        .formatted(Limits.PATTERN_CHARACTERS));
    }
}
