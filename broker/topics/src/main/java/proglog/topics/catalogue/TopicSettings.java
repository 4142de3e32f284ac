package proglog.topics.catalogue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import proglog.logs.v1.Retention;
import proglog.topics.v1.PartitionEntry;

/// The settings of the topic of `partition`. [SettingRule] lists them. Immutable.
///
/// The retention also has fields of its own in `partition`. Those fields decide, because a node of
/// an earlier version changes only them. A parameter `usual` is a partition with the node's
/// defaults. A topic stores the defaults that it was created with, so that all its replicas agree.
public record TopicSettings(PartitionEntry partition) {

    private static final String AGE = "retention.ms";
    private static final String BYTES = "retention.bytes";
    private static final List<String> TIMESTAMP_LIMITS =
            List.of("message.timestamp.before.max.ms", "message.timestamp.after.max.ms");

    /// A partition that has `defaults` by the names of a topic's settings, and otherwise the
    /// retention of `node`.
    static PartitionEntry usual(PartitionEntry node, Map<String, String> defaults) {
        Map<String, String> others = new TreeMap<>(defaults);
        others.keySet().removeAll(List.of(AGE, BYTES));
        return node.toBuilder()
                .setRetainMillis(limit(defaults, AGE, node.getRetainMillis()))
                .setRetainBytes(limit(defaults, BYTES, node.getRetainBytes()))
                .putAllSettings(others)
                .addAllInheritedSettings(others.keySet())
                .build();
    }

    /// The stored value of a setting other than the retention, or else its default.
    public String text(String name) {
        if (partition.containsSettings(name)) {
            return partition.getSettingsOrThrow(name);
        }
        return TIMESTAMP_LIMITS.contains(name)
                ? text("message.timestamp.difference.max.ms") // Kafka 3's setting for both
                : SettingRule.of(name).defaultValue();
    }

    public long number(String name) {
        return Long.parseLong(text(name));
    }

    public boolean compacts() {
        return partition.getSettingsOrDefault("cleanup.policy", "").contains("compact");
    }

    public boolean deletes() {
        return text("cleanup.policy").contains("delete");
    }

    public boolean usesAppendTime() {
        return partition.getSettingsOrDefault("message.timestamp.type", "").equals("LogAppendTime");
    }

    /// The topic's own limit; without one, only the limits of each port hold.
    public long maxMessageBytes() {
        return partition.containsSettings("max.message.bytes")
                ? number("max.message.bytes")
                : Long.MAX_VALUE;
    }

    /// The [ClusterFormat] that these settings have given the catalogue.
    int format() {
        return compacts() || usesAppendTime() ? ClusterFormat.SETTINGS : 0;
    }

    /// The settings that were chosen, in a new map. A value that is not the usual one counts as
    /// chosen.
    public Map<String, String> chosen(PartitionEntry usual) {
        Map<String, String> chosen = new TreeMap<>(partition.getSettingsMap());
        usual.getSettingsMap()
                .forEach((name, value) -> {
                    if (!value.equals(text(name))) {
                        chosen.put(name, text(name));
                    } else if (partition.getInheritedSettingsList().contains(name)) {
                        chosen.remove(name);
                    }
                });
        if (limit(chosen, AGE, usual.getRetainMillis()) != partition.getRetainMillis()) {
            chosen.put(AGE, shown(partition.getRetainMillis()));
        }
        if (limit(chosen, BYTES, usual.getRetainBytes()) != partition.getRetainBytes()) {
            chosen.put(BYTES, shown(partition.getRetainBytes()));
        }
        return chosen;
    }

    /// All settings, by name.
    public List<TopicSetting> describe(PartitionEntry usual, long segmentBytes) {
        Map<String, String> chosen = chosen(usual);
        Map<String, String> defaults =
                Map.of(
                        AGE,
                        shown(usual.getRetainMillis()),
                        BYTES,
                        shown(usual.getRetainBytes()),
                        "segment.bytes",
                        String.valueOf(segmentBytes),
                        "min.insync.replicas",
                        partition.getReplicasCount() == 1 ? "1" : "2");
        return Stream.concat(
                        SettingRule.ALL.stream(),
                        SettingRule.REMOVED.stream()
                                .filter(rule -> chosen.containsKey(rule.name())))
                .map(rule -> {
                    String name = rule.name();
                    String fallback =
                            usual.getSettingsOrDefault(
                                    name, defaults.getOrDefault(name, rule.defaultValue()));
                    return new TopicSetting(
                            name,
                            chosen.getOrDefault(name, fallback),
                            chosen.containsKey(name),
                            fallback,
                            rule.values().type(),
                            rule.brokerName());
                })
                .toList();
    }

