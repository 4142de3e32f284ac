package proglog.topics.catalogue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.grpc.RejectedException;
import proglog.text.VisibleText;

/// One of Kafka's topic settings, with the values that Proglog accepts. Those always include
/// Kafka's default. Immutable.
///
/// @param defaultValue what holds here unless the setting is chosen; for a setting without effect,
///   Kafka's default
/// @param brokerName the name of the default among the settings of a Kafka broker
public record SettingRule(String name, String defaultValue, Values values, String brokerName) {

    private static final String NEVER = String.valueOf(Long.MAX_VALUE);
    private static final int MAX_BATCH_BYTES = 16 << 20;
    private static final int MAX_VALUE_CHARACTERS = 1000;

    /// All settings, by name.
    static final List<SettingRule> ALL =
            List.of(
                    rule("cleanup.policy", "delete", policies(), "log.cleanup.policy"),
                    rule(
                            "compression.gzip.level",
                            "-1",
                            oneOf("INT", "-1", "1", "2", "3", "4", "5", "6", "7", "8", "9")),
                    rule("compression.lz4.level", "9", numbers("INT", 1, 17)),
                    rule(
                            "compression.type",
                            "producer",
                            oneOf(
                                    "STRING",
                                    "producer",
                                    "uncompressed",
                                    "gzip",
                                    "snappy",
                                    "lz4",
                                    "zstd")),
                    rule("compression.zstd.level", "3", numbers("INT", -131_072, 22)),
                    rule(
                            "delete.retention.ms",
                            "86400000",
                            longs(0),
                            "log.cleaner.delete.retention.ms"),
                    fixed(
                            "errors.deadletterqueue.group.enable",
                            "BOOLEAN",
                            "false",
                            "there are no share groups"),
                    rule("file.delete.delay.ms", "60000", longs(0), "log.segment.delete.delay.ms"),
                    rule("flush.messages", "1", longs(1), "log.flush.interval.messages"),
                    rule("flush.ms", "0", longs(0), "log.flush.interval.ms"),
                    rule("follower.replication.throttled.replicas", "", replicas()),
                    rule("index.interval.bytes", "4096", ints(0), "log.index.interval.bytes"),
                    rule("leader.replication.throttled.replicas", "", replicas()),
                    rule("local.retention.bytes", "-2", longs(-2), "log.local.retention.bytes"),
                    rule("local.retention.ms", "-2", longs(-2), "log.local.retention.ms"),
                    rule(
                            "max.compaction.lag.ms",
                            NEVER,
                            longs(1),
                            "log.cleaner.max.compaction.lag.ms"),
                    fixed(
                            "max.decompressed.message.bytes",
                            "INT",
                            "2147483639",
                            "that limit is the same for all topics"),
                    rule(
                            "max.message.bytes",
                            String.valueOf(MAX_BATCH_BYTES),
                            numbers("INT", 0, MAX_BATCH_BYTES)
                                    .because(
                                            "a batch is limited to 16 MiB, also in a topic without"
                                                    + " this setting"),
                            "message.max.bytes"),
                    rule(
                            "message.timestamp.after.max.ms",
                            NEVER,
                            longs(0),
                            "log.message.timestamp.after.max.ms"),
                    rule(
                            "message.timestamp.before.max.ms",
                            NEVER,
                            longs(0),
                            "log.message.timestamp.before.max.ms"),
                    rule(
                            "message.timestamp.type",
                            "CreateTime",
                            oneOf("STRING", "CreateTime", "LogAppendTime"),
                            "log.message.timestamp.type"),
                    rule(
                            "min.cleanable.dirty.ratio",
                            "0.5",
                            ratios(),
                            "log.cleaner.min.cleanable.ratio"),
                    rule(
                            "min.compaction.lag.ms",
                            "0",
                            longs(0),
                            "log.cleaner.min.compaction.lag.ms"),
                    rule("min.insync.replicas", "2", ints(1)),
                    rule("preallocate", "false", booleans(), "log.preallocate"),
                    rule("remote.copy.lag.bytes", "-1", longs(-1), "log.remote.copy.lag.bytes"),
                    rule("remote.copy.lag.ms", "0", longs(-1), "log.remote.copy.lag.ms"),
                    rule("remote.log.copy.disable", "false", booleans()),
                    rule("remote.log.delete.on.disable", "false", booleans()),
                    fixed(
                            "remote.storage.enable",
                            "BOOLEAN",
                            "false",
                            "there is no tiered storage"),
                    rule("retention.bytes", "-1", sizes(), "log.retention.bytes"),
                    rule("retention.ms", "-1", longs(-1), "log.retention.ms"),
                    rule(
                            "segment.bytes",
                            "1073741824",
                            numbers("INT", 1, Long.MAX_VALUE),
                            "log.segment.bytes"),
                    rule("segment.index.bytes", "10485760", ints(4), "log.index.size.max.bytes"),
                    rule("segment.jitter.ms", "0", longs(0), "log.roll.jitter.ms"),
                    rule("segment.ms", "604800000", longs(1), "log.roll.ms"),
                    fixed(
                            "unclean.leader.election.enable",
                            "BOOLEAN",
                            "false",
                            "Raft elects only a replica with all committed records; proglog log"
                                    + " recover makes another replica the leader"));

