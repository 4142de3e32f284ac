package proglog.consensus.jraft;

import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;

/// Begins an election before the time-out, by the request with which a leader hands over.
final class EarlyElection implements RpcContext {

    private EarlyElection() {}

    static void begin(JRaftNode raft) {
        LockedNode node = raft.node();
        if (raft.isOver() || raft.obstacle().isPresent() || !node.voters().contains(raft.self())) {
            return;
        }
        // Only a follower heeds the request. News of a higher term makes a candidate one.
        var _ =
                node.change(() ->
                        node.getNodeState() == State.STATE_CANDIDATE && ask(raft, raft.term() + 1));
        var _ = ask(raft, raft.term()); // without the lock: JRaft releases it to wait for the disk
    }

    private static boolean ask(JRaftNode raft, long term) {
        String self = raft.self().toString();
        TimeoutNowRequest request =
                TimeoutNowRequest.newBuilder()
                        .setGroupId(raft.node().getGroupId())
                        .setServerId(self)
                        .setPeerId(self)
                        .setTerm(term)
                        .build();
        return raft.node()
                        .handleTimeoutNowRequest(
                                request, new RpcRequestClosure(new EarlyElection()))
                == null;
    }

    @Override
    public void sendResponse(Object answer) {}

    @Override
    public Connection getConnection() {
        throw new UnsupportedOperationException("the request came from this node");
    }

    @Override
    public String getRemoteAddress() {
        return "this node";
    }
}
