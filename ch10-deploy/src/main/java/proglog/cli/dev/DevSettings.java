package proglog.cli.dev;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import proglog.HostPort;
import proglog.agent.Setting;
import proglog.kafka.network.ListenerAddress;
import proglog.topics.Transactions;
import proglog.topics.catalogue.BrokerSettings;

/// The settings of a Kafka broker that `proglog dev` was given, and what follows from them. Each
/// has a [Treatment]. A value that is invalid or refused is an `IllegalArgumentException`.
/// Immutable.
///
/// @param values by Kafka's names; as in Kafka, an unknown name has no effect
/// @param spellings how messages name a setting, if not by Kafka's name
record DevSettings(Map<String, String> values, Map<String, String> spellings) {

    static final DevSettings NONE = new DevSettings(Map.of(), Map.of());

    static final int KAFKA_PORT = 9092;

    private static final String LISTENERS = "listeners";
    private static final String ADVERTISED = "advertised.listeners";
    private static final String MESSAGE_BYTES = "message.max.bytes";
    private static final int MAX_MESSAGE_BYTES = 16 << 20;

    // The node has flags of its own for these. The other applied settings are its kafka-settings.
    private static final Set<String> TRANSLATED =
            Set.of(
                    "advertised.host.name",
                    ADVERTISED,
                    "advertised.port",
                    "auto.create.topics.enable",
                    "broker.rack",
                    "controller.listener.names",
                    "listener.security.protocol.map",
                    LISTENERS,
                    "log.dir",
                    "log.dirs",
                    "offsets.retention.minutes",
                    "transaction.max.timeout.ms");

    // In a test, no member starts together with others, and a second one must not wait for long.
    private static final Map<String, String> DEFAULTS =
            Map.of(
                    "group.initial.rebalance.delay.ms", "0",
                    "group.consumer.heartbeat.interval.ms", "100");

    /// A port for clients, and the address that they are told, if one is given.
    record Listener(String name, int port, Optional<HostPort> advertised) {

        /// The one listener of a node whose settings name none.
        Listener(int port, Optional<HostPort> advertised) {
            this("PLAINTEXT", port, advertised);
        }

        /// This listener on the port `bound`, which also replaces an advertised port 0.
        Listener on(int bound) {
            return new Listener(
                    name,
                    bound,
                    advertised.map(
                            told -> told.port() == 0 ? new HostPort(told.host(), bound) : told));
        }
    }

    /// These settings, overridden by `later` ones.
    DevSettings with(DevSettings later) {
        Map<String, String> merged = new HashMap<>(values);
        merged.putAll(later.values);
        Map<String, String> names = new HashMap<>(spellings);
        names.keySet().removeAll(later.values.keySet());
        names.putAll(later.spellings);
        return new DevSettings(merged, names);
    }

    /// The settings of the node. Rejects all refused settings in one message.
    Map<Setting, String> flags() {
        requireNoneRefused();
        Map<Setting, String> flags = new EnumMap<>(Setting.class);
        flags.put(Setting.KAFKA_SETTINGS, ofBroker().toString());
        String partitions = value("num.partitions").orElse("1");
        flags.put(Setting.KAFKA_AUTO_CREATE, createsOnFirstUse() ? partitions : "0");
        value("broker.rack").ifPresent(rack -> flags.put(Setting.ZONE, rack));
        number("offsets.retention.minutes", 1, Integer.MAX_VALUE)
                .ifPresent(minutes -> flags.put(Setting.OFFSETS_RETENTION, minutes + "m"));
        number("transaction.max.timeout.ms", 1000, Transactions.LONGEST_TIMEOUT.toMillis())
                .ifPresent(millis -> flags.put(Setting.TRANSACTION_MAX_TIMEOUT, millis + "ms"));
        return flags;
    }

    private void requireNoneRefused() {
        List<String> reasons = new ArrayList<>();
        for (String name : values.keySet().stream().sorted().toList()) {
            if (Treatment.of(name).orElse(null) instanceof Treatment.Refused refused
                    && !refused.accepts(value(name).orElseThrow())) {
                reasons.add("%s is rejected: %s".formatted(spelled(name), refused.advice()));
            }
        }
        // With ZooKeeper, only its number tells that a broker is one of several.
        if (value("zookeeper.connect").isPresent()
                && value("broker.id").filter(id -> !id.matches("-1|0|1")).isPresent()) {
            reasons.add(
                    "%s is rejected: it suggests several brokers, but dev is one; keep one service, without this setting"
                            .formatted(spelled("broker.id")));
        }
        if (!reasons.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", reasons));
        }
    }

    private BrokerSettings ofBroker() {
        Map<String, String> applied = new HashMap<>(values);
        applied.keySet().removeIf(name -> !isApplied(name) || TRANSLATED.contains(name));
        DEFAULTS.forEach(applied::putIfAbsent);
        if (exceedsMessageLimit()) {
            applied.put(MESSAGE_BYTES, String.valueOf(MAX_MESSAGE_BYTES));
        }
        return BrokerSettings.of(applied);
    }

    private static boolean isApplied(String name) {
        return Treatment.of(name).orElse(null) instanceof Treatment.Applied;
    }

    // Many files choose a huge size to have no limit, and a batch that is too large fails visibly.
    private boolean exceedsMessageLimit() {
        return number(MESSAGE_BYTES, 0, Integer.MAX_VALUE).orElse(0L) > MAX_MESSAGE_BYTES;
    }

