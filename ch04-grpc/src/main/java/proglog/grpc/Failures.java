package proglog.grpc;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;

/// Translates the status of a failed call to the exception that the client throws.
public final class Failures {

    private Failures() {}

    /// The failure of an append whose request got as far as `progress` says.
    static RuntimeException ofAppend(StatusRuntimeException failure, CallProgressTracer progress) {
        return FailureDetails.failure(failure)
                .<RuntimeException>map(found -> found)
                .orElseGet(() -> ofAppendWithoutDetails(failure, progress));
    }

    private static RuntimeException ofAppendWithoutDetails(
            StatusRuntimeException failure, CallProgressTracer progress) {
        String reason = Reasons.of(failure.getStatus());
        return switch (failure.getStatus().getCode()) {
            // The server rejected the request. But RESOURCE_EXHAUSTED may also come from the
            // channel, when the server closes the connection, for example after too many pings.
            case INVALID_ARGUMENT, RESOURCE_EXHAUSTED ->
                    progress.hasServerStatus()
                            ? new IllegalArgumentException(reason, failure)
                            : unanswered(failure, progress);
            case PERMISSION_DENIED, UNAUTHENTICATED -> new NotPermittedException(reason, failure);
            case UNIMPLEMENTED -> new LogUnavailableException(reason, failure);
            default -> unanswered(failure, progress);
        };
    }

    private static RuntimeException unanswered(
            StatusRuntimeException failure, CallProgressTracer progress) {
        String reason = Reasons.of(failure.getStatus());
        return progress.wasSent()
                ? new OutcomeUnknownException("no answer to the append: " + reason, failure)
                : new LogUnavailableException(reason, failure);
    }

    /// The failure of a call that changes nothing.
    public static RuntimeException of(StatusRuntimeException failure) {
        return FailureDetails.failure(failure)
                .<RuntimeException>map(found -> found)
                .orElseGet(() -> ofWithoutDetails(failure));
    }

    private static RuntimeException ofWithoutDetails(StatusRuntimeException failure) {
        Status status = failure.getStatus();
        String reason = Reasons.of(status);
        return switch (status.getCode()) {
            case INVALID_ARGUMENT -> new IllegalArgumentException(reason, failure);
            case PERMISSION_DENIED, UNAUTHENTICATED -> new NotPermittedException(reason, failure);
            default -> new LogUnavailableException(reason, failure);
        };
    }
}
