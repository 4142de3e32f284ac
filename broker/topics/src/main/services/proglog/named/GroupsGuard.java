package proglog.named;

import java.util.Map;
import java.util.Optional;
import proglog.logs.v1.ConfigureLogRequest;
import proglog.logs.v1.DeleteLogRequest;
import proglog.logs.v1.Retention;

/// Rejects what clients must not do to the log of the consumer groups. That log has no records, so
/// it looks empty and unused, but every committed offset is in it.
final class GroupsGuard {

    /// The retention of that log, which deletes the commands that a snapshot covers.
    static final Retention RETENTION =
            Retention.newBuilder().setBytes(32L << 20).setAgeMillis(0).build();

    /// With one request id for all nodes, a second creation is a retry of the first.
    static final TopicCreation CREATION =
            new TopicCreation(
                    LogNames.GROUPS, 0, 1, 1, TopicSettings.merge(RETENTION, Map.of()), false);

    private static final String INTERNAL =
            "'%s' is internal: it holds the committed offsets of all consumer groups"
                    .formatted(LogNames.GROUPS);

    private GroupsGuard() {}

    /// Why no client may append to `log`, if that is so.
    static Optional<String> appendRefusal(String log) {
        return log.equals(LogNames.GROUPS)
                ? Optional.of(INTERNAL + ", and takes no records; append to another log")
                : Optional.empty();
    }

    static void checkAppend(String log) {
        appendRefusal(log)
                .ifPresent(reason -> {
                    throw new IllegalArgumentException(reason);
                });
    }

    // A retention that an earlier version has let through can be set back.
    static void checkConfigure(String log, Retention wanted) {
        if (log.equals(LogNames.GROUPS) && !wanted.equals(RETENTION)) {
            throw new IllegalArgumentException(
                    INTERNAL
                            + ", and its retention can only be --retain-bytes 32MiB --retain-age"
                            + " 0");
        }
    }

    static void checkSettings(String log, ConfigureLogRequest request) {
        if (log.equals(LogNames.GROUPS)
                && request.getSettingsCount() + request.getDeletedSettingsCount() > 0) {
            throw new IllegalArgumentException(INTERNAL + ", and takes no settings");
        }
    }

    static void checkDelete(String log, DeleteLogRequest request) {
        if (log.equals(LogNames.GROUPS) && !request.getDiscardsGroupOffsets()) {
            throw new IllegalArgumentException(
                    INTERNAL
                            + ". Delete single groups with proglog groups; if the log is lost: proglog log delete %s --discard-group-offsets"
                                    .formatted(log));
        }
    }
}