    private boolean createsOnFirstUse() {
        String name = "auto.create.topics.enable";
        String value = value(name).orElse("true");
        if (!value.matches("(?i)true|false")) {
            throw new IllegalArgumentException(
                    "%s is '%s', but must be true or false".formatted(spelled(name), value));
        }
        return Boolean.parseBoolean(value);
    }

    /// The first of Kafka's log directories.
    Optional<Path> logDirectory() {
        return value("log.dirs")
                .or(() -> value("log.dir"))
                .flatMap(list -> words(list).stream().findFirst())
                .map(Path::of);
    }

    /// The lines for the start of a node. Outside a container, an unknown variable belongs to
    /// another program.
    List<String> notices(boolean isContainer) {
        Predicate<String> isIdle =
                name ->
                        Treatment.of(name)
                                .map(Treatment.Harmless.class::isInstance)
                                .orElse(isContainer);
        List<String> idle =
                values.keySet().stream().filter(isIdle).map(this::spelled).sorted().toList();
        List<String> lines = new ArrayList<>();
        if (!idle.isEmpty()) {
            lines.add("these have no effect: " + String.join(", ", idle));
        }
        lines.addAll(warnings());
        return lines;
    }

    /// Those of the [#notices] that point to a mistake.
    List<String> warnings() {
        List<String> lines = new ArrayList<>();
        values.keySet().stream()
                .filter(name -> Treatment.of(name).isEmpty() && !spellings.containsKey(name))
                .sorted()
                .forEach(name -> lines.add("warning: Kafka 4 has no setting '%s'".formatted(name)));
        if (exceedsMessageLimit()) {
            lines.add(
                    "warning: %s counts as %s, because a batch is limited to 16 MiB"
                            .formatted(spelled(MESSAGE_BYTES), MAX_MESSAGE_BYTES));
        }
        return lines;
    }

    /// The listeners for clients; empty if no setting names any. As in Confluent's image, the
    /// advertised listeners are enough.
    List<Listener> listeners() {
        Map<String, ListenerAddress> advertised = addresses(ADVERTISED);
        Map<String, ListenerAddress> bound =
                value(LISTENERS).isEmpty() ? advertised : addresses(LISTENERS);
        if (bound.isEmpty()) {
            return ofOldBroker();
        }
        Stream.concat(bound.keySet().stream(), advertised.keySet().stream())
                .filter(this::isForClients)
                .forEach(this::requirePlaintext);
        List<Listener> listeners =
                bound.values().stream()
                        .filter(address -> isForClients(address.name()))
                        .map(address ->
                                new Listener(
                                        address.name(),
                                        address.port(),
                                        Optional.ofNullable(advertised.get(address.name()))
                                                .filter(ListenerAddress::isCallable)
                                                .map(one -> new HostPort(one.host(), one.port()))))
                        .toList();
        if (listeners.isEmpty()) {
            throw new IllegalArgumentException(
                    spelled(LISTENERS) + " has only a controller, which proglog dev does not need");
        }
        return listeners;
    }

    /// Whether the setting `listeners` keeps all clients of other machines out.
    boolean listensOnlyOnLoopback() {
        List<String> hosts =
                addresses(LISTENERS).values().stream()
                        .filter(address -> isForClients(address.name()))
                        .map(ListenerAddress::host)
                        .toList();
        return !hosts.isEmpty()
                && hosts.stream()
                        .allMatch(host -> host.matches("(?i)localhost|127\\.0\\.0\\.1|::1"));
    }

    private boolean isForClients(String listener) {
        return words(value("controller.listener.names").orElse("CONTROLLER")).stream()
                .noneMatch(listener::equalsIgnoreCase);
    }

    // Before Kafka 3, a host and a port could take the place of the advertised listeners.
    private List<Listener> ofOldBroker() {
        int port = number("advertised.port", 1, 65_535).map(Long::intValue).orElse(KAFKA_PORT);
        return value("advertised.host.name").stream()
                .map(host -> new Listener(KAFKA_PORT, Optional.of(new HostPort(host, port))))
                .toList();
    }

    private Map<String, ListenerAddress> addresses(String name) {
        Map<String, ListenerAddress> byName = new LinkedHashMap<>();
        parse(name, ListenerAddress::parseAll).forEach(one -> byName.put(one.name(), one));
        return byName;
    }

    private <T> T parse(String name, Function<String, T> parser) {
        try {
            return parser.apply(value(name).orElse(""));
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    spelled(name) + " " + malformed.getMessage(), malformed);
        }
    }

    // A port that was meant to be protected must not be open instead.
    private void requirePlaintext(String listener) {
        String protocol =
                parse("listener.security.protocol.map", ListenerAddress::parseProtocols)
                        .getOrDefault(listener, listener);
        if (protocol.matches("SSL|SASL_.*")) {
            throw new IllegalArgumentException(
                    "the listener %s asks for %s, but proglog dev has only PLAINTEXT; use proglog serve"
                            .formatted(listener, protocol));
        }
    }

    private Optional<Long> number(String name, long least, long most) {
        return value(name)
                .map(text -> {
                    long number = text.matches("\\d{1,18}") ? Long.parseLong(text) : -1;
                    if (number < least || number > most) {
                        throw new IllegalArgumentException(
                                "%s is '%s', but must be %s to %s"
                                        .formatted(spelled(name), text, least, most));
                    }
                    return number;
                });
    }

    private Optional<String> value(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /// How a message names the setting `name`.
    String spelled(String name) {
        return spellings.getOrDefault(name, name);
    }

    private static List<String> words(String list) {
        return Arrays.stream(list.split(","))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .toList();
    }
}
