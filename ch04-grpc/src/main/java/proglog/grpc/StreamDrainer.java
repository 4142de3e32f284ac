package proglog.grpc;

import io.grpc.ForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.StampedLock;
import proglog.LogUnavailableException;

/// Ends the open streams when the server stops: by themselves they would stay open.
///
/// It is the outermost interceptor, and makes every call a [ThreadSafeCall] for those inside.
/// Thread-safe.
final class StreamDrainer implements ServerInterceptor {

    private final Set<DrainableStream<?, ?>> streams = ConcurrentHashMap.newKeySet();
    private final StampedLock transport = new StampedLock(); // see ThreadSafeCall
    private volatile boolean isDraining; // set once, by drain

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        ThreadSafeCall<Q, A> safe = new ThreadSafeCall<>(call, transport);
        if (call.getMethodDescriptor().getType().serverSendsOneMessage()) {
            return next.startCall(safe, headers);
        }
        DrainableStream<Q, A> stream = new DrainableStream<>(safe, next.startCall(safe, headers));
        streams.add(stream);
        if (!stream.clientSendsOneMessage()) {
            CallMemory.ofCall()
                    .ifPresent(memory -> memory.onExhausted(() -> stream.drain(Statuses.busy())));
        }
        if (isDraining) {
            stream.drain(stopping());
        }
        return stream;
    }

    /// Ends all streams, each after the requests it has received are answered.
    void drain() {
        isDraining = true;
        // A thread for each: a service that hangs must not hold up the other streams.
        streams.forEach(
                stream -> Thread.ofVirtual().name("drain").start(() -> stream.drain(stopping())));
    }

    /// Waits for the writes under way, for `timeout` at most, and drops all later ones. The server
    /// does this before it stops its event loops, which would reject a write: gRPC tells a call on
    /// another thread that its connection is gone, and so possibly after the loops have stopped.
    void endWrites(Duration timeout) {
        boolean isInterrupted = Thread.interrupted();
        try {
            var _ = transport.tryWriteLock(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            isInterrupted = true;
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static StatusRuntimeException stopping() {
        return Statuses.of(
                new LogUnavailableException(
                        "the server is shutting down: unacknowledged requests are not stored"));
    }

    /// Passes a client's messages to the service until the stream is drained.
    ///
    /// A service that receives a stream is then told that the client has finished; it answers what
    /// it has and closes the call. A service that only sends is told that the call is cancelled.
    /// The service hears of each end once, whether it comes from the client or from here.
    private final class DrainableStream<Q, A> extends ForwardingServerCallListener<Q> {

        private final ThreadSafeCall<Q, A> call;
        private final ServerCall.Listener<Q> service;
        private final AtomicBoolean isOver = new AtomicBoolean(); // cancelled or complete
        private final ReentrantLock lock = new ReentrantLock();
        private boolean isHalfClosed; // the service gets no more requests; guarded by lock

        DrainableStream(ThreadSafeCall<Q, A> call, ServerCall.Listener<Q> service) {
            this.call = call;
            this.service = service;
        }

        @Override
        protected ServerCall.Listener<Q> delegate() {
            return service;
        }

        boolean clientSendsOneMessage() {
            return call.getMethodDescriptor().getType().clientSendsOneMessage();
        }

        /// Ends the call with `status`, once the service has answered the requests it has.
        void drain(StatusRuntimeException status) {
            if (clientSendsOneMessage()) {
                call.replaceOk(status);
                call.close(Status.OK, new Metadata());
                cancel();
            } else {
                halfClose(() -> {
                    // Here, not before: if the client has finished first, the call ends as OK.
                    call.replaceOk(status);
                    service.onHalfClose();
                });
            }
        }

        private void cancel() {
            lock.lock();
            try {
                isHalfClosed = true;
                end(service::onCancel);
            } finally {
                lock.unlock();
            }
        }

        private void halfClose(Runnable tellService) {
            lock.lock();
            try {
                if (!isHalfClosed) {
                    isHalfClosed = true;
                    tellService.run();
                }
            } finally {
                lock.unlock();
            }
        }

        private void end(Runnable tellService) {
            if (isOver.compareAndSet(false, true)) {
                tellService.run();
            }
        }

        @Override
        public void onMessage(Q message) {
            lock.lock();
            try {
                if (!isHalfClosed) {
                    service.onMessage(message);
                }
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void onHalfClose() {
            halfClose(service::onHalfClose);
        }

        @Override
        public void onReady() {
            call.onReady();
            service.onReady();
        }

        @Override
        public void onCancel() {
            streams.remove(this);
            end(service::onCancel);
        }

        @Override
        public void onComplete() {
            streams.remove(this);
            end(service::onComplete);
        }
    }
}
