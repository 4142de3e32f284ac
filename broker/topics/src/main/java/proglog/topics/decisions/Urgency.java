package proglog.topics.decisions;

import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;

/// How soon a partition needs its next step, from the least urgent to the most.
public enum Urgency {
    /// No client is known to wait.
    NONE(0),
    /// The step continues work that has begun.
    BEGUN(0),
    /// A client has asked for the partition's topic, and has found no leader.
    ASKED(1),
    /// Records were appended since the partition was last quiescent, or a call waits for this very
    /// partition.
    IN_USE(2);

    private final int reported;

    Urgency(int reported) {
        this.reported = reported;
    }

    /// The number for a replica's report.
    int reported() {
        return reported;
    }

    /// The urgency that a replica has reported.
    static Urgency of(int reported) {
        return switch (reported) {
            case 0 -> NONE;
            case 1 -> ASKED;
            default -> IN_USE;
        };
    }

    /// This urgency, or the highest that one of `replicas` reports.
    Urgency among(ReplicaSet replicas) {
        PartitionEntry partition = replicas.partition();
        Urgency urgency = partition.getName().equals(PartitionNames.GROUPS) ? IN_USE : this;
        for (ReplicaEntry replica : partition.getReplicasList()) {
            urgency = urgency.atLeast(of(replicas.report(replica.getNode()).getUrgency()));
        }
        return urgency;
    }

    Urgency atLeast(Urgency other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
