package proglog.consensus.jraft;

import com.alipay.sofa.jraft.entity.PeerId;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.Leadership;
import proglog.consensus.engine.CurrentLeadership;

/// The current leader and term by JRaft's names, told by ours. Thread-safe; the thread that applies
/// entries updates it.
final class LeadershipTracker {

    private final NodeDirectory nodeDirectory;
    private final CurrentLeadership told = new CurrentLeadership();
    private volatile Optional<PeerId> leader = Optional.empty(); // written under this
    private boolean hasEnded; // guarded by this

    LeadershipTracker(NodeDirectory nodeDirectory) {
        this.nodeDirectory = nodeDirectory;
    }

    Leadership current() {
        return told.now();
    }

    /// `peer` leads in `term`; `isSelf` if it is this node.
    void setLeader(long term, PeerId peer, boolean isSelf) {
        update(term, Optional.of(peer.copy()), isSelf);
    }

    /// No leader is known any more.
    void clearLeader(long term) {
        update(term, Optional.empty(), false);
    }

    /// The voters may have changed, or their names and addresses.
    void nodesChanged() {
        update(current().term(), leader, current().isSelf());
        told.nodesChanged();
    }

    /// The node has failed, and knows of no leader from now on. Any thread may call it.
    synchronized void end() {
        clearLeader(current().term());
        hasEnded = true;
    }

    private synchronized void update(long term, Optional<PeerId> peer, boolean isSelf) {
        if (hasEnded) {
            return;
        }
        leader = peer;
        told.changeTo(
                new Leadership(
                        Math.max(term, current().term()), peer.map(nodeDirectory::at), isSelf));
    }

    Consensus.Registration listen(Consumer<Leadership> listener) {
        return told.listen(listener);
    }

    Consensus.Registration watchNodes(Runnable watcher) {
        return told.watchNodes(watcher);
    }

    ClusterNode await(Duration timeout) {
        return told.await(timeout);
    }
}
