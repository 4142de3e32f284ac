package proglog.grpc;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import proglog.background.BackgroundFailures;

/// Ends a call whose only request does not arrive in time, or finds no memory: the part that has
/// arrived takes memory as long as the call is open. Thread-safe.
///
/// It runs inside of [StreamDrainer], whose calls any thread may close.
final class RequestTimeouts implements ServerInterceptor {

    private static final int CHECKS_PER_TIMEOUT = 4;

    private final Duration timeout;
    private final Set<PendingRequest> pending = ConcurrentHashMap.newKeySet();

    /// A request that has not arrived in full.
    private static final class PendingRequest {

        private final ServerCall<?, ?> call;
        private final long since = System.nanoTime();
        private final AtomicBoolean isDecided = new AtomicBoolean(); // arrived or rejected

        PendingRequest(ServerCall<?, ?> call) {
            this.call = call;
        }

        /// False when it was rejected before.
        boolean arrive() {
            return isDecided.compareAndSet(false, true);
        }

        void rejectAfter(Duration timeout) {
            if (System.nanoTime() - since >= timeout.toNanos()) {
                reject(
                        Status.DEADLINE_EXCEEDED
                                .withDescription(
                                        "the request did not arrive within %s ms"
                                                .formatted(timeout.toMillis()))
                                .asRuntimeException());
            }
        }

        void reject(StatusRuntimeException reason) {
            if (isDecided.compareAndSet(false, true)) {
                Statuses.close(call, reason);
            }
        }
    }

    RequestTimeouts(Duration timeout) {
        this.timeout = timeout;
    }

    /// Checks the pending requests on `executor`, until that is shut down.
    void watch(ScheduledExecutorService executor) {
        long period = Math.max(1, timeout.toMillis() / CHECKS_PER_TIMEOUT);
        Runnable check = () -> BackgroundFailures.attempt("request-timeouts", this::check);
        var _ = executor.scheduleAtFixedRate(check, period, period, TimeUnit.MILLISECONDS);
    }

    private void check() {
        pending.forEach(request -> request.rejectAfter(timeout));
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!call.getMethodDescriptor().getType().clientSendsOneMessage()) {
            return next.startCall(call, headers);
        }
        PendingRequest request = new PendingRequest(call);
        pending.add(request);
        CallMemory.ofCall()
                .ifPresent(memory -> memory.onExhausted(() -> request.reject(Statuses.busy())));
        return new SimpleForwardingServerCallListener<Q>(next.startCall(call, headers)) {

            @Override
            public void onHalfClose() {
                pending.remove(request);
                // A request that was rejected is not handled when it arrives after all: the client
                // was told that nothing has happened.
                if (request.arrive()) {
                    super.onHalfClose();
                }
            }

            @Override
            public void onCancel() {
                pending.remove(request);
                super.onCancel();
            }

            @Override
            public void onComplete() {
                pending.remove(request);
                super.onComplete();
            }
        };
    }
}
