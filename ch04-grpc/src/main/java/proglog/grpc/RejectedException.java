package proglog.grpc;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Map;
import java.util.Optional;

/// A request is rejected for a reason on which the caller acts. Nothing has happened. A remote
/// caller gets an ordinary `IllegalArgumentException`, in which [#reasonOf] finds the reason.
public final class RejectedException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    private final String reason;

    /// `reason` is a code for programs, in capital letters, and `message` is for people.
    public RejectedException(String reason, String message) {
        super(message);
        this.reason = reason;
    }

    /// The reason of a local or remote rejection; empty if `failure` has none.
    public static Optional<String> reasonOf(IllegalArgumentException failure) {
        if (failure instanceof RejectedException rejected) {
            return Optional.of(rejected.reason);
        }
        return failure.getCause() instanceof StatusRuntimeException received
                ? FailureDetails.reason(received)
                : Optional.empty();
    }

    StatusRuntimeException status() {
        return DetailedStatus.status(
                Status.Code.INVALID_ARGUMENT, reason, String.valueOf(getMessage()), Map.of());
    }
}
