package proglog.loadbalance;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.ForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import proglog.logs.v1.LogsGrpc;

/// A call for a partition. For one thread at a time, as every call.
///
/// No timeout tells a leader that hangs from a slow one. So while a response is overdue, the call
/// asks which node leads, and ends when there is a successor, which gets the next attempt.
final class PartitionCall<Q, A> extends ForwardingClientCall<Q, A> {

    private static final Duration OVERDUE = Duration.ofMillis(500);
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(
                    OVERDUE.toNanos(), TimeUnit.NANOSECONDS, Runnable::run);
    private static final Status REPLACED =
            Status.CANCELLED.withDescription("a new leader was elected");

    private final PartitionPlaces places;
    private final Metadata naming;
    private final long leaderEpoch;
    private final boolean mayWait; // as a consumer does, which has a StallWatch
    private final Context callers = Context.current();
    // Any thread may cancel this, which is not so for the call.
    private final Context.CancellableContext context = callers.withCancellation();
    private final ClientCall<Q, A> call;
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong answers = new AtomicLong();
    private final AtomicBoolean isWatched = new AtomicBoolean();

    /// @param method of any service; that of the same name in `logs.v1.Logs` is called
    PartitionCall(
            PartitionPlaces places,
            Metadata naming,
            MethodDescriptor<Q, A> method,
            CallOptions options) {
        this.places = places;
        this.naming = naming;
        this.leaderEpoch = places.leaderEpoch(); // before the addresses, so that it is not newer
        this.mayWait = method.getType() == MethodDescriptor.MethodType.SERVER_STREAMING;
        boolean isRead = RoutingRule.of(method.getFullMethodName()) == RoutingRule.FOLLOWER;
        String name = LogsGrpc.SERVICE_NAME + "/" + method.getBareMethodName();
        Context before = context.attach();
        try {
            this.call =
                    places.cluster()
                            .newCall(
                                    method.toBuilder().setFullMethodName(name).build(),
                                    options.withOption(
                                            PartitionPlaces.PREFERRED,
                                            places.addresses(!isRead || Detour.prefersLeader())));
        } finally {
            context.detach(before);
        }
    }

    @Override
    protected ClientCall<Q, A> delegate() {
        return call;
    }

    @Override
    public void start(Listener<A> listener, Metadata headers) {
        headers.merge(naming);
        super.start(new Answers(listener), headers);
    }

    @Override
    public void sendMessage(Q request) {
        requests.incrementAndGet();
        super.sendMessage(request);
        places.countRequest();
        watch();
    }

    private void watch() {
        long answered = answers.get();
        if (!mayWait && requests.get() > answered && isWatched.compareAndSet(false, true)) {
            LATER.execute(() -> look(answered));
        }
    }

    private void look(long answeredBefore) {
        if (context.isCancelled()) {
            return;
        }
        if (answers.get() == answeredBefore) {
            if (places.leaderEpoch() > leaderEpoch) {
                context.cancel(REPLACED.asRuntimeException());
                return;
            }
            places.refresh(OVERDUE);
        }
        isWatched.set(false);
        watch();
    }

    /// A call that the caller begins on a response must not end with this one.
    private final class Answers extends SimpleForwardingClientCallListener<A> {

        Answers(Listener<A> listener) {
            super(listener);
        }

        @Override
        public void onMessage(A answer) {
            answers.incrementAndGet();
            callers.run(() -> super.onMessage(answer));
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (status.getCode() == Status.Code.UNAVAILABLE) {
                places.refresh(OVERDUE);
            }
            context.close();
            callers.run(() -> super.onClose(status, trailers));
        }
    }
}
