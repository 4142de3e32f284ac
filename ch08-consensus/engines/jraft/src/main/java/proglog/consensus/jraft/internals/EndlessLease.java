package proglog.consensus.jraft.internals;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;

/// A lease that JRaft gives a leader which loses its majority while one voter becomes two.
///
/// `NodeImpl.handleStepDownTimeout` steps down for the new configuration, and then renews the lease
/// for the old one: for ever, since the node is its only voter. A follower with a lease never
/// stands for election, and the second node cannot: it lacks the new configuration.
public final class EndlessLease {

    private EndlessLease() {}

    /// Ends the lease that `node` may have since it stepped down in `term`, by news of a higher
    /// term. JRaft ignores the news unless the node is still a follower in `term`.
    public static void end(NodeImpl node, long term) {
        if (node.getCurrentConf().size() == 2) {
            var news = RequestVoteResponse.newBuilder().setTerm(term + 1).setGranted(false);
            node.handlePreVoteResponse(node.getServerId(), term, news.build());
        }
    }
}
