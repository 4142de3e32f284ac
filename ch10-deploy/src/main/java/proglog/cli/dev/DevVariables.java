package proglog.cli.dev;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import proglog.agent.Setting;
import proglog.cli.terminal.CommandContext;

/// The variables of node settings that `proglog dev` was given, without those that an option
/// overrides. Each takes effect, or is an `IllegalArgumentException`. Immutable.
record DevVariables(Map<Setting, String> given) {

    private static final Set<Setting> OF_THE_NODE =
            Set.of(
                    Setting.CATCH_UP_RATE,
                    Setting.ELECTION_TIMEOUT,
                    Setting.MAX_LOG_COPIES,
                    Setting.OFFSETS_RETENTION,
                    Setting.OTLP_ENDPOINT,
                    Setting.RETAIN_AGE,
                    Setting.RETAIN_BYTES,
                    Setting.SEGMENT_BYTES,
                    Setting.SNAPSHOT_BYTES,
                    Setting.TRACE_PRODUCE,
                    Setting.TRACE_RATIO,
                    Setting.TRANSACTION_MAX_TIMEOUT,
                    Setting.ZONE);

    // What the node does anyway.
    private static final Map<Setting, String> FIXED =
            Map.of(
                    Setting.ADMIN_OPEN, "true",
                    Setting.ADMIN_TRUST_LOCAL, "true",
                    Setting.BOOTSTRAP, "true",
                    Setting.ENGINE, "jraft",
                    Setting.KAFKA_PLAINTEXT, "true");

    private static final Map<Setting, List<String>> IN_KAFKA =
            Map.of(
                    Setting.DATA_DIR, List.of("log.dirs", "log.dir"),
                    Setting.OFFSETS_RETENTION, List.of("offsets.retention.minutes"),
                    Setting.TRANSACTION_MAX_TIMEOUT, List.of("transaction.max.timeout.ms"),
                    Setting.ZONE, List.of("broker.rack"));

    /// @param options whether an option has given each of these settings
    static DevVariables of(CommandContext context, Map<Setting, Optional<?>> options) {
        Map<Setting, String> given = context.settings();
        given.values().removeIf(String::isEmpty);
        given.keySet().removeIf(one -> options.getOrDefault(one, Optional.empty()).isPresent());
        return new DevVariables(given);
    }

    Optional<Path> dataDirectory() {
        return Optional.ofNullable(given.get(Setting.DATA_DIR)).map(Path::of);
    }

    /// Whether a variable relies on the port for commands, or on that of the console.
    boolean namesAPort() {
        return given.containsKey(Setting.RPC_PORT) || given.containsKey(Setting.ADMIN_PORT);
    }

    /// The variables that the node reads, by their names.
    Map<String, String> ofTheNode() {
        Map<String, String> variables = new HashMap<>();
        given.forEach((setting, value) -> {
            if (OF_THE_NODE.contains(setting)) {
                variables.put(setting.variable(), value);
            }
        });
        return variables;
    }

    /// Rejects each variable that a node with the settings `kafka` would not follow.
    void requireInEffect(DevSettings kafka, String bindAddress, int rpcPort) {
        Map<Setting, String> fixed = new HashMap<>(FIXED);
        fixed.put(Setting.BIND_ADDR, bindAddress);
        fixed.put(Setting.RPC_PORT, String.valueOf(rpcPort));
        fixed.put(Setting.ADMIN_PORT, String.valueOf(rpcPort + DevPlan.ADMIN_OFFSET));
        List<String> reasons = new ArrayList<>();
        given.forEach((setting, value) -> {
            for (String name : IN_KAFKA.getOrDefault(setting, List.of())) {
                if (kafka.values().containsKey(name)) {
                    reasons.add(
                            "%s and %s are the same setting; remove one of them"
                                    .formatted(setting.variable(), kafka.spelled(name)));
                }
            }
            boolean isRead = OF_THE_NODE.contains(setting) || setting == Setting.DATA_DIR;
            if (!isRead && !value.equalsIgnoreCase(fixed.get(setting))) {
                reasons.add("%s is rejected: %s".formatted(setting.variable(), advice(setting)));
            }
        });
        if (!reasons.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", reasons));
        }
    }

    private static String advice(Setting setting) {
        return switch (setting) {
            // One that is meant for `serve` must not open a node without security to the network.
            case BIND_ADDR -> "dev takes its address only from --bind-addr";
            case RPC_PORT -> "use --rpc-port";
            case ADMIN_PORT -> "the console's port is 3 higher than --rpc-port; use that option";
            case KAFKA_PORT -> "use --port";
            case ADVERTISE_KAFKA_ADDR -> "use --advertise-kafka-addr";
            case KAFKA_LISTENERS, KAFKA_ADVERTISED_LISTENERS, KAFKA_AUTO_CREATE, KAFKA_SETTINGS ->
                    "use Kafka's own variables, such as KAFKA_LISTENERS and KAFKA_NUM_PARTITIONS";
            default ->
                    "dev is one node that lets every client do everything; unset it, or use"
                            + " ./proglog serve";
        };
    }
}
