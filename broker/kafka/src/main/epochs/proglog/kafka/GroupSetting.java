package proglog.kafka;

import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import proglog.named.v1.GroupEntry;
import proglog.security.LogText;

/// The settings of an [EpochGroup] in milliseconds, with Kafka's names and default bounds.
enum GroupSetting {
    ASSIGNMENT_INTERVAL(
            "assignment.interval.ms",
            0,
            0,
            15_000,
            "The least time between two target assignments."),

    /// The default is below the bounds, because a member learns of a change only at a heartbeat.
    HEARTBEAT_INTERVAL(
            "heartbeat.interval.ms",
            1000,
            5000,
            15_000,
            "The time between two heartbeats of a member."),

    SESSION_TIMEOUT(
            "session.timeout.ms",
            45_000,
            45_000,
            60_000,
            "A member is removed after this long without a heartbeat.");

    final int usual;
    final String about;
    private final String suffix;
    private final int least;
    private final int most;

    GroupSetting(String suffix, int usual, int least, int most, String about) {
        this.suffix = suffix;
        this.usual = usual;
        this.least = least;
        this.most = most;
        this.about = about;
    }

    /// The setting `name`. Throws if there is none.
    static GroupSetting named(String name) {
        return Stream.of(values())
                .filter(one -> one.key().equals(name))
                .findAny()
                .orElseThrow(() ->
                        Errors.INVALID_CONFIG.exception(
                                "Unknown group config name: %s; a group has only %s"
                                        .formatted(
                                                LogText.of(name),
                                                Stream.of(values())
                                                        .map(GroupSetting::key)
                                                        .toList())));
    }

    String key() {
        return "consumer." + suffix;
    }

    /// The value that was chosen for `group`, if any.
    Optional<Integer> chosen(GroupEntry group) {
        return Optional.ofNullable(group.getSettingsMap().get(key())).map(Integer::valueOf);
    }

    int of(GroupEntry group) {
        return chosen(group).orElse(usual);
    }

    /// Returns `value` as it is stored. Throws unless it is a number within the bounds.
    String checked(String value) {
        int millis;
        try {
            millis = Integer.parseInt(value.strip());
        } catch (NumberFormatException _) {
            throw Errors.INVALID_CONFIG.exception(
                    "Invalid value %s for configuration %s: Not a number of type INT"
                            .formatted(LogText.of(value), key()));
        }
        if (millis < least || millis > most) {
            throw Errors.INVALID_CONFIG.exception(
                    "%s must be between %s and %s".formatted(key(), least, most));
        }
        return String.valueOf(millis);
    }
}
