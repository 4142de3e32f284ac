package proglog.grpc;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Map;
import java.util.function.LongSupplier;
import proglog.LogUnavailableException;

/// Tells a client the id of the log, and rejects a call that is meant for another log. It passes on
/// calls without the header, unchanged. Thread-safe.
final class LogIdCheck implements ServerInterceptor {

    static final Metadata.Key<String> HEADER =
            Metadata.Key.of("proglog-log-id", Metadata.ASCII_STRING_MARSHALLER);
    private static final String NONE = "0";

    private final LongSupplier id;

    /// @param id gives the id of the log; 0 while the server does not know it
    LogIdCheck(LongSupplier id) {
        this.id = id;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String wanted = headers.get(HEADER);
        if (wanted == null) {
            return next.startCall(call, headers);
        }
        long ours = id.getAsLong();
        if (!wanted.equals(NONE) && !wanted.equals(Long.toHexString(ours))) {
            Statuses.close(call, refusal(ours));
            return new ServerCall.Listener<>() {};
        }
        // At once: a stream at the end of the log may break before it has sent a record.
        Metadata answer = new Metadata();
        answer.put(HEADER, Long.toHexString(ours));
        call.sendHeaders(answer);
        return next.startCall(new CheckedCall<>(call, ours), headers);
    }

    private static StatusRuntimeException refusal(long ours) {
        return ours == 0
                ? Statuses.of(
                        new LogUnavailableException("the server does not know the log's id yet"))
                : DetailedStatus.status(
                        Status.Code.FAILED_PRECONDITION,
                        FailureDetails.LOG_REPLACED,
                        "the cluster has another log than before: it was restored from a backup"
                                + " or recreated, and offsets may name other records now;"
                                + " restart the client to use the new log",
                        Map.of());
    }

    /// A restored node has the id of the backup until it has applied the entry with its new one.
    /// The calls that began before must not go on into the new log.
    private final class CheckedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

        private final long told;

        CheckedCall(ServerCall<Q, A> call, long told) {
            super(call);
            this.told = told;
        }

        @Override
        public void sendHeaders(Metadata headers) {} // they are sent

        @Override
        public void sendMessage(A message) {
            if (told == 0 || told == id.getAsLong()) {
                super.sendMessage(message);
            } else { // without details, for an append may be stored
                close(
                        Status.UNAVAILABLE.withDescription("the log's id has changed"),
                        new Metadata());
            }
        }
    }
}
