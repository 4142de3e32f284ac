package proglog.consensus.course;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.consensus.Leadership;
import proglog.consensus.engine.CurrentLeadership;
import proglog.consensus.engine.PendingRequests;
import proglog.raft.Output;
import proglog.raft.RaftCore;

/// What Raft's thread does for the callers of this node: their commands, reads and changes, and
/// what they see of the node. Thread-safe; Raft's thread calls what it implements.
final class CallerDuties<R> implements RaftThread.Duties {

    private static final Logger logger = LoggerFactory.getLogger(CallerDuties.class);

    private final NodeStorage storage;
    private final AddressBook addresses;
    private final Applier<R> applier;
    private final PendingCommands<R> commands;
    private final PendingRequests pending;
    private final PendingReads reads;
    private final ClusterChanges changes;
    private final Snapshots snapshots;
    private final CurrentLeadership leadership = new CurrentLeadership();
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private volatile NodeView view; // written by Raft's thread

    /// @param raft not running yet
    CallerDuties(
            RaftCore raft,
            NodeStorage storage,
            AddressBook addresses,
            Applier<R> applier,
            PendingCommands<R> commands,
            PendingRequests pending,
            PendingReads reads,
            ClusterChanges changes,
            Snapshots snapshots) {
        this.storage = storage;
        this.addresses = addresses;
        this.applier = applier;
        this.commands = commands;
        this.pending = pending;
        this.reads = reads;
        this.changes = changes;
        this.snapshots = snapshots;
        this.view = NodeView.of(raft, storage, addresses, applier.applied());
    }

    @Override
    public void begin(RaftCore raft, long nowMillis) {
        changes.noteOwnAddresses(raft);
        commands.propose(raft);
        reads.ask(raft, nowMillis);
    }

    @Override
    public void learn(Output output) {
        output.snapshot().ifPresent(one -> addresses.learn(SnapshotData.note(one.data())));
        addresses.learn(output.entries());
        snapshots.appended(output.entries());
        output.reads().forEach(reads::answered);
    }

    @Override
    public void end(RaftCore raft) {
        NodeView before = view;
        view = NodeView.of(raft, storage, addresses, applier.applied());
        if (before.leads() && !(view.leads() && view.term() == before.term())) {
            commands.leadershipLost();
            pending.leadershipLost();
        }
        boolean hasBegun = applier.begunTerm() == raft.currentTerm();
        tell(
                new Leadership(
                        raft.currentTerm(),
                        addresses.find(raft.leaderId()),
                        view.leads() && hasBegun));
        if (!view.voters().equals(before.voters())) {
            leadership.nodesChanged();
        }
        // A caller whose call has ended sees what has changed.
        reads.end(applier);
        changes.proceed(raft);
        if (raft.takesSnapshots()) {
            snapshots.proceed();
        }
    }

    private void tell(Leadership now) {
        if (!now.leader().equals(leadership.now().leader())) {
            logger.info(
                    "{} in term {}",
                    now.leader().map(one -> one.name() + " leads").orElse("no leader is known"),
                    now.term());
        }
        leadership.changeTo(now);
    }

    @Override
    public void fail(Throwable cause) {
        logger.error("this node is out of service until it is restarted", cause);
        view = view.failed();
        failure.complete(cause.getMessage() == null ? cause.toString() : cause.getMessage());
    }

    @Override
    public void stopped() {
        leadership.changeTo(new Leadership(leadership.now().term(), Optional.empty(), false));
        pending.close();
    }

    PendingRequests pending() {
        return pending;
    }

    PendingCommands<R> commands() {
        return commands;
    }

    PendingReads reads() {
        return reads;
    }

    ClusterChanges changes() {
        return changes;
    }

    Snapshots snapshots() {
        return snapshots;
    }

    CurrentLeadership leadership() {
        return leadership;
    }

    NodeView view() {
        return view;
    }

    /// Completes with the reason when this node takes part no more.
    CompletableFuture<String> failure() {
        return failure;
    }
}
