package proglog.topics.catalogue;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.text.VisibleText;
import proglog.topics.v1.PartitionEntry;

/// The settings that a node takes under the names of a Kafka broker. Immutable.
public final class BrokerSettings {

    /// With nothing given.
    public static final BrokerSettings NONE = new BrokerSettings(Map.of());

    private static final Map<String, Range> NUMBERS =
            Map.ofEntries(
                    Map.entry("num.partitions", new Range(1, 10_000, 1)),
                    millis("group.initial.rebalance.delay.ms", 0, 500),
                    millis("group.min.session.timeout.ms", 0, 1000),
                    millis("group.max.session.timeout.ms", 1, 1_800_000),
                    millis("group.consumer.assignment.interval.ms", 0, 0),
                    millis("group.consumer.min.assignment.interval.ms", 0, 0),
                    millis("group.consumer.max.assignment.interval.ms", 0, 15_000),
                    // Below its bounds, because a member learns of a change only at a heartbeat.
                    millis("group.consumer.heartbeat.interval.ms", 1, 1000),
                    millis("group.consumer.min.heartbeat.interval.ms", 1, 5000),
                    millis("group.consumer.max.heartbeat.interval.ms", 1, 15_000),
                    millis("group.consumer.session.timeout.ms", 1, 45_000),
                    millis("group.consumer.min.session.timeout.ms", 1, 45_000),
                    millis("group.consumer.max.session.timeout.ms", 1, 60_000));

    // The settings of a topic that have an effect, by the names of their defaults.
    private static final Map<String, SettingRule> OF_TOPICS =
            Stream.of(
                            "cleanup.policy",
                            "compression.gzip.level",
                            "compression.lz4.level",
                            "compression.type",
                            "compression.zstd.level",
                            "delete.retention.ms",
                            "max.compaction.lag.ms",
                            "max.message.bytes",
                            "message.timestamp.after.max.ms",
                            "message.timestamp.before.max.ms",
                            "message.timestamp.type",
                            "min.cleanable.dirty.ratio",
                            "min.compaction.lag.ms",
                            "min.insync.replicas",
                            "retention.bytes",
                            "retention.ms",
                            "segment.bytes",
                            "segment.ms")
                    .map(SettingRule::of)
                    .collect(Collectors.toUnmodifiableMap(SettingRule::brokerName, rule -> rule));

    // As in Kafka, the finer unit wins.
    private static final List<Coarse> COARSE =
            List.of(
                    new Coarse("log.retention.minutes", "log.retention.ms", 60_000, -1),
                    new Coarse("log.retention.hours", "log.retention.ms", 3_600_000, -1),
                    new Coarse("log.roll.hours", "log.roll.ms", 3_600_000, 1));

    /// A setting that gives the setting `fine` in units of `millis`.
    private record Coarse(String name, String fine, long millis, int least) {}

    private record Range(int least, int most, int usual) {}

    private final SortedMap<String, String> given;

    private BrokerSettings(Map<String, String> given) {
        this.given = Collections.unmodifiableSortedMap(new TreeMap<>(given));
    }

    private static Map.Entry<String, Range> millis(String name, int least, int usual) {
        return Map.entry(name, new Range(least, Integer.MAX_VALUE, usual));
    }

    /// Throws an `IllegalArgumentException` that names the setting, if a name is unknown or a value
    /// invalid.
    public static BrokerSettings of(Map<String, String> settings) {
        Map<String, String> checked = new TreeMap<>(settings);
        checked.replaceAll(BrokerSettings::check);
        for (Coarse coarse : COARSE) {
            String value = checked.get(coarse.name());
            if (value != null) {
                long millis = Math.max(-1, Long.parseLong(value) * coarse.millis());
                checked.putIfAbsent(coarse.fine(), String.valueOf(millis));
            }
        }
        BrokerSettings all = new BrokerSettings(checked);
        PartitionEntry usual = all.usual(PartitionEntry.getDefaultInstance());
        var _ = new TopicSettings(usual).changed(_ -> {}, usual); // rejects contradicting lags
        all.requireOrder("group.min.session.timeout.ms", "group.max.session.timeout.ms", 0);
        all.requireOrder(
                "group.consumer.heartbeat.interval.ms", "group.consumer.session.timeout.ms", 1);
        return all;
    }

    private static String check(String name, String value) {
        SettingRule rule = OF_TOPICS.get(name);
        if (rule != null) {
            return new SettingRule(name, rule.defaultValue(), rule.values(), name).check(value);
        }
        Range range = NUMBERS.get(name);
        if (range != null) {
            return String.valueOf(whole(name, value, range.least(), range.most()));
        }
        return COARSE.stream()
                .filter(coarse -> coarse.name().equals(name))
                .findAny()
                .map(coarse ->
                        String.valueOf(whole(name, value, coarse.least(), Integer.MAX_VALUE)))
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "'%s' is not among the broker settings in docs/reference/settings.md"
                                        .formatted(VisibleText.brief(name))));
    }

    private static long whole(String name, String value, long least, long most) {
        if (value.strip().matches("-?\\d{1,18}")) {
            long number = Long.parseLong(value.strip());
            if (number >= least && number <= most) {
                return number;
            }
        }
        throw new IllegalArgumentException(
                "%s is '%s', must be a whole number from %s to %s"
                        .formatted(name, VisibleText.brief(value), least, most));
    }

    private void requireOrder(String lower, String higher, int gap) {
        if (number(higher) - number(lower) < gap) {
            throw new IllegalArgumentException(
                    "%s is %s, must be %s %s, which is %s"
                            .formatted(
                                    lower,
                                    number(lower),
                                    gap == 0 ? "at most" : "below",
                                    higher,
                                    number(higher)));
        }
    }

    /// A partition with the defaults for topics, and otherwise with the retention of `node`.
    public PartitionEntry usual(PartitionEntry node) {
        Map<String, String> defaults = new TreeMap<>();
        given.forEach((name, value) -> {
            SettingRule rule = OF_TOPICS.get(name);
            if (rule != null) {
                defaults.put(rule.name(), value);
            }
        });
        return TopicSettings.usual(node, defaults);
    }

    /// The values that were given, by name. A time in hours or minutes is also there in
    /// milliseconds.
    public SortedMap<String, String> given() {
        return given;
    }

    /// The given value of a setting of groups or of `num.partitions`, or else its default.
    public int number(String name) {
        String value = given.get(name);
        return value != null
                ? Integer.parseInt(value)
                : Objects.requireNonNull(NUMBERS.get(name), name).usual();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BrokerSettings settings && given.equals(settings.given);
    }

    @Override
    public int hashCode() {
        return given.hashCode();
    }

    /// As the setting `kafka-settings` spells them.
    @Override
    public String toString() {
        return given.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
    }
}
