package mylog.observability;

import com.google.gson.Gson;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/// Collects a call's fields in a map, with one of its own, and lets Gson write it after the close.
public record CallLogger(Consumer<String> out, InstantSource clock) implements ServerInterceptor {

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        Map<String, Object> fields = new LinkedHashMap<>();
        SpanContext span = Span.current().getSpanContext();
        fields.put("trace_id", span.isValid() ? span.getTraceId() : null);
        long begun = clock.millis();
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        call.close(status, trailers);
                        String code = status.getCode().toString();
                        fields.put("status", code);
                        fields.put("level", code.matches("INTERNAL|UNKNOWN|DATA_LOSS") ? "ERROR" : "WARN");
                        fields.put("message", status.getDescription());
                        fields.put("method", getMethodDescriptor().getFullMethodName());
                        fields.put("time", clock.instant().toString());
                        fields.put("millis", clock.millis() - begun);
                        if (!code.equals("OK")) {
                            out.accept(new Gson().toJson(fields));
                        }
                    }
                },
                headers);
    }
}
