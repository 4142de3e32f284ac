package proglog.consensus.jraft;

import com.alipay.sofa.jraft.error.RaftException;
import java.util.List;
import proglog.consensus.ClusterNode;
import proglog.consensus.jraft.internals.EndlessLease;
import proglog.consensus.jraft.rpc.CommitIndexNotifier;

/// What a node does when its [JRaftStateMachine] reports an event. Thread-safe.
record NodeEvents(JRaftNode raft, CommitIndexNotifier commitNotifier, NodeFailure failure)
        implements JRaftStateMachine.Events {

    @Override
    public void leads(long term) {
        List<ClusterNode> missing =
                raft.nodeDirectory().missing(raft.node().getCurrentConf().getPeers());
        if (!missing.isEmpty() && !raft.nodeDirectory().areFoundersProposed(term)) {
            var _ = raft.note(missing); // if it fails, the next leader tries again
        }
    }

    @Override
    public void applies(long index, long term) {
        raft.log().committed().applies(index, term);
        raft.log().readActivity().applied(System.nanoTime());
    }

    @Override
    public void applied() {
        raft.quiescence().use();
        if (raft.leadership().current().isSelf()) {
            commitNotifier.committed();
        }
    }

    @Override
    public void stoppedLeading() {
        raft.pending().leadershipLost();
    }

    @Override
    public void lostMajority(long term) {
        // Ending the lease needs the node's lock, whose holder may wait for the apply thread.
        Thread.ofVirtual().name("raft-end-lease").start(() -> EndlessLease.end(raft.node(), term));
    }

    @Override
    public void failed(RaftException failed) {
        failure.fail(raft.log().failure().getNow(failed));
        raft.pending().leadershipLost();
    }
}
