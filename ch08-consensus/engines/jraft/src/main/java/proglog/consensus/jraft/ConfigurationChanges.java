package proglog.consensus.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.Leadership;
import proglog.consensus.jraft.internals.LockedNode;
import proglog.consensus.jraft.log.EntryCodec;
import proglog.consensus.jraft.log.RaftEntry;
import proglog.consensus.jraft.rpc.JRaftOptions;

/// Changes the voters, and transfers leadership; only on the leader. Thread-safe.
final class ConfigurationChanges {

    private static final int ATTEMPTS = 5;
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(
                    200, TimeUnit.MILLISECONDS, Thread::startVirtualThread);
    private static final long CATCH_UP_TIMEOUT_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final long TRANSFER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final JRaftNode raft;
    private final LockedNode node;
    private final NodeDirectory nodeDirectory;
    private final LeadershipTracker leadership;
    private final JRaftErrors errors;

    ConfigurationChanges(JRaftNode raft) {
        this.raft = raft;
        this.node = raft.node();
        this.nodeDirectory = raft.nodeDirectory();
        this.leadership = raft.leadership();
        this.errors = raft.errors();
    }

    List<ClusterNode> nodes() {
        return node.voters().getPeers().stream()
                .map(nodeDirectory::at)
                .sorted(Comparator.comparing(ClusterNode::name))
                .toList();
    }

    /// Whether `voter` has a vote in the latest configuration, and that is committed.
    ///
    /// @param committed the commit index
    boolean hasVote(ClusterNode voter, long committed) {
        PeerId peer = JRaftOptions.peer(voter);
        List<RaftEntry> noted = raft.log().configurations();
        if (noted.isEmpty()) { // the configuration is in a snapshot
            return node.voters().contains(peer);
        }
        ConfigurationEntry last = EntryCodec.configuration(noted.getLast());
        return last.isStable()
                && last.getConf().contains(peer)
                && last.getId().getIndex() <= committed;
    }

    private Optional<PeerId> peer(String name) {
        return node.voters().getPeers().stream()
                .filter(peer -> nodeDirectory.at(peer).name().equals(name))
                .findFirst();
    }

    CompletableFuture<Void> add(ClusterNode added) {
        PeerId peer = JRaftOptions.peer(added);
        if (!leadership.current().isSelf()) {
            return CompletableFuture.failedFuture(errors.notLeader());
        }
        CompletableFuture<Void> noted =
                nodeDirectory.isNoted(added)
                        ? CompletableFuture.completedFuture(null)
                        : raft.note(List.of(added));
        return noted.thenComposeAsync(
                        _ -> addReached(added, peer, ATTEMPTS), Thread::startVirtualThread)
                .thenComposeAsync(_ -> removeFormer(added), Thread::startVirtualThread);
    }

    // JRaft fails at once if there is no connection yet, or if a busy node responds late once.
    private CompletableFuture<Void> addReached(ClusterNode added, PeerId peer, int attempts) {
        if (!raft.connections().await(peer)) {
            return refused(
                    "%s at %s cannot be reached".formatted(added.name(), added.raftAddress()));
        }
        CompletableFuture<Void> changed =
                change(
                        "give %s a vote".formatted(added.name()),
                        voters -> {
                            if (!voters.contains(peer)) { // JRaft would count it twice
                                voters.addPeer(peer);
                            }
                        });
        CatchUpWatch watch = CatchUpWatch.start(raft, peer, changed);
        return attempts == 1
                ? changed
                : changed.exceptionallyComposeAsync(
                        failure ->
                                leadership.current().isSelf()
                                                && !watch.hasGivenUp()
                                                && failure instanceof LogUnavailableException
                                        ? addReached(added, peer, attempts - 1)
                                        : CompletableFuture.failedFuture(failure),
                        LATER);
    }

    // A change of its own, so that any majority before it and any majority after it share a node
    // (section 4.1 of Raft's dissertation).
    private CompletableFuture<Void> removeFormer(ClusterNode added) {
        return change(
                "remove the former address of %s".formatted(added.name()),
                voters ->
                        voters.getPeers()
                                .removeIf(peer -> {
                                    ClusterNode other = nodeDirectory.at(peer);
                                    return other.name().equals(added.name())
                                            && !other.equals(added);
                                }));
    }

    CompletableFuture<Void> remove(String name) {
        if (!leadership.current().isSelf()) {
            return CompletableFuture.failedFuture(errors.notLeader());
        }
        // Removing a non-voter changes nothing. It is submitted all the same: JRaft rejects it
        // while another change is pending.
        if (peer(name).isPresent() && node.voters().size() == 1) {
            return refused(name + " is the only voter");
        }
        return change(
                "remove the voter %s".formatted(name),
                voters -> peer(name).ifPresent(voters::removePeer));
    }

    private static CompletableFuture<Void> refused(String reason) {
        return CompletableFuture.failedFuture(new LogUnavailableException(reason));
    }

    // The voters are read and changed under one lock, so that no other change is undone.
    private CompletableFuture<Void> change(String what, Consumer<Configuration> edit) {
        CompletableFuture<Void> result = pending(what, CATCH_UP_TIMEOUT_NANOS);
        begin(
                result,
                what,
                () -> {
                    Configuration voters = new Configuration(node.getCurrentConf());
                    edit.accept(voters);
                    if (voters.isEmpty()) {
                        return new Status(RaftError.EINVAL, "no voter would be left");
                    }
                    node.changePeers(voters, status -> end(result, what, status));
                    return Status.OK();
                });
        return result;
    }

    private void begin(CompletableFuture<Void> result, String what, Supplier<Status> step) {
        Status begun =
                node.change(step)
                        .orElseGet(() -> new Status(RaftError.EBUSY, "Raft does not respond"));
        if (!begun.isOk()) {
            end(result, what, begun);
        }
    }

    private CompletableFuture<Void> pending(String what, long timeoutNanos) {
        return raft.pending()
                .future(
                        timeoutNanos,
                        () -> new OutcomeUnknownException("it took too long to " + what));
    }

    private void end(CompletableFuture<Void> result, String what, Status status) {
        if (status.isOk()) {
            result.complete(null);
        } else {
            result.completeExceptionally(errors.ofChange(what, status));
        }
    }

    CompletableFuture<Void> transfer(String name) {
        Leadership before = leadership.current();
        if (!before.isSelf()) {
            return CompletableFuture.failedFuture(errors.notLeader());
        }
        Optional<PeerId> successor = peer(name);
        if (successor.isEmpty()) {
            return refused(name + " is not a voter, so it cannot become the leader");
        }
        if (successor.get().equals(node.getServerId())) {
            return CompletableFuture.completedFuture(null);
        }
        String what = "transfer leadership to " + name;
        CompletableFuture<Void> result = pending(what, TRANSFER_TIMEOUT_NANOS);
        AtomicBoolean hasStopped = new AtomicBoolean(); // whether this node stopped leading
        Consensus.Registration registration =
                leadership.listen(now -> {
                    if (now.term() > before.term() && now.leader().isPresent()) {
                        result.complete(null);
                    } else if (!now.isSelf()) {
                        hasStopped.set(true);
                    } else if (hasStopped.get()) {
                        result.completeExceptionally(
                                new LogUnavailableException(name + " did not take over"));
                    }
                });
        var _ = result.whenComplete((_, _) -> registration.close());
        begin(result, what, () -> node.transferLeadershipTo(successor.get()));
        return result;
    }
}
