package proglog.consensus.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Bytes;
import proglog.consensus.StateMachine;

/// Applies committed entries to a [StateMachine], and passes on JRaft's events. One thread of JRaft
/// calls it, and holds a lock meanwhile that [LinkedSnapshots] takes too.
final class JRaftStateMachine<R> extends StateMachineAdapter {

    private static final Logger logger = LoggerFactory.getLogger(JRaftStateMachine.class);

    private static final int ENTRY_BYTES = 64; // roughly what the log adds to a command

    private final String prefix; // of lines in the log, if the node has several groups
    private final PeerId self;
    private final StateMachine<R> machine;
    private final NodeDirectory nodeDirectory;
    private final LeadershipTracker leadership;
    private final StateSnapshots<R> snapshots;
    private final Events events;
    private final Lock applying = new ReentrantLock();
    private long ownTerm; // the latest in which this node was elected

    /// The other events of a node.
    interface Events {

        /// This node is the leader, and has applied everything that earlier leaders acknowledged.
        void leads(long term);

        /// The entry at `index` is committed with `term`; the state machine learns of it next.
        void applies(long index, long term);

        /// This node has applied more entries.
        void applied();

        /// This node has stepped down. Another leader may or may not commit the commands queued
        /// here.
        void stoppedLeading();

        /// This node has stepped down in `term`, because no majority responded.
        void lostMajority(long term);

        /// The node has failed.
        void failed(RaftException failure);
    }

    JRaftStateMachine(
            String prefix,
            PeerId self,
            StateMachine<R> machine,
            NodeDirectory nodeDirectory,
            LeadershipTracker leadership,
            StateSnapshots<R> snapshots,
            Events events) {
        this.prefix = prefix;
        this.self = self;
        this.machine = machine;
        this.nodeDirectory = nodeDirectory;
        this.leadership = leadership;
        this.snapshots = snapshots;
        this.events = events;
    }

    Lock applying() {
        return applying;
    }

    @Override
    public void onApply(Iterator entries) {
        applying.lock();
        try {
            applyAll(entries);
        } finally {
            applying.unlock();
        }
    }

    private void applyAll(Iterator entries) {
        long bytes = 0;
        while (entries.hasNext()) {
            Bytes command =
                    entries.done() instanceof Proposal<?> proposal
                            ? proposal.command()
                            : bytes(entries.getData());
            try {
                events.applies(entries.getIndex(), entries.getTerm());
                apply(entries.getIndex(), command, entries.done());
            } catch (RuntimeException failure) {
                logger.error("entry {} cannot be applied", entries.getIndex(), failure);
                entries.setErrorAndRollback(
                        1, new Status(RaftError.ESTATEMACHINE, "%s", failure.toString()));
                return;
            }
            bytes += command.length() + ENTRY_BYTES;
            snapshots.applied(entries);
            entries.next();
        }
        snapshots.grown(bytes);
        events.applied();
    }

    private static Bytes bytes(@Nullable ByteBuffer data) {
        if (data == null) {
            return Bytes.EMPTY;
        }
        if (data.hasArray()) {
            return Bytes.wrap(data.array(), data.arrayOffset() + data.position(), data.remaining());
        }
        byte[] copy = new byte[data.remaining()];
        data.duplicate().get(copy);
        return Bytes.wrap(copy);
    }

    private void apply(long index, Bytes command, @Nullable Closure done) {
        if (NodeDirectory.isNote(command)) {
            nodeDirectory.apply(command);
            leadership.nodesChanged();
            if (done instanceof Proposal<?> note) {
                note.complete();
            }
        } else {
            R result = machine.apply(index, command);
            if (done instanceof Proposal<?> proposal) {
                results(proposal).complete(result);
            }
        }
    }

    // Every proposal on this node expects the results of this machine.
    @SuppressWarnings("unchecked")
    private CompletableFuture<R> results(Proposal<?> proposal) {
        return (CompletableFuture<R>) proposal.result();
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        applying.lock();
        try {
            covers(writer.getCurrentMeta());
            snapshots.save(writer, done);
        } finally {
            applying.unlock();
        }
    }

    private void covers(@Nullable SnapshotMeta snapshot) {
        if (snapshot != null) {
            events.applies(snapshot.getLastIncludedIndex(), snapshot.getLastIncludedTerm());
        }
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        applying.lock();
        try {
            covers(reader.load());
            return snapshots.load(reader);
        } finally {
            applying.unlock();
            leadership.nodesChanged();
        }
    }

    // JRaft uses a new configuration before it is committed, so the voters may have changed before.
    @Override
    public void onConfigurationCommitted(Configuration voters) {
        leadership.nodesChanged();
    }

    @Override
    public void onLeaderStart(long term) {
        ownTerm = term;
        logger.info("{}this node leads in term {}", prefix, term);
        leadership.setLeader(term, self, true);
        events.leads(term);
    }

    @Override
    public void onLeaderStop(Status status) {
        logger.info("{}this node has stepped down: {}", prefix, status.getErrorMsg());
        leadership.clearLeader(ownTerm);
        // During a transfer, this node still commits the commands that were queued before.
        if (status.getRaftError() != RaftError.ETRANSFERLEADERSHIP) {
            events.stoppedLeading();
        }
        if (status.getRaftError() == RaftError.ERAFTTIMEDOUT) {
            events.lostMajority(ownTerm);
        }
    }

    @Override
    public void onStartFollowing(LeaderChangeContext change) {
        leadership.setLeader(change.getTerm(), change.getLeaderId(), false);
        events.stoppedLeading();
        logger.info(
                "{}following {} in term {}",
                prefix,
                nodeDirectory.at(change.getLeaderId()).name(),
                change.getTerm());
    }

    @Override
    public void onStopFollowing(LeaderChangeContext change) {
        logger.info(
                "{}stopped following {}: {}",
                prefix,
                nodeDirectory.at(change.getLeaderId()).name(),
                change.getStatus().getErrorMsg());
        leadership.clearLeader(change.getTerm());
    }

    @Override
    public void onError(RaftException failure) {
        logger.error("{}this node is out of service: {}", prefix, NodeFailure.describe(failure));
        leadership.clearLeader(ownTerm);
        events.failed(failure);
    }
}
