package proglog.topics.catalogue;

import io.grpc.Status;
import proglog.grpc.RejectedException;

/// A reason for which a leader rejects a batch. Nodes match the code, so it must not change.
/// Immutable.
public record Rejection(String code, String text) {

    public static final Rejection UNEXPECTED_END =
            new Rejection("UNEXPECTED_END", "the log may not end there");

    /// The failure of a valid request that this cluster cannot satisfy.
    public static RuntimeException failedPrecondition(String reason) {
        return Status.FAILED_PRECONDITION.withDescription(reason).asRuntimeException();
    }

    /// A [#failedPrecondition] because the nodes have as many replicas as they may. Its cause tells
    /// Kafka's port that a retry is of no use.
    public static RuntimeException noRoom(String reason) {
        return Status.FAILED_PRECONDITION
                .withDescription(reason)
                .withCause(RejectionReason.POLICY_VIOLATION.exception(reason))
                .asRuntimeException();
    }

    public RejectedException exception() {
        return new RejectedException(code, text);
    }

    /// Whether an append has failed for this reason, on this node or on the leader.
    public boolean caused(IllegalArgumentException failure) {
        return RejectedException.reasonOf(failure).filter(code::equals).isPresent();
    }
}
