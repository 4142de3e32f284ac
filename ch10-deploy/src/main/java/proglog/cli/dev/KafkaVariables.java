package proglog.cli.dev;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import proglog.Deadline;

/// The variables of Kafka's images: those of Apache and Confluent begin with `KAFKA_`, and those of
/// Bitnami with `KAFKA_CFG_`. A blank variable is not set. Immutable.
record KafkaVariables(Map<String, String> environment) {

    private static final String ADVERTISED = "KAFKA_ADVERTISED_LISTENERS";
    private static final Pattern PREFIX = Pattern.compile("^KAFKA_(CFG_)?");
    private static final Pattern CLUSTER_ID = Pattern.compile("(KAFKA_(KRAFT_)?)?CLUSTER_ID");
    private static final Pattern EXPORT = Pattern.compile("export " + ADVERTISED + "=(.*)\n");
    private static final Duration SCRIPT_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_PERIOD = Duration.ofMillis(10);

    /// Whether `name` is such a variable, and not the name of a setting.
    static boolean isOne(String name) {
        return PREFIX.matcher(name).find() || CLUSTER_ID.matcher(name).matches();
    }

    /// Adds the advertised listeners of the start script that Testcontainers copies into a running
    /// container, once it knows the mapped port.
    KafkaVariables withScript(Path script) throws IOException {
        Deadline deadline = Deadline.after(SCRIPT_TIMEOUT);
        do {
            Matcher export =
                    EXPORT.matcher(Files.isReadable(script) ? Files.readString(script) : "");
            if (export.find()) {
                Map<String, String> all = new HashMap<>(environment);
                all.put(ADVERTISED, export.group(1));
                return new KafkaVariables(all);
            }
        } while (deadline.pause(POLL_PERIOD));
        throw new IOException("Testcontainers has not set %s in %s".formatted(ADVERTISED, script));
    }

    /// The variables under Kafka's names. Rejects two that give one setting different values.
    DevSettings settings() {
        Map<String, String> values = new HashMap<>();
        Map<String, String> variables = new HashMap<>();
        for (String variable : set().filter(PREFIX.asPredicate()).toList()) {
            if (CLUSTER_ID.matcher(variable).matches()) {
                continue;
            }
            String name = decode(variable);
            String earlier = values.put(name, value(variable));
            if (earlier != null && !earlier.equals(value(variable))) {
                throw new IllegalArgumentException(
                        "%s and %s give %s different values; remove one of them"
                                .formatted(variables.get(name), variable, name));
            }
            variables.put(name, variable);
        }
        return new DevSettings(values, variables);
    }

    /// The setting that `variable` stands for: `_` is a dot, `__` an underscore, and `___` a
    /// hyphen.
    static String decode(String variable) {
        return PREFIX.matcher(variable)
                .replaceFirst("")
                .toLowerCase(Locale.ROOT)
                .replace('_', '.')
                .replace("...", "-")
                .replace("..", "_");
    }

    Optional<String> clusterId() {
        return set().filter(CLUSTER_ID.asMatchPredicate()).findFirst().map(this::value);
    }

    private Stream<String> set() {
        return environment.keySet().stream().filter(name -> !value(name).isEmpty()).sorted();
    }

    private String value(String variable) {
        return environment.getOrDefault(variable, "").strip();
    }
}
