package proglog.topics.cluster;

import java.util.List;
import java.util.function.UnaryOperator;
import proglog.topics.catalogue.Assignments;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Claim;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;

/// A `change` of the catalogue's entry for the partition `name`. It does nothing if that partition
/// was deleted or has a new generation, and so no longer has the Raft group `group`. Immutable.
public record PartitionEdit(String name, String group, UnaryOperator<PartitionEntry> change) {

    /// The claim of `ticket` for the `replica` of `partition`.
    public static Claim claim(PartitionEntry partition, ReplicaEntry replica, long ticket) {
        return Claim.newBuilder()
                .setPartition(partition.getName())
                .setGroup(Assignments.group(partition))
                .setNode(replica.getNode())
                .setFormerTicket(replica.getTicket())
                .setTicket(ticket)
                .build();
    }

    /// Stores the ticket of `claim`. A replica that has had another ticket may have voted with
    /// files that are gone, so it is fenced. A claim that another one has overtaken does nothing.
    static PartitionEdit of(Claim claim) {
        return new PartitionEdit(
                claim.getPartition(),
                claim.getGroup(),
                now -> Assignments.with(now, claim.getNode(), replica -> store(claim, replica)));
    }

    private static void store(Claim claim, ReplicaEntry.Builder replica) {
        if (replica.getTicket() == claim.getFormerTicket()) {
            if (replica.getTicket() != 0 && replica.getTicket() != claim.getTicket()) {
                replica.setPhase(ReplicaEntry.Phase.PHASE_FENCED);
            }
            replica.setTicket(claim.getTicket());
        }
    }

    /// The catalogue after all `edits`.
    static CatalogueState after(CatalogueState all, List<PartitionEdit> edits) {
        CatalogueState.Builder after = all.toBuilder();
        for (PartitionEdit edit : edits) {
            PartitionEntry now =
                    after.getPartitionsOrDefault(edit.name, PartitionEntry.getDefaultInstance());
            if (Assignments.group(now).equals(edit.group)) {
                after.putPartitions(edit.name, edit.change.apply(now));
            }
        }
        return after.build();
    }
}
