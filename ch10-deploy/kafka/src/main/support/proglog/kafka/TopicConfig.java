package proglog.kafka;

import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import proglog.logs.v1.Retention;
import proglog.named.v1.LogState;
import proglog.security.LogText;

/// The settings of a topic under Kafka's names. Only its retention can be chosen.
final class TopicConfig {

    static final String AGE = "retention.ms";
    static final String BYTES = "retention.bytes";

    // They hold for every topic, and another value is refused.
    private static final Map<String, String> FIXED =
            Map.of(
                    "cleanup.policy", "delete",
                    "message.timestamp.type", "CreateTime",
                    "unclean.leader.election.enable", "false");

    // Applications set them, and lose no promise without them. Spring expects each to have a value:
    // it is what holds here, or else Kafka's default.
    private static final Map<String, String> WITHOUT_EFFECT =
            Map.ofEntries(
                    Map.entry("compression.type", "uncompressed"),
                    Map.entry("delete.retention.ms", "86400000"),
                    Map.entry("file.delete.delay.ms", "60000"),
                    Map.entry("flush.messages", "1"),
                    Map.entry("flush.ms", "0"),
                    Map.entry("index.interval.bytes", "4096"),
                    Map.entry("max.message.bytes", String.valueOf(Limits.BATCH_BYTES)),
                    Map.entry("min.insync.replicas", "1"),
                    Map.entry("preallocate", "false"),
                    Map.entry("segment.bytes", "1073741824"),
                    Map.entry("segment.index.bytes", "10485760"),
                    Map.entry("segment.jitter.ms", "0"),
                    Map.entry("segment.ms", "604800000"));

    private static final int MAJORITY = 2;

    private TopicConfig() {}

    /// The settings of the topic whose partition is `log`.
    static SortedMap<String, String> of(LogState log) {
        SortedMap<String, String> all = new TreeMap<>(FIXED);
        all.putAll(WITHOUT_EFFECT);
        all.put(AGE, shown(log.getRetainMillis()));
        all.put(BYTES, shown(log.getRetainBytes()));
        all.put("min.insync.replicas", log.getCopiesCount() == 1 ? "1" : String.valueOf(MAJORITY));
        return all;
    }

    private static String shown(long limit) {
        return String.valueOf(limit == 0 ? -1 : limit);
    }

    /// Notes in `retention` that the setting `name` has `value`, or refuses that.
    static void set(Retention.Builder retention, String name, @Nullable String value) {
        String text = Objects.requireNonNullElse(value, "").strip();
        if (name.equals(AGE)) {
            retention.setAgeMillis(limit(name, text));
        } else if (name.equals(BYTES)) {
            retention.setBytes(limit(name, text));
        } else if (name.equals("min.insync.replicas") && limit(name, text) > MAJORITY) {
            throw refusal(
                    "a record is acknowledged by two of three copies, so %s is 2 at most"
                            .formatted(name));
        } else if (name.equals("max.message.bytes") && limit(name, text) > Limits.BATCH_BYTES) {
            throw refusal("%s is %s at most".formatted(name, Limits.BATCH_BYTES));
        } else if (FIXED.containsKey(name) && !text.equalsIgnoreCase(FIXED.get(name))) {
            throw refusal("Proglog has only %s=%s".formatted(name, FIXED.get(name)));
        } else {
            requireKnown(name);
        }
    }

    /// The same for going back to what `usual` has.
    static void reset(Retention.Builder retention, String name, LogState usual) {
        if (name.equals(AGE)) {
            retention.setAgeMillis(usual.getRetainMillis());
        } else if (name.equals(BYTES)) {
            retention.setBytes(usual.getRetainBytes());
        } else {
            requireKnown(name);
        }
    }

    private static void requireKnown(String name) {
        if (!FIXED.containsKey(name) && !WITHOUT_EFFECT.containsKey(name)) {
            throw refusal(
                    "Proglog has no setting %s; a topic has %s and %s"
                            .formatted(LogText.of(name), AGE, BYTES));
        }
    }

    // Kafka writes -1 for no limit, and a log 0.
    private static long limit(String name, String text) {
        try {
            long number = Long.parseLong(text);
            if (number >= -1) {
                return number == -1 ? 0 : Math.max(1, number);
            }
        } catch (NumberFormatException _) {
            // refused below
        }
        throw refusal("%s must be a number, or -1 for no limit".formatted(name));
    }

    private static ApiException refusal(String reason) {
        return Errors.INVALID_CONFIG.exception(reason);
    }
}
