package proglog.course.observability;

import com.google.protobuf.StringValue;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.instrumentation.grpc.v1_6.GrpcTelemetry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A real gRPC server in this process, with OpenTelemetry's interceptor before the reader's. All of
/// it runs on the caller's thread, so a step is over when its method returns. For one thread only.
final class TracedServer implements AutoCloseable {

    static final List<String> METHODS = List.of("log.v1.Log/Produce", "log.v1.Log/ConsumeStream");

    /// What each call has in a header, in its request, in its response and in a trailer.
    static final String SECRET = "s3cret";

    private static final Metadata.Key<String> TOKEN = key("token");

    private final Server server;
    private final ManagedChannel channel;
    private @Nullable Call starting;

    TracedServer(ServerInterceptor readers) throws IOException {
        var service = ServerServiceDefinition.builder("log.v1.Log");
        for (String method : METHODS) {
            service.addMethod(
                    descriptor(method),
                    (call, headers) ->
                            Objects.requireNonNull(starting).pass(readers, call, headers));
        }
        var telemetry =
                OpenTelemetry.propagating(
                        ContextPropagators.create(W3CTraceContextPropagator.getInstance()));
        String name = InProcessServerBuilder.generateName();
        server =
                InProcessServerBuilder.forName(name)
                        .directExecutor()
                        .intercept(GrpcTelemetry.create(telemetry).createServerInterceptor())
                        .addService(service.build())
                        .build()
                        .start();
        channel = InProcessChannelBuilder.forName(name).directExecutor().build();
    }

    /// Starts a call, and sends one request.
    ///
    /// @param traceparent that header, or an empty text for none
    /// @param denial the status with which the server closes the call at its start, as an ACL does
    Call start(String method, String traceparent, Optional<Status> denial) {
        Call call = new Call(denial);
        starting = call;
        Metadata headers = secret();
        if (!traceparent.isEmpty()) {
            headers.put(key("traceparent"), traceparent);
        }
        var client = channel.newCall(descriptor(method), CallOptions.DEFAULT);
        client.start(call, headers);
        client.request(2);
        client.sendMessage(StringValue.of(SECRET));
        client.halfClose();
        if (call.thrown != null) {
            throw call.thrown;
        }
        return call;
    }

    /// Both ends of one call.
    static final class Call extends ClientCall.Listener<StringValue> {

        /// What has got through the reader's interceptor, in either direction.
        final List<String> passed = new ArrayList<>();

        private final Optional<Status> denial;
        private @Nullable ServerCall<StringValue, StringValue> served;
        private @Nullable RuntimeException thrown;

        private Call(Optional<Status> denial) {
            this.denial = denial;
        }

        private ServerCall.Listener<StringValue> pass(
                ServerInterceptor readers,
                ServerCall<StringValue, StringValue> call,
                Metadata headers) {
            try {
                return readers.interceptCall(call, headers, this::serve);
            } catch (RuntimeException failure) { // gRPC would only log it
                thrown = failure;
                return new ServerCall.Listener<>() {};
            }
        }

        private ServerCall.Listener<StringValue> serve(
                ServerCall<StringValue, StringValue> call, Metadata headers) {
            served = call;
            note("headers", headers.get(TOKEN));
            denial.ifPresentOrElse(status -> call.close(status, secret()), () -> call.request(1));
            return new ServerCall.Listener<>() {
                @Override
                public void onMessage(StringValue request) {
                    note("request", request.getValue());
                }
            };
        }

        /// The service responds, and closes the call, on a thread without a current span.
        void end(Status status) {
            if (served != null) {
                served.sendHeaders(new Metadata());
                served.sendMessage(StringValue.of(SECRET));
                served.close(status, secret());
            }
        }

        @Override
        public void onMessage(StringValue response) {
            note("response", response.getValue());
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            passed.add(text(status));
            note("trailers", trailers.get(TOKEN));
        }

        private void note(String part, @Nullable String value) {
            if (SECRET.equals(value)) {
                passed.add(part);
            }
        }
    }

    static String text(Status status) {
        return status.getCode()
                + (status.getDescription() == null ? "" : ": " + status.getDescription());
    }

    private static Metadata secret() {
        Metadata metadata = new Metadata();
        metadata.put(TOKEN, SECRET);
        return metadata;
    }

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    private static MethodDescriptor<StringValue, StringValue> descriptor(String method) {
        var text = ProtoUtils.marshaller(StringValue.getDefaultInstance());
        return MethodDescriptor.newBuilder(text, text)
                .setFullMethodName(method)
                .setType(
                        method.endsWith("Stream")
                                ? MethodDescriptor.MethodType.SERVER_STREAMING
                                : MethodDescriptor.MethodType.UNARY)
                .build();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
    }
}
