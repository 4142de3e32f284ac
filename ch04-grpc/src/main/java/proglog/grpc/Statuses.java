package proglog.grpc;

import static proglog.grpc.DetailedStatus.status;
import static proglog.grpc.FailureDetails.FORGOTTEN;
import static proglog.grpc.FailureDetails.LOG_CORRUPT;
import static proglog.grpc.FailureDetails.LOG_UNAVAILABLE;
import static proglog.grpc.FailureDetails.OFFSET_OUT_OF_RANGE;
import static proglog.grpc.FailureDetails.OUTCOME_UNKNOWN;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Map;
import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OutcomeUnknownException;
import proglog.ProducerForgottenException;

/// Translates the four failures of a log to gRPC statuses; [FailureDetails] translates them back.
///
/// `UNAVAILABLE` alone may be the log's failure or a broken connection. An `ErrorInfo` in the
/// details marks a failure of the log.
final class Statuses {

    /// The status when there is no memory for a request or its response. Nothing has changed, so
    /// the client may retry.
    static StatusRuntimeException busy() {
        return status(
                Status.Code.RESOURCE_EXHAUSTED,
                LOG_UNAVAILABLE,
                "too many large requests at once: try again",
                Map.of());
    }

    private Statuses() {}

    /// Closes `call` with the status of `failure` and its details.
    static void close(ServerCall<?, ?> call, StatusRuntimeException failure) {
        Metadata trailers = new Metadata();
        addDetails(failure, trailers);
        call.close(failure.getStatus(), trailers);
    }

    /// Copies the details of `failure` to `trailers`.
    static void addDetails(StatusRuntimeException failure, Metadata trailers) {
        Metadata details = failure.getTrailers();
        if (details != null) {
            trailers.merge(details);
        }
    }

    /// The status that a client gets for `failure`.
    static StatusRuntimeException of(CommitLogException failure) {
        return switch (failure) {
            case OffsetOutOfRangeException out ->
                    status(Status.Code.OUT_OF_RANGE, OFFSET_OUT_OF_RANGE, message(out), range(out));
            case LogUnavailableException unavailable ->
                    status(
                            Status.Code.UNAVAILABLE,
                            LOG_UNAVAILABLE,
                            message(unavailable),
                            Map.of());
            case OutcomeUnknownException unknown ->
                    status(
                            Status.Code.ABORTED,
                            OUTCOME_UNKNOWN,
                            message(unknown),
                            forgotten(unknown));
            case CorruptLogException corrupt ->
                    status(Status.Code.DATA_LOSS, LOG_CORRUPT, message(corrupt), Map.of());
        };
    }

    /// The message for a client. It never reveals this machine's file names, which appear in the
    /// messages of corruption and of failures with a cause.
    private static String message(CommitLogException failure) {
        return isPrivate(failure)
                ? switch (failure) {
                    case CorruptLogException _ -> "the log is damaged; see the server's output";
                    case OutcomeUnknownException _ ->
                            "the append failed halfway; its outcome is unknown";
                    case LogUnavailableException _, OffsetOutOfRangeException _ ->
                            "the log is unavailable; see the server's output";
                }
                : String.valueOf(failure.getMessage());
    }

    /// Whether the message belongs only in the server log, and not in the client's status.
    static boolean isPrivate(CommitLogException failure) {
        return failure instanceof CorruptLogException || failure.getCause() != null;
    }

    private static Map<String, String> range(OffsetOutOfRangeException failure) {
        return Map.of(
                "offset", String.valueOf(failure.offset()),
                "first", String.valueOf(failure.range().first()),
                "next", String.valueOf(failure.range().next()));
    }

    // This is metadata and not a new reason, so that an older client still reads OUTCOME_UNKNOWN.
    private static Map<String, String> forgotten(OutcomeUnknownException failure) {
        return failure instanceof ProducerForgottenException
                ? Map.of(FORGOTTEN, "producer")
                : Map.of();
    }
}
