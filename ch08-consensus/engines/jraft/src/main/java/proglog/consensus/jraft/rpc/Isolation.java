package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.google.protobuf.Message;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Which messages a sick node neither sends nor accepts. It decides without JRaft's locks, so a
/// leader falls silent even if JRaft is stuck, and requests do not pile up in front of a lock.
/// Immutable.
///
/// @param isTotal whether the node has failed, or its watchdog has isolated it
/// @param obstacle why the node stores nothing now
public record Isolation(BooleanSupplier isTotal, Supplier<Optional<String>> obstacle) {

    /// Of a node that is well.
    static final Isolation NONE = new Isolation(() -> false, Optional::empty);

    /// Whether the node sends `request`. It may always ask another node to lead.
    boolean sends(Message request) {
        return !isTotal.getAsBoolean() || request instanceof TimeoutNowRequest;
    }

    /// Why the node rejects `request`; empty if it accepts it. To vote or to stand for election,
    /// JRaft waits until the disk has all entries.
    public Optional<String> rejection(Message request) {
        if (isTotal.getAsBoolean()) {
            return obstacle.get().or(() -> Optional.of("it has failed"));
        }
        return request instanceof RequestVoteRequest || request instanceof TimeoutNowRequest
                ? obstacle.get()
                : Optional.empty();
    }
}
