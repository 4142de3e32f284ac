package proglog.consensus.jraft;

import com.alipay.sofa.jraft.entity.PeerId;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import proglog.consensus.ConsensusStats;
import proglog.consensus.ConsensusStats.Role;
import proglog.consensus.jraft.internals.LockedNode;

/// Collects the figures of a JRaft node. Thread-safe.
final class JRaftStats {

    private final JRaftNode raft;
    private final LockedNode node;
    private final StateSnapshots<?> snapshots;
    private final AtomicLong committed = new AtomicLong(); // a failed node no longer responds
    private final AtomicLong applied = new AtomicLong();

    JRaftStats(JRaftNode raft, StateSnapshots<?> snapshots) {
        this.raft = raft;
        this.node = raft.node();
        this.snapshots = snapshots;
    }

    /// The figures, without a long wait for JRaft's locks: some may be old.
    ConsensusStats current() {
        boolean isFresh = node.tryRead(this::askIndexes);
        return figures(applied.get(), isFresh && !raft.isStuck());
    }

    /// The figures of now, for however long JRaft's locks take. The applied index moves with each
    /// entry: JRaft's own stalls until all that was committed at once is applied, which after a
    /// start may be the whole log.
    ConsensusStats read() {
        askIndexes();
        return figures(Math.max(applied.get(), raft.log().committed().appliedIndex()), true);
    }

    private void askIndexes() {
        ask(committed, node::getLastCommittedIndex);
        ask(applied, node::getLastAppliedLogIndex);
    }

    private ConsensusStats figures(long appliedIndex, boolean withLag) {
        Role role = role();
        return new ConsensusStats(
                role,
                Math.max(raft.term(), raft.leadership().current().term()),
                committed.get(),
                appliedIndex,
                raft.log().firstIndex(),
                raft.log().nextIndex() - 1,
                snapshots.index(),
                role == Role.LEADER && withLag ? lag() : Map.of());
    }

    private Role role() {
        if (raft.hasFailed()) {
            return Role.FAILED;
        }
        return switch (node.getNodeState()) {
            case STATE_LEADER, STATE_TRANSFERRING -> Role.LEADER;
            case STATE_CANDIDATE -> Role.CANDIDATE;
            case STATE_ERROR -> Role.FAILED;
            default -> Role.FOLLOWER;
        };
    }

    private static void ask(AtomicLong known, LongSupplier question) {
        try {
            known.set(question.getAsLong());
        } catch (IllegalStateException _) {
            // the node is stopped, or has failed
        }
    }

    private Map<String, Long> lag() {
        Map<String, Long> lag = new HashMap<>();
        long next = raft.log().nextIndex();
        for (PeerId peer : node.voters().getPeers()) {
            if (!peer.equals(node.getServerId())) {
                long held = raft.calls().map(calls -> calls.nextIndex(peer)).orElse(0L);
                // JRaft returns 0 while the node has not responded yet.
                long behind = held == 0 ? next - 1 : next - held;
                lag.put(raft.nodeDirectory().at(peer).name(), Math.max(0, behind));
            }
        }
        return lag;
    }
}