    /// The settings that Kafka 4 has removed. A topic describes one only if it was chosen.
    static final List<SettingRule> REMOVED =
            List.of(
                    rule("message.downconversion.enable", "true", booleans()),
                    fixed(
                            "message.format.version",
                            "STRING",
                            "3.0-IV1",
                            "there is one record format"),
                    rule("message.timestamp.difference.max.ms", NEVER, longs(0)));

    private static final Map<String, SettingRule> BY_NAME =
            Stream.concat(ALL.stream(), REMOVED.stream())
                    .collect(Collectors.toUnmodifiableMap(SettingRule::name, rule -> rule));

    /// @param type Kafka's name of their type
    /// @param expected describes them in a message
    /// @param parser returns the text to store, or nothing for a value that is not among them
    record Values(String type, String expected, Function<String, Optional<String>> parser) {

        Values because(String reason) {
            return new Values(type, expected + ", because " + reason, parser);
        }
    }

    /// The rule for the setting `name`. Rejects an unknown name.
    public static SettingRule of(String name) {
        return Optional.ofNullable(BY_NAME.get(name))
                .orElseThrow(() ->
                        rejection(
                                "a topic has no setting '%s'; docs/reference/topic-settings.md lists the settings"
                                        .formatted(VisibleText.brief(name))));
    }

    /// The text to store for `value`. Rejects a value that is not accepted.
    String check(String value) {
        return Optional.of(value.strip())
                .filter(text -> text.length() <= MAX_VALUE_CHARACTERS)
                .flatMap(this::parse)
                .orElseThrow(() ->
                        rejection(
                                "%s is '%s', must be %s"
                                        .formatted(
                                                name,
                                                VisibleText.brief(value),
                                                values.expected())));
    }

    private Optional<String> parse(String text) {
        try {
            return values.parser().apply(text);
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    public static RejectedException rejection(String message) {
        return RejectionReason.INVALID_CONFIG.exception(message);
    }

    private static SettingRule rule(String name, String defaultValue, Values values) {
        return rule(name, defaultValue, values, name);
    }

    private static SettingRule rule(
            String name, String defaultValue, Values values, String brokerName) {
        return new SettingRule(name, defaultValue, values, brokerName);
    }

    private static SettingRule fixed(String name, String type, String value, String reason) {
        return rule(name, value, oneOf(type, value).because(reason));
    }

    private static Values oneOf(String type, String... words) {
        return new Values(
                type,
                Stream.of(words).collect(Collectors.joining("' or '", "'", "'")),
                text -> Stream.of(words).filter(text::equalsIgnoreCase).findAny());
    }

    private static Values booleans() {
        return oneOf("BOOLEAN", "true", "false");
    }

    private static Values policies() {
        Values lists = oneOf("LIST", "delete", "compact", "compact,delete", "delete,compact", "");
        return new Values(
                lists.type(),
                lists.expected(),
                lists.parser()
                        .compose(text ->
                                Stream.of(text.split(",", -1))
                                        .map(String::strip)
                                        .distinct()
                                        .collect(Collectors.joining(","))));
    }

    private static Values replicas() {
        return new Values(
                "LIST",
                "'*' or a list such as '0:1,0:2', of at most %s characters"
                        .formatted(MAX_VALUE_CHARACTERS),
                text ->
                        Optional.of(text)
                                .filter(_ ->
                                        text.equals("*")
                                                || Stream.of(text.split(","))
                                                        .allMatch(one ->
                                                                one.strip()
                                                                        .matches("(\\d+:\\d+)?"))));
    }

    // As in Kafka, any negative size means that there is no limit.
    private static Values sizes() {
        return new Values(
                "LONG",
                "a whole number, or -1 for no limit",
                text -> Optional.of(String.valueOf(Math.max(-1, Long.parseLong(text)))));
    }

    private static Values ints(int least) {
        return numbers("INT", least, Integer.MAX_VALUE);
    }

    private static Values longs(long least) {
        return numbers("LONG", least, Long.MAX_VALUE);
    }

    private static Values numbers(String type, long least, long most) {
        return new Values(
                type,
                "a whole number from " + least + (most == Long.MAX_VALUE ? " on" : " to " + most),
                text ->
                        Optional.of(Long.parseLong(text))
                                .filter(number -> number >= least && number <= most)
                                .map(String::valueOf));
    }

    private static Values ratios() {
        return new Values(
                "DOUBLE",
                "a number from 0 to 1",
                text ->
                        Optional.of(Double.parseDouble(text))
                                .filter(ratio -> ratio >= 0 && ratio <= 1)
                                .map(String::valueOf));
    }
}
