package proglog.kafkatest;

import static java.util.stream.Collectors.joining;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The little JSON that the route of the fault rules needs. The kit may bring no library.
final class Json {

    private Json() {}

    static String string(String text) {
        return text.chars()
                .mapToObj(c ->
                        c < ' ' || c == '"' || c == '\\'
                                ? String.format(Locale.ROOT, "\\u%04x", c)
                                : String.valueOf((char) c))
                .collect(joining("", "\"", "\""));
    }

    /// @param fields with their values in JSON
    static String object(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> string(field.getKey()) + ":" + field.getValue())
                .collect(joining(",", "{", "}"));
    }

    /// The first number called `field`. The node writes the numbers before any text of a user.
    static int number(String object, String field) {
        Matcher found = Pattern.compile(string(field) + ":(\\d+)").matcher(object);
        if (!found.find()) {
            throw new IllegalStateException("the response has no %s: %s".formatted(field, object));
        }
        return Integer.parseInt(found.group(1));
    }

    /// The message in the response to a call that has failed.
    static String error(String object) {
        return object.strip().replaceAll("^\\{\"error\":\"|\"}$", "").replaceAll("\\\\(.)", "$1");
    }
}
