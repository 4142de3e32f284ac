package proglog.kafka.groups;

import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import proglog.text.VisibleText;
import proglog.topics.catalogue.BrokerSettings;
import proglog.topics.v1.GroupEntry;

/// The settings of an [EpochGroup] in milliseconds, with Kafka's names. The [BrokerSettings] have
/// their defaults and bounds.
public enum GroupSetting {
    ASSIGNMENT_INTERVAL("assignment.interval.ms", "The least time between two target assignments."),
    HEARTBEAT_INTERVAL("heartbeat.interval.ms", "The time between two heartbeats of a member."),
    SESSION_TIMEOUT(
            "session.timeout.ms", "A member is removed after this long without a heartbeat.");

    /// The longest heartbeat interval of a member that waits for a partition, unless its group has
    /// chosen one.
    static final int WAITING_MILLIS = 250;

    public final String about;
    private final String suffix;

    GroupSetting(String suffix, String about) {
        this.suffix = suffix;
        this.about = about;
    }

    /// The setting `name`. Throws if there is none.
    public static GroupSetting named(String name) {
        return Stream.of(values())
                .filter(one -> one.key().equals(name))
                .findAny()
                .orElseThrow(() ->
                        Errors.INVALID_CONFIG.exception(
                                "Unknown group config name: %s; a group has only %s"
                                        .formatted(
                                                VisibleText.brief(name),
                                                Stream.of(values())
                                                        .map(GroupSetting::key)
                                                        .toList())));
    }

    public String key() {
        return "consumer." + suffix;
    }

    /// The value that was chosen for `group`, if any.
    public Optional<Integer> chosen(GroupEntry group) {
        return Optional.ofNullable(group.getSettingsMap().get(key())).map(Integer::valueOf);
    }

    public int usual(BrokerSettings broker) {
        return broker.number("group." + key());
    }

    public int of(GroupEntry group, BrokerSettings broker) {
        return chosen(group).orElseGet(() -> usual(broker));
    }

    /// The heartbeat interval of a member of `group`, which may be one that `waits` for a
    /// partition.
    static int heartbeatMillis(GroupEntry group, BrokerSettings broker, boolean waits) {
        int usual = HEARTBEAT_INTERVAL.usual(broker);
        return HEARTBEAT_INTERVAL
                .chosen(group)
                .orElse(waits ? Math.min(WAITING_MILLIS, usual) : usual);
    }

    /// Returns `value` as it is stored. Throws unless it is a number within the bounds.
    public String checked(String value, BrokerSettings broker) {
        int least = broker.number("group.consumer.min." + suffix);
        int most = broker.number("group.consumer.max." + suffix);
        int millis;
        try {
            millis = Integer.parseInt(value.strip());
        } catch (NumberFormatException _) {
            throw Errors.INVALID_CONFIG.exception(
                    "Invalid value %s for configuration %s: Not a number of type INT"
                            .formatted(VisibleText.brief(value), key()));
        }
        if (millis < least || millis > most) {
            throw Errors.INVALID_CONFIG.exception(
                    "%s must be between %s and %s".formatted(key(), least, most));
        }
        return String.valueOf(millis);
    }
}
