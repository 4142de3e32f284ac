package proglog.cli.dev;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/// What `proglog dev` does with a setting of a Kafka broker. The resource `broker-settings.txt` has
/// a row for each. Immutable.
sealed interface Treatment {

    /// The setting has the effect that it has in Kafka.
    record Applied() implements Treatment {}

    /// The node does at least what the setting asks for, whatever its value.
    record Met() implements Treatment {}

    /// The setting has no effect, and no program notices that.
    record Harmless() implements Treatment {}

    /// A program would notice that the setting has no effect, unless its value is an `accepted`
    /// one.
    record Refused(String accepted, String advice) implements Treatment {

        boolean accepts(String value) {
            return Pattern.compile(accepted, Pattern.CASE_INSENSITIVE)
                    .matcher(value.replaceAll("\\s", ""))
                    .matches();
        }
    }

    /// The table, by the names or the prefixes of its rows.
    Map<String, Treatment> ROWS = read();

    /// Empty if `name` is no setting of a broker.
    static Optional<Treatment> of(String name) {
        return Optional.ofNullable(ROWS.get(name))
                .or(() ->
                        ROWS.keySet().stream()
                                .filter(row -> row.endsWith("*"))
                                .filter(row -> name.startsWith(row.replace("*", "")))
                                .findAny()
                                .map(ROWS::get));
    }

    private static Map<String, Treatment> read() {
        Map<String, Treatment> rows = new HashMap<>();
        String heading = "";
        try (InputStream table = Treatment.class.getResourceAsStream("broker-settings.txt")) {
            String text = new String(Objects.requireNonNull(table).readAllBytes(), UTF_8);
            for (String line : text.lines().toList()) {
                if (line.startsWith("[")) {
                    heading = line.substring(1, line.length() - 1);
                } else if (!line.isEmpty() && !line.startsWith("#")) {
                    String[] words = line.split(" ", 2);
                    rows.put(words[0], below(heading, words.length == 2 ? words[1] : ""));
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return Map.copyOf(rows);
    }

    private static Treatment below(String heading, String accepted) {
        return switch (heading) {
            case "applied" -> new Applied();
            case "met" -> new Met();
            case "harmless" -> new Harmless();
            default -> new Refused(accepted, heading.substring("refused: ".length()));
        };
    }
}
