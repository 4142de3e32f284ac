package proglog.console;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.function.Supplier;
import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OutcomeUnknownException;
import proglog.grpc.Reasons;
import proglog.http.Handler;
import proglog.http.Request;
import proglog.http.Response;

/// Responds to requests that call the log, also when the call fails.
final class LogResponses {

    private LogResponses() {}

    /// The result of `call` as JSON, or its failure.
    static Response json(Supplier<Object> call) {
        return respond(() -> ConsoleJson.response(call.get()));
    }

    /// `handler`, whose invalid requests and failed reads become responses with their reasons.
    static Handler explained(Handler handler) {
        return request -> respond(() -> explain(handler, request));
    }

    private static Response explain(Handler handler, Request request) {
        try {
            return handler.handle(request);
        } catch (IllegalArgumentException mistake) {
            return Response.error(400, String.valueOf(mistake.getMessage()));
        } catch (LogUnavailableException failure) {
            return Response.error(503, String.valueOf(failure.getMessage()));
        } catch (StatusRuntimeException failure) {
            Status status = failure.getStatus();
            return Response.error(
                    status.getCode() == Status.Code.PERMISSION_DENIED ? 403 : 503,
                    Reasons.of(status));
        }
    }

    /// The response of `call`, or its failure.
    static Response respond(Supplier<Response> call) {
        try {
            return call.get();
        } catch (CommitLogException failure) {
            return switch (failure) {
                case OffsetOutOfRangeException out ->
                        Response.error(404, String.valueOf(out.getMessage()));
                case LogUnavailableException busy when ReadPermits.BUSY.equals(busy.getMessage()) ->
                        Response.error(503, ReadPermits.BUSY);
                case LogUnavailableException _ -> Response.error(503, "the log is unavailable");
                case OutcomeUnknownException _ ->
                        Response.error(504, "it is not known whether the record was appended");
                case CorruptLogException _ -> Response.error(500, "the log is corrupt");
            };
        }
    }
}
