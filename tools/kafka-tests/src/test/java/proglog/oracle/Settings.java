package proglog.oracle;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The topic settings that stories use, with valid and invalid values. None makes a broker delete
/// or compact records during a story.
final class Settings {

    record Setting(String name, @Nullable String value) {}

    private static final List<Setting> ALL =
            """
            cleanup.policy=delete|compact|compact,delete|delete, compact|compact,compact|Compact|shred|
            retention.ms=-1|86400000| 604800000 |-2|soon|
            retention.bytes=-1|1073741824|-5|1.5
            max.message.bytes=0|150|1048588|10485760|-1|4294967296
            message.timestamp.type=CreateTime|LogAppendTime|createtime
            message.timestamp.after.max.ms=3600000|9223372036854775807|-1
            min.insync.replicas=1|2|3|0
            compression.type=producer|gzip|uncompressed|GZIP|brotli
            compression.gzip.level=-1|0|9|10
            compression.zstd.level=6|23
            segment.bytes=1048576|1048575|2147483648
            min.compaction.lag.ms=0|172800000|-1
            max.compaction.lag.ms=86400000|0
            min.cleanable.dirty.ratio=0.5|.25|1|1.5
            delete.retention.ms=0|-1
            flush.messages=1|0
            unclean.leader.election.enable=false|FALSE|true|maybe
            no.such.setting=1
            """
                    .lines()
                    .map(line -> line.split("="))
                    .flatMap(line ->
                            Stream.of(line[1].split("\\|", -1))
                                    .map(value -> new Setting(line[0], value)))
                    .toList();

    static final List<String> NAMES = ALL.stream().map(Setting::name).distinct().toList();

    /// The defaults of those settings, as a broker names them.
    static final List<String> BROKER_NAMES =
            List.of(
                    "log.cleanup.policy",
                    "log.retention.ms",
                    "log.retention.bytes",
                    "message.max.bytes",
                    "log.message.timestamp.type",
                    "min.insync.replicas",
                    "compression.type",
                    "compression.gzip.level",
                    "compression.zstd.level",
                    "log.segment.bytes",
                    "log.cleaner.min.compaction.lag.ms",
                    "log.cleaner.max.compaction.lag.ms",
                    "log.cleaner.min.cleanable.ratio",
                    "log.cleaner.delete.retention.ms",
                    "unclean.leader.election.enable");

    private static final Set<String> OTHER_DEFAULTS =
            Set.of(
                    "log.retention.ms",
                    "message.max.bytes",
                    "log.segment.bytes",
                    "retention.ms",
                    "max.message.bytes",
                    "message.timestamp.after.max.ms",
                    "flush.messages",
                    "min.insync.replicas",
                    "segment.bytes");

    private Settings() {}

    static Setting any(Dice dice, Differences differences) {
        Setting setting =
                dice.among(ALL.stream().filter(one -> !isExcepted(one, differences)).toList());
        return dice.oneIn(30) ? new Setting(setting.name, null) : setting;
    }

    /// A valid setting that changes which batches a topic takes, or how it stores them.
    static Setting ofRecords(Dice dice, boolean mayCompress) {
        return dice.of(
                new Setting(
                        "compression.type",
                        mayCompress
                                ? dice.of("producer", "uncompressed", "gzip", "snappy", "lz4")
                                : "producer"),
                new Setting("cleanup.policy", dice.of("delete", "compact", "compact,delete", "")),
                new Setting("max.message.bytes", dice.of("250", "1048588")),
                new Setting("message.timestamp.type", dice.of("CreateTime", "LogAppendTime")));
    }

    private static boolean isExcepted(Setting setting, Differences differences) {
        return switch (setting.name + "=" + setting.value) {
            case "cleanup.policy=Compact",
                    "message.timestamp.type=createtime",
                    "compression.type=GZIP",
                    "retention.bytes=-5",
                    "segment.bytes=1048575",
                    "segment.bytes=2147483648" ->
                    differences.include("values of settings");
            case "unclean.leader.election.enable=true" -> differences.include("unclean elections");
            default -> false;
        };
    }

    /// Whether the table lists the default value of the setting `name` as different.
    static boolean hasOtherDefault(String name, Differences differences) {
        return OTHER_DEFAULTS.contains(name) && differences.include("default settings");
    }
}
