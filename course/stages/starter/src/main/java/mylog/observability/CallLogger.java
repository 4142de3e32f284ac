package mylog.observability;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.time.InstantSource;
import java.util.function.Consumer;

/// Stage `server-log`: writes one line of JSON for each call that fails. Thread-safe. The lesson is
/// `ch06-observability/README.md`.
public final class CallLogger implements ServerInterceptor {

    /// @param out receives one whole line at a time, without a line break; it is thread-safe
    public CallLogger(Consumer<String> out, InstantSource clock) {
        throw new UnsupportedOperationException("stage server-log");
    }

    /// Pass `next` a wrapper of `call`, whose `close` sees the status.
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        throw new UnsupportedOperationException("stage server-log");
    }
}
