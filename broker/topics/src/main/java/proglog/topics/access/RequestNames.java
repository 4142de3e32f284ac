package proglog.topics.access;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the notation in which a [Need] lists its requests.
final class RequestNames {

    private static final Pattern ALTERNATIVES = Pattern.compile("(.*)\\{(.*)}(.*)");

    private RequestNames() {}

    /// The words of `text`, where `a/{b,c}` stands for `a/b` and `a/c`.
    static List<String> parse(String text) {
        return Stream.of(text.strip().split("\\s+")).flatMap(RequestNames::expand).toList();
    }

    private static Stream<String> expand(String word) {
        Matcher parts = ALTERNATIVES.matcher(word);
        return parts.matches()
                ? Stream.of(parts.group(2).split(","))
                        .map(one -> parts.group(1) + one + parts.group(3))
                : Stream.of(word);
    }

    static boolean isGrpc(String request) {
        return request.contains("/") && !request.contains(":");
    }
}
