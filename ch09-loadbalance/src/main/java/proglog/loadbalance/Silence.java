package proglog.loadbalance;

import com.google.protobuf.Empty;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Notices that a connection drops its packets, long before the keep-alive closes it. Thread-safe.
///
/// It traces the calls of one connection. When a caller gives up a request without a response, it
/// sends the server a health check. A server that is only slow responds to that at once. Until the
/// health check ends, with any response or with the connection, the server counts as silent.
final class Silence extends ClientStreamTracer.Factory {

    private static final long LONG_NANOS = Duration.ofSeconds(1).toNanos();
    private static final MethodDescriptor<Empty, Empty> HEALTH_CHECK =
            MethodDescriptor.newBuilder(
                            ProtoUtils.marshaller(Empty.getDefaultInstance()),
                            ProtoUtils.marshaller(Empty.getDefaultInstance()))
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName("grpc.health.v1.Health/Check")
                    .build();

    private final Supplier<Channel> connection;
    private final LongSupplier nanoTime;
    private final AtomicReference<OptionalLong> since = new AtomicReference<>(OptionalLong.empty());

    Silence(Supplier<Channel> connection, LongSupplier nanoTime) {
        this.connection = connection;
        this.nanoTime = nanoTime;
    }

    /// Whether the server has owed a response for a second, and has not answered the health check.
    boolean isLong() {
        OptionalLong began = Objects.requireNonNull(since.get());
        return began.isPresent() && nanoTime.getAsLong() - began.getAsLong() >= LONG_NANOS;
    }

    @Override
    public ClientStreamTracer newClientStreamTracer(
            ClientStreamTracer.StreamInfo info, Metadata headers) {
        return new ClientStreamTracer() {

            private final AtomicLong unanswered = new AtomicLong();
            private volatile long waitsSince; // written by the sender and by the receiver

            @Override
            public void outboundMessage(int number) {
                if (unanswered.getAndIncrement() == 0) {
                    waitsSince = nanoTime.getAsLong();
                }
            }

            @Override
            public void inboundMessage(int number) {
                waitsSince = nanoTime.getAsLong();
                unanswered.decrementAndGet();
            }

            @Override
            public void streamClosed(Status status) {
                boolean isGivenUp =
                        status.getCode() == Status.Code.CANCELLED
                                || status.getCode() == Status.Code.DEADLINE_EXCEEDED;
                if (isGivenUp && unanswered.get() > 0) {
                    begin(waitsSince);
                }
            }
        };
    }

    private void begin(long nanos) {
        if (since.getAndUpdate(now -> now.isPresent() ? now : OptionalLong.of(nanos)).isEmpty()) {
            Context.ROOT.run(this::checkHealth);
        }
    }

    private void checkHealth() {
        ClientCall<Empty, Empty> call = connection.get().newCall(HEALTH_CHECK, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        since.set(OptionalLong.empty());
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(Empty.getDefaultInstance());
        call.halfClose();
    }
}
