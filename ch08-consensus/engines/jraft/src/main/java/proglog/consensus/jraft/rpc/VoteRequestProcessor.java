package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.google.protobuf.Message;
import java.util.concurrent.Executor;
import proglog.consensus.jraft.log.RaftLog;

/// Handles vote requests like JRaft, but also grants the pre-vote of a candidate that is no voter
/// in this node's configuration. Thread-safe.
///
/// In Raft, a server uses the latest configuration in its own log, and does not check the
/// candidate's membership: its own configuration may be old. JRaft checks it in a pre-vote. So if
/// the only voter adds a second one and restarts before that one has the new configuration, there
/// would never be a leader.
final class VoteRequestProcessor extends RequestVoteRequestProcessor {

    private final RaftLog log;

    VoteRequestProcessor(Executor executor, RaftLog log) {
        super(executor);
        this.log = log;
    }

    @Override
    public Message processRequest0(
            RaftServerService service, RequestVoteRequest request, RpcRequestClosure done) {
        Message response = super.processRequest0(service, request, done);
        return request.getPreVote()
                        && response instanceof RequestVoteResponse rejection
                        && !rejection.getGranted()
                        && !rejection.hasErrorResponse()
                        && service instanceof Node node
                        && node.getLeaderId() == null
                        && mayLead(request, rejection.getTerm())
                ? rejection.toBuilder().setGranted(true).build()
                : response;
    }

    // Section 9.6 of Raft's dissertation: this node knows no leader, and the candidate's log is at
    // least as complete as its own.
    private boolean mayLead(RequestVoteRequest candidate, long term) {
        long lastIndex = log.nextIndex() - 1;
        long lastTerm = log.term(lastIndex);
        return candidate.getTerm() >= term
                && (candidate.getLastLogTerm() > lastTerm
                        || (candidate.getLastLogTerm() == lastTerm
                                && candidate.getLastLogIndex() >= lastIndex));
    }
}
