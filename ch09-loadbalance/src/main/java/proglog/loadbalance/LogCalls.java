package proglog.loadbalance;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.grpc.Failures;
import proglog.grpc.Reasons;

/// Makes unary calls of `logs.v1.Logs`, and retries them after a failure. Thread-safe.
record LogCalls(Attempts attempts, RandomGenerator random) {

    private static final Metadata.Key<String> NAME =
            Metadata.Key.of("proglog-log", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> COMMITTED =
            Metadata.Key.of("proglog-read-committed", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> ID =
            Metadata.Key.of("proglog-log-of-id", Metadata.ASCII_STRING_MARSHALLER);

    /// The headers of a call for the log `name`; whichever has that name if `id` is 0.
    static Metadata naming(String name, long id) {
        // gRPC would send other characters as question marks.
        if (!name.matches("[ -~]+")) {
            throw new IllegalArgumentException(
                    "the name of a log may contain only ASCII letters, digits, dots, hyphens and"
                            + " underscores");
        }
        Metadata headers = new Metadata();
        headers.put(NAME, name);
        if (id != 0) {
            headers.put(ID, Long.toHexString(id));
        }
        return headers;
    }

    /// The same for a read of committed records.
    static Metadata namingCommitted(String name, long id) {
        Metadata headers = naming(name, id);
        headers.discardAll(NAME);
        headers.put(COMMITTED, name);
        return headers;
    }

    /// A request whose 63 random bits repeated another's would pass for a retry, and do nothing.
    long newRequestId() {
        return random.nextLong(1, Long.MAX_VALUE);
    }

    <Q, A> A read(Channel channel, MethodDescriptor<Q, A> method, Q request) {
        return make(channel, method, () -> request, false);
    }

    /// The same for a call that has an effect, but only once. `request` is asked for each attempt.
    <Q, A> A change(Channel channel, MethodDescriptor<Q, A> method, Supplier<Q> request) {
        return make(channel, method, request, true);
    }

    private <Q, A> A make(
            Channel channel, MethodDescriptor<Q, A> method, Supplier<Q> request, boolean changes) {
        return attempts.make(
                Deadline.never(),
                until -> {
                    Sending sending = new Sending();
                    CallOptions options =
                            CallOptions.DEFAULT
                                    .withDeadlineAfter(until.remainingNanos(), TimeUnit.NANOSECONDS)
                                    .withStreamTracerFactory(sending);
                    try {
                        return ClientCalls.blockingUnaryCall(
                                channel, method, options, request.get());
                    } catch (StatusRuntimeException failure) {
                        throw translate(failure, changes && sending.hasBegun);
                    }
                });
    }

    // A failure that a log has explained has no cause.
    private static RuntimeException translate(StatusRuntimeException failure, boolean wasSent) {
        RuntimeException known = Failures.of(failure);
        if (known.getCause() == null || known.getClass() != LogUnavailableException.class) {
            return known;
        }
        String reason = Reasons.of(failure.getStatus());
        return switch (failure.getStatus().getCode()) {
            case NOT_FOUND, ALREADY_EXISTS, RESOURCE_EXHAUSTED ->
                    new IllegalArgumentException(reason, failure);
            case FAILED_PRECONDITION -> new IllegalStateException(reason, failure);
            case UNIMPLEMENTED ->
                    new IllegalStateException(
                            "the server has no topics: it runs an earlier version or chapter",
                            failure);
            default ->
                    wasSent
                            ? new OutcomeUnknownException("no response: " + reason, failure)
                            : known;
        };
    }

    private static final class Sending extends ClientStreamTracer.Factory {

        private volatile boolean hasBegun; // only ever becomes true

        @Override
        public ClientStreamTracer newClientStreamTracer(
                ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new ClientStreamTracer() {
                @Override
                public void outboundMessage(int number) {
                    hasBegun = true;
                }
            };
        }
    }
}
