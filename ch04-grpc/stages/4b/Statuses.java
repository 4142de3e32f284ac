package mylog.grpc;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OutcomeUnknownException;

/// Translates failures to status codes. A code tells the client what it may do next.
final class Statuses {

    private Statuses() {}

    static StatusRuntimeException of(Exception failure) {
        Status status =
                switch (failure) {
                    case IllegalArgumentException _ -> Status.INVALID_ARGUMENT;
                    case OffsetOutOfRangeException _ -> Status.OUT_OF_RANGE;
                    case LogUnavailableException _ -> Status.UNAVAILABLE; // nothing is stored
                    case OutcomeUnknownException _ -> Status.ABORTED; // it may be stored
                    default -> Status.INTERNAL;
                };
        return status.withDescription(failure.getMessage()).withCause(failure).asRuntimeException();
    }
}
