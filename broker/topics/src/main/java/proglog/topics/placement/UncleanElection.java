package proglog.topics.placement;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.PartitionIds;
import proglog.topics.catalogue.Rejection;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

/// Decides `proglog log recover`: whether a partition may begin a new generation, and from which of
/// its `replicas`. Each rejection names the way out. Immutable.
public record UncleanElection(ReplicaSet replicas) {

    /// The partition after a call that has begun in `generation`. The call is idempotent.
    public PartitionEntry recovered(int generation) {
        PartitionEntry partition = replicas.partition();
        if (partition.getGeneration() > generation || hasJustRecovered()) {
            return partition;
        }
        requireNoMajority();
        String seed = seed();
        boolean isEmpty = replicas.report(seed).getNext() == 0;
        if (isEmpty) {
            requireNoHiddenRecords();
        }
        return Assignments.with(
                Catalogue.seeded(partition, seed), seed, own -> own.setMayBeEmpty(isEmpty));
    }

    private List<ReplicaEntry> all() {
        return replicas.partition().getReplicasList();
    }

    // A client may repeat its call, for example after a timeout.
    private boolean hasJustRecovered() {
        ReplicaEntry first = all().getFirst();
        return replicas.partition().getGeneration() > 0
                && all().size() == 1
                && first.getPhase() != Phase.PHASE_FENCED
                && isUp(first)
                && problem(first).isEmpty();
    }

    private void requireNoMajority() {
        if (replicas.hasLeader()) {
            throw rejection(
                    "it still has a leader; if its other replicas have just failed, try again in a"
                            + " few seconds");
        } else if (!replicas.opening().isEmpty()) {
            throw rejection(
                    "its replica on %s is being opened; try again in a few seconds"
                            .formatted(replicas.opening().getFirst()));
        } else if (!replicas.needsRecovery()) {
            throw rejection("a majority of its replicas is up, and elects a leader" + wayOut());
        }
    }

    // Raft may have removed a replica that the catalogue has taken back, so a majority of the
    // catalogue's voters may never elect a leader. Only one node stops at a time, because the
    // recovery itself needs a majority of the nodes.
    private String wayOut() {
        List<String> open =
                all().stream()
                        .filter(one -> Assignments.votes(one) && isOpen(one))
                        .map(ReplicaEntry::getNode)
                        .toList();
        return open.size() < 2
                ? ""
                : "; if that takes more than a minute, stop %s, whose replica is the shortest, try again, and then start that node"
                        .formatted(replicas.longestFirst(open).getLast());
    }

    // The replica with the most records. An open voter goes first among equals.
    private String seed() {
        return all().stream()
                .filter(one -> isOpen(one) || isBlank(one))
                .max(
                        Comparator.<ReplicaEntry>comparingLong(
                                        one -> replicas.report(one.getNode()).getNext())
                                .thenComparing(this::isOpen)
                                .thenComparing(Assignments::votes))
                .map(ReplicaEntry::getNode)
                .orElseThrow(() -> {
                    requireNoHiddenRecords();
                    return rejection(
                            "none of its replicas is up; start one of %s. If those nodes are lost"
                                            .formatted(Assignments.nodes(replicas.partition()))
                                    + " permanently, delete the topic, or move a replica to another"
                                    + " node with proglog log move and try again");
                });
    }

    private void requireNoHiddenRecords() {
        Optional<ReplicaEntry> broken =
                all().stream()
                        .filter(one -> !isOpen(one) && !isBlank(one) && !problem(one).isEmpty())
                        .filter(one -> one.getPhase() != Phase.PHASE_FENCED)
                        .findFirst();
        if (broken.isPresent()) {
            throw rejection(
                    ("its replica on %s may have records, but does not work: %s. Fix that, or"
                         + " accept an empty partition: stop the node, move its directory %s away,"
                         + " start the node, and try again")
                            .formatted(
                                    broken.get().getNode(),
                                    problem(broken.get()),
                                    PartitionIds.directory(replicas.partition().getId())));
        }
    }

    // A fenced replica has replaced its files before it has claimed a ticket.
    private boolean isBlank(ReplicaEntry replica) {
        return isUp(replica)
                && ((replica.getPhase() == Phase.PHASE_FENCED && replica.getTicket() != 0)
                        || replicas.hasNoFiles(replica.getNode()));
    }

    private boolean isUp(ReplicaEntry replica) {
        return replicas.reports().apply(replica.getNode()).isPresent();
    }

    private boolean isOpen(ReplicaEntry replica) {
        return replicas.report(replica.getNode()).getIsOpen();
    }

    private String problem(ReplicaEntry replica) {
        return replicas.report(replica.getNode()).getProblem();
    }

    private RuntimeException rejection(String reason) {
        return Rejection.failedPrecondition(
                "'%s' cannot be recovered, because %s"
                        .formatted(replicas.partition().getName(), reason));
    }
}
