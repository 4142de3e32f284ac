package proglog.consensus.jraft;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.util.Utils;
import com.google.protobuf.Message;
import java.util.Optional;
import proglog.consensus.Leadership;
import proglog.consensus.jraft.threads.Quiescence;

/// What a request of another member means for a member's [Quiescence]. Immutable.
///
/// @param term the latest that the member has heard of
record WakeRule(Quiescence quiescence, Leadership leadership, long term) {

    private static final long LEADER_WAKES_MILLIS = 2_000;

    /// Wakes the member if `request` needs that. Returns why the member rejects the request, if it
    /// does.
    Optional<String> rejection(Message request) {
        switch (request) {
            case AppendEntriesRequest heartbeat
                    when heartbeat.getEntriesCount() == 0 && heartbeat.getTerm() == term -> {
                // The leader becomes quiescent only after its followers.
            }
            case ReadIndexRequest _ -> quiescence.wake();
            case RequestVoteRequest vote when vote.getPreVote() && missesNoHeartbeat() -> {
                // A follower has not heard of its leader for long, and JRaft would let a member
                // that is cut off from that leader depose it. A leader sends heartbeats again.
                if (leadership.isSelf()) {
                    quiescence.use();
                }
                return Optional.of("its leader is quiescent");
            }
            default -> quiescence.use();
        }
        return Optional.empty();
    }

    // A leader wakes only when it has learned that its follower has.
    private boolean missesNoHeartbeat() {
        return quiescence.isQuiescent()
                || quiescence.wokeMillis() > Utils.monotonicMs() - LEADER_WAKES_MILLIS;
    }
}
