package proglog.consensus.jraft.internals;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.ReplicatorOptions;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.ThreadId;
import java.util.Optional;

/// Lets a leader offer a snapshot to a follower again while the former offer has no response.
///
/// JRaft notes that offer only in the replicator's state, which a failed heartbeat or the response
/// to an earlier append overwrites. At its next probe it offers the snapshot again, and throws
/// because it still has the former reader. If a heartbeat has caused the probe, that was the
/// follower's last heartbeat.
///
/// So the replicator first gives up its calls and its reader, as it does after a failed call. The
/// follower's download goes on.
final class OfferRenewal {

    private OfferRenewal() {}

    /// Applies to the replicators that `group` starts from now on.
    static void enable(ReplicatorGroup group) {
        var options = (ReplicatorOptions) PrivateMember.REPLICATOR_OPTIONS.get(group);
        RaftClientService client = options.getRaftRpcService();
        // A replicator connects only at its start, and before it opens a snapshot.
        PrivateMember.REPLICATOR_CLIENT.overrideResult(
                options,
                PrivateMember.CONNECT,
                arguments -> {
                    var follower = (Endpoint) arguments[0];
                    Optional.ofNullable(group.getReplicator(new PeerId(follower, 0)))
                            .ifPresent(OfferRenewal::giveUpOffer);
                    return client.connect(follower);
                });
    }

    private static void giveUpOffer(ThreadId id) {
        if (!(id.lock() instanceof Replicator replicator)) {
            return;
        }
        try {
            if (PrivateMember.SNAPSHOT_READER.get(replicator) != null) {
                PrivateMember.GIVE_UP_CALLS.call(replicator);
            }
        } finally {
            id.unlock();
        }
    }
}
