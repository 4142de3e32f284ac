package mylog.observability;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import java.time.InstantSource;
import java.util.function.Consumer;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Writes one line of JSON for each call that fails. Thread-safe.
public final class CallLogger implements ServerInterceptor {

    private final Consumer<String> out;
    private final InstantSource clock;

    public CallLogger(Consumer<String> out, InstantSource clock) {
        this.out = out;
        this.clock = clock;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        // The thread that closes the call may have no current span.
        SpanContext span = Span.current().getSpanContext();
        String method = call.getMethodDescriptor().getFullMethodName();
        ServerCall<Q, R> logged =
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        if (!status.isOk()) {
                            out.accept(line(method, status, span));
                        }
                        super.close(status, trailers);
                    }
                };
        return next.startCall(logged, headers);
    }

    private String line(String method, Status status, SpanContext span) {
        ObjectNode line = JsonNodeFactory.instance.objectNode();
        line.put("time", clock.instant().toString());
        line.put("level", level(status));
        line.put("method", method);
        line.put("status", status.getCode().name());
        if (status.getDescription() != null) {
            line.put("message", status.getDescription());
        }
        if (span.isValid()) {
            line.put("trace_id", span.getTraceId());
        }
        return line.toString(); // escapes quotes and line breaks, which a client may have chosen
    }

    private static String level(Status status) {
        return switch (status.getCode()) {
            case INTERNAL, UNKNOWN, DATA_LOSS -> "ERROR";
            default -> "WARN";
        };
    }
}
