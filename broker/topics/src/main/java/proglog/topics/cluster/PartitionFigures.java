package proglog.topics.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import proglog.OffsetRange;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.topics.catalogue.PartitionNames;

/// What the description of a partition means. The commands, the console and the metrics take its
/// offsets, its replicas in sync and the lag of its consumers from here.
public final class PartitionFigures {

    /// Orders the names of partitions by topic and index.
    public static final Comparator<String> ORDER = PartitionNames.ORDER;

    /// Stands for the position of a consumer that has none, as in Kafka. Its lag is all records.
    public static final long NO_POSITION = -1;

    private PartitionFigures() {}

    /// The offsets of `partition`. Empty if no replica has reported them, and its size is then
    /// unknown too.
    public static Optional<OffsetRange> offsets(LogInfo partition) {
        boolean isKnown =
                !partition.getLeader().isEmpty()
                        || partition.getNext() > 0
                        || !inSync(partition).isEmpty();
        return isKnown
                ? Optional.of(new OffsetRange(partition.getFirst(), partition.getNext()))
                : Optional.empty();
    }

    /// How many records clients have ever appended to `partition`.
    public static long appended(LogInfo partition) {
        return Math.max(0, partition.getNext() - partition.getMarkers());
    }

    /// How many records `partition` has at most. It has fewer if compaction has removed some, or if
    /// it [#mayCountMarkers].
    public static long records(LogInfo partition) {
        return Math.min(partition.getNext() - partition.getFirst(), appended(partition));
    }

    /// Whether [#records] may be too high, because no replica knows how many markers are deleted.
    public static boolean mayCountMarkers(LogInfo partition) {
        return partition.getMarkers() > 0 && partition.getFirst() > 0;
    }

    /// The nodes whose replicas are in sync: Kafka's ISR.
    public static List<String> inSync(LogInfo partition) {
        return partition.getCopiesList().stream()
                .filter(replica -> replica.getRole() != CopyInfo.Role.ROLE_JOINING)
                .filter(replica -> replica.getProblem().isEmpty())
                .map(CopyInfo::getNode)
                .toList();
    }

    /// Whether fewer replicas are in sync than `partition` should have.
    public static boolean isUnderReplicated(LogInfo partition) {
        return partition.getMissing() > 0;
    }

    /// The offsets that the leader holds. Without a leader, a replica that is down may have more.
    public static Optional<OffsetRange> leadersOffsets(LogInfo partition) {
        return offsets(partition).filter(_ -> !partition.getLeader().isEmpty());
    }

    /// The lag of a consumer at `position`; empty while the partition has no leader.
    public static Optional<Long> lag(long position, LogInfo partition) {
        long committedEnd =
                partition.hasCommittedEnd() ? partition.getCommittedEnd() : Long.MAX_VALUE;
        return leadersOffsets(partition).map(held -> lag(position, held, committedEnd));
    }

    /// The lag of a consumer at `position` in a log that holds the offsets `held`.
    ///
    /// As in Kafka, a lag counts offsets, also those of markers and compacted records. But it omits
    /// deleted records, and ends with the last committed record, so that a consumer with nothing to
    /// read has no lag.
    ///
    /// @param committedEnd the offset after that record, or `Long.MAX_VALUE` if none follows it
    public static long lag(long position, OffsetRange held, long committedEnd) {
        return Math.max(0, Math.min(held.next(), committedEnd) - Math.max(position, held.first()));
    }
}
