package proglog.cli.local;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.agent.Setting;
import proglog.cli.node.ClusterPlan;
import proglog.cli.terminal.CommandContext;
import proglog.consensus.EngineKind;

/// The variables of node settings that `up` or `start` was given. Each takes effect, or is an
/// `IllegalArgumentException`. Immutable.
record ClusterVariables(Map<Setting, String> given) {

    /// @param zones replaces the variable of the zone
    static ClusterVariables of(CommandContext context, Optional<String> zones) {
        Map<Setting, String> given = context.settings();
        zones.ifPresent(list -> given.put(Setting.ZONE, list));
        return new ClusterVariables(given);
    }

    Optional<EngineKind> engine() {
        return Optional.ofNullable(given.get(Setting.ENGINE)).map(EngineKind::of);
    }

    /// Those that a plan takes, in a new map.
    Map<Setting, String> settings() {
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        settings.putAll(given);
        settings.keySet().retainAll(ClusterPlan.SETTINGS);
        settings.forEach(ClusterVariables::requireValid);
        return settings;
    }

    private static void requireValid(Setting setting, String value) {
        boolean isZone = setting == Setting.ZONE;
        String[] each = isZone ? value.split(",", -1) : new String[] {value};
        if (!Arrays.stream(each).allMatch(setting.type()::accepts)) {
            throw new IllegalArgumentException(
                    "%s is '%s', must be %s"
                            .formatted(
                                    isZone ? "a zone" : setting.variable(),
                                    setting.type().withoutSecrets(value),
                                    setting.type().expected()));
        }
    }

    /// Rejects each variable that the nodes of `plan` would not follow.
    void requireInEffect(ClusterPlan plan) {
        List<String> reasons =
                given.entrySet().stream()
                        .filter(one -> !isInEffect(one.getKey(), one.getValue(), plan))
                        .map(Map.Entry::getKey)
                        .map(one -> "%s is rejected: %s".formatted(one.variable(), advice(one)))
                        .toList();
        if (!reasons.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", reasons));
        }
    }

    private static boolean isInEffect(Setting setting, String value, ClusterPlan plan) {
        return ClusterPlan.SETTINGS.contains(setting)
                ? value.equals(plan.settings().getOrDefault(setting, setting.fallback()))
                : value.isEmpty() || value.equalsIgnoreCase(plan.ofFirstNode().get(setting));
    }

    private static String advice(Setting setting) {
        if (ClusterPlan.SETTINGS.contains(setting)) {
            return "the cluster has another value; unset it, or run ./proglog down, and then"
                    + " ./proglog up with it";
        }
        return switch (setting) {
            case ENGINE -> "the cluster has another engine; unset it";
            case RPC_PORT, GOSSIP_PORT, RAFT_PORT, ADMIN_PORT, KAFKA_PORT ->
                    "all ports of the local cluster follow from PROGLOG_PORT; set that instead";
            case DATA_DIR ->
                    "the local cluster keeps its data in PROGLOG_CLUSTER_DIR; set that instead";
            default ->
                    "the local cluster chooses this setting itself; unset it, or run a node with"
                            + " ./proglog serve";
        };
    }
}
