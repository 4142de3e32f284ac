package proglog.topics.cluster;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import proglog.Bytes;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.Leadership;
import proglog.consensus.PeerNetwork;
import proglog.grpc.Failures;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Change;
import proglog.topics.v1.Claim;
import proglog.topics.v1.Claims;
import proglog.topics.v1.NodesGrpc;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReadCatalogueRequest;

/// Reads and changes the [Catalogue] from any node. Thread-safe.
///
/// @param cluster the consensus of the default log
/// @param network the group on which nodes serve `named.v1.Nodes`
/// @param gate admits each change on its sender, and again on the leader
/// @param edits merges the edits of single partitions, which would else take a Raft entry each
/// @param claims merges the claims that this node sends to the leader
public record CatalogueEditor(
        Catalogue catalogue,
        Consensus<?> cluster,
        PeerNetwork network,
        FormatGate gate,
        Combiner<PartitionEdit> edits,
        Combiner<Claim> claims) {

    public static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final Duration CALL = Duration.ofSeconds(2);
    private static final Duration LINGER = Duration.ofMillis(100);
    private static final Duration PAUSE = Duration.ofMillis(50);

    public CatalogueEditor(
            Catalogue catalogue, Consensus<?> cluster, PeerNetwork network, NodeStatuses reports) {
        this(
                catalogue,
                cluster,
                network,
                new FormatGate(catalogue, reports),
                new Combiner<>(),
                new Combiner<>());
    }

    /// The catalogue with every change that was committed before this call.
    public CatalogueState current(Deadline deadline) {
        Leadership now = cluster.leadership();
        // A follower with a full disk may never apply what its leader has committed.
        boolean isFromLeader =
                !now.isSelf()
                        && cluster.obstacle().isPresent()
                        && now.leader().filter(leader -> read(leader, true, deadline)).isPresent();
        return isFromLeader ? catalogue.state() : afterBarrier(deadline);
    }

    /// Adopts the catalogue of a node that reports a later change of topics or of the registry. So
    /// a node learns of a deletion, a lower retention or a revoked rule even if its disk is full,
    /// or if it cannot reach the leader.
    public void catchUp(NodeStatuses reports) {
        for (ClusterNode node : reports.nodes()) {
            if (reports.of(node.name()).filter(catalogue::isBehind).isPresent()) {
                var _ = read(node, false, Deadline.never());
            }
        }
    }

    // Returns whether the node has responded.
    private boolean read(ClusterNode node, boolean isCurrent, Deadline deadline) {
        try {
            catalogue.learn(
                    calls(node, deadline)
                            .readCatalogue(
                                    ReadCatalogueRequest.newBuilder()
                                            .setIsCurrent(isCurrent)
                                            .build()));
            return true;
        } catch (StatusRuntimeException _) {
            return false;
        }
    }

    private NodesGrpc.NodesBlockingStub calls(ClusterNode node, Deadline deadline) {
        return NodesGrpc.newBlockingStub(network.channel(node.raftAddress()))
                .withDeadlineAfter(deadline.atMost(CALL).remainingNanos(), TimeUnit.NANOSECONDS);
    }

    /// Like [#current], but reads this node's own replica of the default log.
    public CatalogueState afterBarrier(Deadline deadline) {
        try {
            deadline.atMost(PATIENCE).await(cluster.barrier());
            return catalogue.state();
        } catch (OutcomeUnknownException _) {
            throw new LogUnavailableException(
                    "the catalogue is unavailable without a majority of the nodes");
        }
    }

    /// Edits the partition `name` until `wanted` makes no more changes, and returns the result.
    ///
    /// @param wanted what the partition should be in a catalogue; empty if there is none. It may
    ///   throw
    public Optional<PartitionEntry> edit(
            String name,
            Function<CatalogueState, Optional<PartitionEntry>> wanted,
            Deadline ofCaller) {
        UnaryOperator<CatalogueState> whole =
                all ->
                        wanted.apply(all)
                                .map(partition ->
                                        all.toBuilder().putPartitions(name, partition).build())
                                .orElse(all);
        return Optional.ofNullable(edit(name, whole, false, ofCaller).getPartitionsMap().get(name));
    }

    /// Edits any partitions of `topic`. No other such change comes between the catalogue that
    /// `wanted` sees and the one that it returns.
    public CatalogueState editTopic(
            String topic, UnaryOperator<CatalogueState> wanted, Deadline ofCaller) {
        return edit(topic, wanted, true, ofCaller);
    }

    private CatalogueState edit(
            String name,
            UnaryOperator<CatalogueState> wanted,
            boolean isOfTopic,
            Deadline ofCaller) {
        return converge(
                "'%s'".formatted(name),
                all ->
                        Optional.of(change(all, wanted.apply(all), isOfTopic))
                                .filter(Catalogue::isAboutPartitions),
                ofCaller);
    }

    /// Proposes what `missing` finds missing in the current catalogue, until that is nothing. Each
    /// proposal needs the thread's [Mandate], which the change itself may end.
    CatalogueState converge(
            String what, Function<CatalogueState, Optional<Change>> missing, Deadline ofCaller) {
        Deadline deadline = ofCaller.atMost(PATIENCE);
        boolean mayHaveChanged = false;
        boolean hasApplied = false; // this node has just applied its own proposal
        while (true) {
            try {
                CatalogueState all = hasApplied ? catalogue.state() : current(deadline);
                hasApplied = false;
                if (!mayHaveChanged) {
                    Mandate.check();
                }
                Optional<Change> change = missing.apply(all);
                if (change.isEmpty()) {
                    return all;
                }
                Change raised = raised(change.get(), all);
                gate.admit(raised); // the leader's gate may know less than this node's
                Change authorized = authorized(raised, all);
                mayHaveChanged = true;
                hasApplied = send(authorized, deadline);
            } catch (CommitLogException failure) {
                if (!deadline.pause(PAUSE)) {
                    throw mayHaveChanged
                            ? new OutcomeUnknownException(
                                    "the change of %s was not confirmed".formatted(what))
                            : failure;
                }
            }
        }
    }

    // A new cluster stores nothing at its start, so its first change brings the format.
    private static Change raised(Change change, CatalogueState all) {
        return Math.max(all.getFormat(), change.getFormat()) < ClusterFormat.OLDEST
                ? change.toBuilder().setFormat(ClusterFormat.OLDEST).build()
                : change;
    }

    // The rules that the check sees are no older than those of `all`.
    private static Change authorized(Change change, CatalogueState all) {
        Mandate.check();
        return Mandate.isPresent()
                ? change.toBuilder().setAuthorizedAt(all.getRegistry().getRevision()).build()
                : change;
    }

    /// Applies `change` to `partition`, unless the partition was deleted or has a new generation.
    public void edit(PartitionEntry partition, UnaryOperator<PartitionEntry> change) {
        commit(
                List.of(
                        new PartitionEdit(
                                partition.getName(), Assignments.group(partition), change)));
    }

    private void commit(List<PartitionEdit> own) {
        edits.commit(
                own,
                all -> {
                    var _ =
                            edit(
                                    all.getFirst().name(),
                                    now -> PartitionEdit.after(now, all),
                                    false,
                                    Deadline.never());
                });
    }

    /// Stores a ticket of this node, and waits until this node's catalogue has the result.
    ///
    /// The leader makes the change. All founders of a partition claim at the same time, and of
    /// their own changes only one would take effect in each round.
    ///
    /// @param areMany whether more claims are about to follow, for which it waits a moment
    /// @param sync runs once before the claims that are sent together, and is the same for all
    public void claim(Claim own, boolean areMany, Runnable sync) {
        claims.commit(
                List.of(own),
                areMany ? LINGER : Duration.ZERO,
                all -> {
                    sync.run();
                    Leadership now = cluster.leadership();
                    now.leader()
                            .filter(_ -> !now.isSelf())
                            .ifPresentOrElse(leader -> claimAt(leader, all), () -> store(all));
                });
    }

    private void claimAt(ClusterNode leader, List<Claim> all) {
        try {
            var _ =
                    NodesGrpc.newBlockingStub(network.channel(leader.raftAddress()))
                            .withDeadlineAfter(PATIENCE)
                            .storeClaims(Claims.newBuilder().addAllClaims(all).build());
            var _ = current(Deadline.never());
        } catch (StatusRuntimeException _) {
            // The leader is gone or slow. A repeated claim does nothing.
            store(all);
        }
    }

    /// Stores the tickets of any nodes.
    public void store(List<Claim> all) {
        commit(all.stream().map(PartitionEdit::of).toList());
    }

    private static Change change(CatalogueState before, CatalogueState after, boolean isOfTopic) {
        Change.Builder change = Change.newBuilder();
        boolean addsReplica = false;
        for (PartitionEntry partition : after.getPartitionsMap().values()) {
            PartitionEntry was =
                    before.getPartitionsOrDefault(
                            partition.getName(), PartitionEntry.getDefaultInstance());
            if (!partition.equals(was)) {
                change.addPut(partition);
                addsReplica |= partition.getReplicasCount() > was.getReplicasCount();
            }
        }
        before.getPartitionsMap().values().stream()
                .filter(partition -> !after.containsPartitions(partition.getName()))
                .forEach(change::addDelete);
        return (addsReplica || isOfTopic ? change.setPlacement(before.getPlacement()) : change)
                .build();
    }

    // Returns whether this node leads.
    private boolean send(Change change, Deadline deadline) {
        Leadership now = cluster.leadership();
        if (now.isSelf()) {
            propose(change, deadline);
            return true;
        }
        ClusterNode leader =
                now.leader().orElseThrow(() -> new LogUnavailableException("no node leads"));
        try {
            var _ = calls(leader, deadline).propose(change);
            return false;
        } catch (StatusRuntimeException failure) {
            // The leader's gate may know more than this node's.
            boolean isRejected = failure.getStatus().getCode() == Status.Code.FAILED_PRECONDITION;
            throw isRejected ? failure : Failures.of(failure);
        }
    }

    /// Replicates `change`, if this node leads and the gate admits it. Does nothing if users or
    /// rules have changed since its authorization; its sender then finds it missing, and checks
    /// again.
    public void propose(Change change, Deadline deadline) {
        gate.admit(change); // it may wait, and the rules may change meanwhile
        if (change.hasAuthorizedAt()
                && change.getAuthorizedAt() < catalogue.state().getRegistry().getRevision()) {
            return;
        }
        Bytes command = Catalogue.command(change.toBuilder().clearAuthorizedAt().build());
        var _ = deadline.await(cluster.propose(cluster.leadership().term(), command));
    }
}
