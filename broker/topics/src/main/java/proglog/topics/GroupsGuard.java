package proglog.topics;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.logs.v1.ConfigureLogRequest;
import proglog.logs.v1.DeleteLogRequest;
import proglog.logs.v1.Retention;
import proglog.text.ShellCommand;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.catalogue.TopicSettings;

/// Rejects what clients must not do to the partition of the consumer groups. That partition has no
/// records, so it looks empty and unused, but every committed offset is in it.
final class GroupsGuard {

    /// The retention of that partition, which deletes the commands that a snapshot covers.
    static final Retention RETENTION =
            Retention.newBuilder().setBytes(32L << 20).setAgeMillis(0).build();

    /// With one request id for all nodes, a second creation is a retry of the first.
    static final TopicCreation CREATION =
            new TopicCreation(
                    PartitionNames.GROUPS,
                    0,
                    1,
                    1,
                    TopicSettings.merge(RETENTION, Map.of()),
                    false,
                    List.of());

    private static final String INTERNAL =
            "'%s' is internal: it holds the committed offsets of all consumer groups"
                    .formatted(PartitionNames.GROUPS);

    private GroupsGuard() {}

    /// Why no client may append to `partition`, if that is so.
    static Optional<String> appendRefusal(String partition) {
        return partition.equals(PartitionNames.GROUPS)
                ? Optional.of(INTERNAL + ", and takes no records; append to a topic")
                : Optional.empty();
    }

    static void checkAppend(String partition) {
        appendRefusal(partition)
                .ifPresent(reason -> {
                    throw new IllegalArgumentException(reason);
                });
    }

    // A retention that an earlier version has let through can be set back.
    static void checkConfigure(String partition, Retention wanted) {
        if (partition.equals(PartitionNames.GROUPS) && !wanted.equals(RETENTION)) {
            throw new IllegalArgumentException(
                    INTERNAL
                            + ", and its retention can only be --retain-bytes 32MiB --retain-age"
                            + " 0");
        }
    }

    static void checkSettings(String partition, ConfigureLogRequest request) {
        if (partition.equals(PartitionNames.GROUPS)
                && request.getSettingsCount() + request.getDeletedSettingsCount() > 0) {
            throw new IllegalArgumentException(INTERNAL + ", and takes no settings");
        }
    }

    static void checkDelete(String partition, DeleteLogRequest request) {
        if (partition.equals(PartitionNames.GROUPS) && !request.getDiscardsGroupOffsets()) {
            throw new IllegalArgumentException(
                    INTERNAL
                            + ". Delete single groups with proglog groups; if the partition is"
                            + " lost: "
                            + ShellCommand.of("proglog topic delete")
                                    .argument(partition)
                                    .option("--discard-group-offsets"));
        }
    }
}
