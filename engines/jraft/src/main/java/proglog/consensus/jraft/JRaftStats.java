package proglog.consensus.jraft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import proglog.consensus.ConsensusStats;
import proglog.consensus.ConsensusStats.Role;

/// Collects the figures of a JRaft node. For many threads.
final class JRaftStats {

    private final JRaftNode raft;
    private final NodeImpl node;
    private final StateSnapshots<?> snapshots;
    private final AtomicLong committed = new AtomicLong(); // a failed node does not answer any more
    private final AtomicLong applied = new AtomicLong();

    JRaftStats(JRaftNode raft, StateSnapshots<?> snapshots) {
        this.raft = raft;
        this.node = raft.node();
        this.snapshots = snapshots;
    }

    ConsensusStats current() {
        Role role = role();
        return new ConsensusStats(
                role,
                Math.max(raft.term(), raft.leadership().current().term()),
                ask(committed, node::getLastCommittedIndex),
                ask(applied, node::getLastAppliedLogIndex),
                raft.log().firstIndex(),
                raft.log().nextIndex() - 1,
                snapshots.index(),
                role == Role.LEADER ? lag() : Map.of());
    }

    private Role role() {
        return switch (node.getNodeState()) {
            case STATE_LEADER, STATE_TRANSFERRING -> Role.LEADER;
            case STATE_CANDIDATE -> Role.CANDIDATE;
            case STATE_ERROR -> Role.FAILED;
            default -> raft.hasFailed() ? Role.FAILED : Role.FOLLOWER;
        };
    }

    private static long ask(AtomicLong known, LongSupplier question) {
        try {
            known.set(question.getAsLong());
        } catch (IllegalStateException _) {
            // the node is stopped, or has failed
        }
        return known.get();
    }

    private Map<String, Long> lag() {
        Map<String, Long> lag = new HashMap<>();
        long next = raft.log().nextIndex();
        for (PeerId peer : node.getCurrentConf().getPeers()) {
            if (!peer.equals(node.getServerId())) {
                long held = raft.calls().map(calls -> calls.nextIndex(peer)).orElse(0L);
                // JRaft returns 0 while the node has not answered yet.
                long behind = held == 0 ? next - 1 : next - held;
                lag.put(raft.nodeDirectory().at(peer).name(), Math.max(0, behind));
            }
        }
        return lag;
    }
}
