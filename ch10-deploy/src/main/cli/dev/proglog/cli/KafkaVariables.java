package proglog.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import proglog.Deadline;
import proglog.HostPort;
import proglog.kafka.ListenerAddress;

/// The variables of the image `apache/kafka`, as far as `proglog dev` heeds them. An invalid value
/// is an `IllegalArgumentException`. Immutable.
record KafkaVariables(Map<String, String> environment) {

    private static final String LISTENERS = "KAFKA_LISTENERS";
    private static final String ADVERTISED = "KAFKA_ADVERTISED_LISTENERS";
    private static final String CONTROLLERS = "KAFKA_CONTROLLER_LISTENER_NAMES";
    private static final String PROTOCOLS = "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP";
    private static final String PARTITIONS = "KAFKA_NUM_PARTITIONS";
    private static final String AUTO_CREATE = "KAFKA_AUTO_CREATE_TOPICS_ENABLE";
    private static final String OFFSETS_RETENTION = "KAFKA_OFFSETS_RETENTION_MINUTES";
    private static final List<String> HEEDED =
            List.of(
                    LISTENERS,
                    ADVERTISED,
                    CONTROLLERS,
                    PROTOCOLS,
                    PARTITIONS,
                    AUTO_CREATE,
                    OFFSETS_RETENTION);

    private static final Pattern EXPORT = Pattern.compile("export " + ADVERTISED + "=(.*)\n");
    private static final Duration SCRIPT_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_PERIOD = Duration.ofMillis(10);

    /// A port for clients, and the address that they are told, if one is given.
    record Listener(String name, int port, Optional<HostPort> advertised) {

        /// The one listener of a node whose variables name none.
        Listener(int port, Optional<HostPort> advertised) {
            this("PLAINTEXT", port, advertised);
        }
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

    /// The listeners for clients; empty if no variable names any. As in Confluent's image, the
    /// advertised listeners are enough.
    List<Listener> listeners() {
        Map<String, ListenerAddress> advertised = addresses(ADVERTISED);
        Map<String, ListenerAddress> bound =
                value(LISTENERS).isEmpty() ? advertised : addresses(LISTENERS);
        List<String> controllers = words(value(CONTROLLERS).orElse("CONTROLLER"));
        List<Listener> listeners = new ArrayList<>();
        bound.forEach((name, address) -> {
            if (controllers.stream().noneMatch(name::equalsIgnoreCase)) {
                requirePlaintext(name);
                Optional<HostPort> told =
                        Optional.ofNullable(advertised.get(name))
                                .filter(ListenerAddress::isCallable)
                                .map(one -> new HostPort(one.host(), one.port()));
                listeners.add(new Listener(name, address.port(), told));
            }
        });
        if (listeners.isEmpty() && !bound.isEmpty()) {
            throw new IllegalArgumentException(
                    LISTENERS + " has only a controller, which proglog dev does not need");
        }
        return listeners;
    }

    private Map<String, ListenerAddress> addresses(String variable) {
        Map<String, ListenerAddress> byName = new LinkedHashMap<>();
        parse(variable, ListenerAddress::parseAll).forEach(one -> byName.put(one.name(), one));
        return byName;
    }

    private <T> T parse(String variable, Function<String, T> parser) {
        try {
            return parser.apply(value(variable).orElse(""));
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(variable + " " + malformed.getMessage(), malformed);
        }
    }

    // A port that was meant to be protected must not be open instead.
    private void requirePlaintext(String name) {
        String protocol =
                parse(PROTOCOLS, ListenerAddress::parseProtocols).getOrDefault(name, name);
        if (protocol.matches("SSL|SASL_.*")) {
            throw new IllegalArgumentException(
                    "the listener %s asks for %s, but proglog dev has only PLAINTEXT; use proglog serve"
                            .formatted(name, protocol));
        }
    }

    /// The partitions of a topic that is created on first use, or 0 if none is.
    int autoCreatedPartitions() {
        String partitions = value(PARTITIONS).orElse("1");
        if (!partitions.matches("[1-9]\\d{0,3}|10000")) {
            throw new IllegalArgumentException(
                    "%s is '%s', but must be 1 to 10000".formatted(PARTITIONS, partitions));
        }
        boolean isOff = value(AUTO_CREATE).filter("false"::equalsIgnoreCase).isPresent();
        return isOff ? 0 : Integer.parseInt(partitions);
    }

    /// The value of the setting `offsets-retention`, if Kafka's variable gives one.
    Optional<String> offsetsRetention() {
        Optional<String> minutes = value(OFFSETS_RETENTION);
        if (minutes.filter(
                        text ->
                                !text.matches("[1-9]\\d{0,9}")
                                        || Long.parseLong(text) > Integer.MAX_VALUE)
                .isPresent()) {
            throw new IllegalArgumentException(
                    "%s is '%s', but must be 1 to %s"
                            .formatted(OFFSETS_RETENTION, minutes.get(), Integer.MAX_VALUE));
        }
        return minutes.map(text -> text + "m");
    }

    Optional<String> clusterId() {
        return value("CLUSTER_ID");
    }

    /// The names of Kafka's other variables that are set.
    List<String> ignored() {
        return environment.keySet().stream()
                .filter(name -> name.startsWith("KAFKA_") && !HEEDED.contains(name))
                .sorted()
                .toList();
    }

    private Optional<String> value(String name) {
        return Optional.ofNullable(environment.get(name))
                .map(String::strip)
                .filter(text -> !text.isEmpty());
    }

    private static List<String> words(String list) {
        return Arrays.stream(list.split(","))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .toList();
    }
}
