package proglog.course.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// The table `kubernetes-rules.txt`, which describes its own format. Immutable.
final class Rules {

    static final Rules TABLE = read();

    private record Format(Pattern pattern, String description) {}

    private final Map<String, List<String>> rules = new HashMap<>(); // by a type and a path in it
    private final Map<String, Format> formats = new HashMap<>();

    private Rules(String table) {
        String[] types = {};
        for (String line : table.lines().filter(one -> !one.matches("(#.*)?")).toList()) {
            String[] sides = line.strip().split(": ?", 2);
            if (!line.startsWith(" ")) {
                types = line.split(" ");
            } else if (types[0].equals("formats")) {
                String[] format = sides[1].split(" # ");
                formats.put(sides[0], new Format(Pattern.compile(format[0]), format[1]));
            } else {
                Stream.of(types).forEach(type -> add(type, sides[0], sides[1]));
            }
        }
    }

    private static Rules read() {
        try (InputStream table = Rules.class.getResourceAsStream("kubernetes-rules.txt")) {
            return new Rules(new String(Objects.requireNonNull(table).readAllBytes(), UTF_8));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void add(String type, String paths, String some) {
        for (String path : paths.split(" ")) {
            rules.computeIfAbsent(
                            path.equals(".") ? type : type + "." + path, _ -> new ArrayList<>())
                    .addAll(List.of(some.split(" ; ")));
        }
    }

    /// The rules for a value with these paths, such as `Probe.httpGet.port` and
    /// `HTTPGetAction.port`. Empty if the table names none of them.
    List<String> of(List<String> paths) {
        return paths.stream()
                .flatMap(path -> rules.getOrDefault(path, List.of()).stream())
                .toList();
    }

    /// How `value` breaks `rule`, as words that follow its path.
    Optional<String> fault(String rule, JsonNode value) {
        List<String> words = List.of(rule.split(" # ")[0].split(" "));
        List<String> rest = words.subList(1, words.size());
        return switch (words.getFirst()) {
            case "", "unplayed", "unplayable" -> Optional.empty();
            case "is" -> unless(rest.contains(value.asString()), value, String.join(" or ", rest));
            case "mode" ->
                    unless(
                            value.asLong() >= 0 && value.asLong() <= 0777,
                            value,
                            "at most 0777; an octal number begins with 0, as in 0440");
            case "needs" ->
                    rest.stream()
                            .filter(name -> text(value.path(name)).isEmpty())
                            .findFirst()
                            .map(name -> "needs " + name);
            case "one" -> choice(value, words.subList(2, words.size()), 1);
            case "at" -> choice(value, words.subList(4, words.size()), 0);
            case "unique" -> duplicate(value, rest);
            case "never" ->
                    Optional.of(rule.split(" # ")[1])
                            .filter(_ -> rest.stream().allMatch(one -> holds(one, value)));
            case "keys" ->
                    value.propertyNames().stream()
                            .flatMap(key -> misfit(rest.getFirst(), key).stream())
                            .findFirst()
                            .map(misfit -> "has a key that " + misfit);
            default -> rule.contains("..") ? outside(rule, value) : misfit(rule, value);
        };
    }

    private static Optional<String> unless(boolean isSo, Object value, String wanted) {
        return isSo
                ? Optional.empty()
                : Optional.of("is %s, and must be %s".formatted(value, wanted));
    }

    // A port or a count is a number or a text. Its range judges the one, and its format the other.
    private static Optional<String> outside(String range, JsonNode value) {
        String[] ends = range.split("\\.\\.");
        long most = ends.length > 1 ? Long.parseLong(ends[1]) : Long.MAX_VALUE;
        return unless(
                !value.isNumber()
                        || (value.asLong() >= Long.parseLong(ends[0]) && value.asLong() <= most),
                value,
                ends.length > 1 ? "from %s to %s".formatted(ends[0], most) : "at least " + ends[0]);
    }

    private Optional<String> misfit(String name, JsonNode value) {
        return value.isString() && !value.asString().isEmpty()
                ? misfit(name, value.asString())
                : Optional.empty();
    }

    private Optional<String> misfit(String name, String text) {
        Format format = Objects.requireNonNull(formats.get(name), name);
        return unless(format.pattern.matcher(text).matches(), '"' + text + '"', format.description);
    }

    private static Optional<String> choice(JsonNode object, List<String> names, int least) {
        List<String> given = names.stream().filter(object::has).toList();
        if (given.size() > 1) {
            return Optional.of("has %s; keep one of them".formatted(String.join(" and ", given)));
        }
        return Optional.of("needs one of " + names).filter(_ -> given.size() < least);
    }

    private static Optional<String> duplicate(JsonNode list, List<String> names) {
        Set<List<String>> seen = new HashSet<>();
        for (JsonNode one : list) {
            List<String> key =
                    names.stream()
                            .map(name ->
                                    one.path(name).asString(name.equals("protocol") ? "TCP" : ""))
                            .toList();
            if (one.has(names.getFirst()) && !seen.add(key)) {
                return Optional.of(
                        "has the %s %s twice; change or remove one"
                                .formatted(names.getFirst(), key.getFirst()));
            }
        }
        return Optional.empty();
    }

    private static boolean holds(String condition, JsonNode object) {
        String[] sides = condition.split("=", 2);
        return text(object.path(sides[0].replace("!", ""))).matches(sides[1])
                != sides[0].endsWith("!");
    }

    private static String text(JsonNode value) {
        return value.isValueNode() ? value.asString() : value.isEmpty() ? "" : value.toString();
    }
}
