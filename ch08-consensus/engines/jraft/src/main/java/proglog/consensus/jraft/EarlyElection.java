package proglog.consensus.jraft;

import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import java.util.Optional;
import proglog.consensus.jraft.internals.LockedNode;
import proglog.consensus.jraft.rpc.Responder;

/// Begins an election before the timeout, by the request with which a leader hands over.
final class EarlyElection {

    private EarlyElection() {}

    static void begin(JRaftNode raft, long term) {
        LockedNode node = raft.node();
        if (raft.isOver() || raft.obstacle().isPresent() || !node.voters().contains(raft.self())) {
            return;
        }
        raft.quiescence().use();
        // Only a follower heeds the request, and only in its term. News of a higher term makes a
        // candidate a follower.
        long asFollower = node.change(() -> stepDown(raft, term)).orElse(term);
        ask(raft, asFollower); // without the lock: JRaft releases it to wait for the disk
    }

    private static long stepDown(JRaftNode raft, long term) {
        if (raft.node().getNodeState() != State.STATE_CANDIDATE || raft.term() != term) {
            return term;
        }
        ask(raft, term + 1);
        return term + 1;
    }

    private static void ask(JRaftNode raft, long term) {
        String self = raft.self().toString();
        TimeoutNowRequest request =
                TimeoutNowRequest.newBuilder()
                        .setGroupId(raft.node().getGroupId())
                        .setServerId(self)
                        .setPeerId(self)
                        .setTerm(term)
                        .build();
        var _ =
                raft.node()
                        .handleTimeoutNowRequest(
                                request,
                                new RpcRequestClosure(new Responder(_ -> {}, Optional.empty())));
    }
}
