package mylog.grpc;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;

/// Translates failures to status codes. A code tells the client what it may do next.
final class Statuses {

    private Statuses() {}

    static StatusRuntimeException of(Exception failure) {
        Status status =
                switch (failure) {
                    case StatusRuntimeException known -> known.getStatus();
                    case IllegalArgumentException _ -> Status.INVALID_ARGUMENT;
                    case LogUnavailableException _ -> Status.UNAVAILABLE; // nothing is stored
                    case OutcomeUnknownException _ -> Status.ABORTED; // it may be stored
                    default -> Status.INTERNAL;
                };
        String reason = status.getDescription();
        return status.withDescription(reason == null ? failure.getMessage() : reason)
                .withCause(failure)
                .asRuntimeException();
    }

    static StatusRuntimeException outOfRange(long offset, long end) {
        return Status.OUT_OF_RANGE
                .withDescription("offset %s is outside [0, %s)".formatted(offset, end))
                .asRuntimeException();
    }
}