    /// The settings after `change` has edited the chosen ones. Rejects an invalid result.
    public TopicSettings changed(Consumer<Map<String, String>> change, PartitionEntry usual) {
        Map<String, String> chosen = chosen(usual);
        change.accept(chosen);
        // A later version may have stored a value that this one does not know.
        chosen.replaceAll((name, value) ->
                value.equals(partition.getSettingsMap().get(name))
                        ? value
                        : SettingRule.of(name).check(value));
        List<String> inherited =
                usual.getInheritedSettingsList().stream()
                        .filter(name -> !chosen.containsKey(name))
                        .toList();
        TopicSettings after =
                new TopicSettings(
                        partition.toBuilder()
                                .clearSettings()
                                .putAllSettings(usual.getSettingsMap())
                                .putAllSettings(chosen)
                                .clearInheritedSettings()
                                .addAllInheritedSettings(inherited)
                                .setRetainMillis(limit(chosen, AGE, usual.getRetainMillis()))
                                .setRetainBytes(limit(chosen, BYTES, usual.getRetainBytes()))
                                .build());
        if (after.number("min.compaction.lag.ms") > after.number("max.compaction.lag.ms")) {
            throw SettingRule.rejection(
                    "min.compaction.lag.ms must not exceed max.compaction.lag.ms");
        }
        return after;
    }

    /// Rejects those of the `wanted` settings that are about keeping records, and that a topic with
    /// these settings would not apply. Kafka's port accepts them, as Kafka does.
    public void requireApplied(Map<String, String> wanted) {
        if (!deletes() && (limit(wanted, AGE, 0) != 0 || limit(wanted, BYTES, 0) != 0)) {
            throw SettingRule.rejection(
                    "a limit of size or age needs delete in cleanup.policy: leave the limit out, or"
                            + " also set "
                            + (compacts()
                                    ? "cleanup.policy=compact,delete, which deletes even the latest"
                                            + " record of a key"
                                    : "cleanup.policy=delete"));
        }
        for (String name : wanted.keySet()) {
            if (name.matches("(local|remote)\\..*")
                    && !text(name).equals(SettingRule.of(name).defaultValue())) {
                throw SettingRule.rejection(
                        "%s needs tiered storage, which Proglog lacks: leave it out; %s and %s limit what the nodes keep"
                                .formatted(name, AGE, BYTES));
            }
        }
    }

    /// Gives `target` these settings. The partition of the consumer groups gets only the retention.
    public PartitionEntry.Builder copyTo(PartitionEntry.Builder target) {
        PartitionEntry source =
                target.getName().equals(PartitionNames.GROUPS)
                        ? PartitionEntry.getDefaultInstance()
                        : partition;
        return target.clearSettings()
                .putAllSettings(source.getSettingsMap())
                .clearInheritedSettings()
                .addAllInheritedSettings(source.getInheritedSettingsList())
                .setRetainMillis(partition.getRetainMillis())
                .setRetainBytes(partition.getRetainBytes());
    }

    /// `settings` together with the limits that are set in `retention`.
    public static Map<String, String> merge(Retention retention, Map<String, String> settings) {
        Map<String, String> all = new TreeMap<>(settings);
        if (retention.hasAgeMillis()) {
            addLimit(all, AGE, retention.getAgeMillis());
        }
        if (retention.hasBytes()) {
            addLimit(all, BYTES, retention.getBytes());
        }
        return all;
    }

    private static void addLimit(Map<String, String> all, String name, long limit) {
        if (limit < 0) {
            throw new IllegalArgumentException(
                    "a limit of the retention is above 2^63; use 0 for no limit");
        }
        if (limit(all, name, limit) != limit) {
            throw SettingRule.rejection(
                    "%s contradicts the retention in the same request; give only one of them"
                            .formatted(name));
        }
        all.putIfAbsent(name, shown(limit));
    }

    // Kafka writes -1 for no limit, and a partition 0.
    private static long limit(Map<String, String> settings, String name, long otherwise) {
        String text = settings.get(name);
        if (text == null) {
            return otherwise;
        }
        long number = Long.parseLong(SettingRule.of(name).check(text));
        return number == -1 ? 0 : Math.max(1, number);
    }

    private static String shown(long limit) {
        return String.valueOf(limit == 0 ? -1 : limit);
    }
}
