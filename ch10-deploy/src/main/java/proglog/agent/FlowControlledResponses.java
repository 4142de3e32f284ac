package proglog.agent;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Sends responses only as fast as the client reads them, so a slow client costs no memory. For one
/// sending thread; gRPC's callbacks may run on others.
final class FlowControlledResponses<R> {

    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final ServerCallStreamObserver<R> responses;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    private FlowControlledResponses(ServerCallStreamObserver<R> responses) {
        this.responses = responses;
    }

    /// Must be called before the service method returns.
    static <R> FlowControlledResponses<R> of(ServerCallStreamObserver<R> responses) {
        FlowControlledResponses<R> paced = new FlowControlledResponses<>(responses);
        responses.setOnReadyHandler(paced::signal);
        responses.setOnCancelHandler(paced::signal);
        return paced;
    }

    private void signal() {
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Waits until the client is ready, then sends. Throws [InterruptedException] if the client has
    /// cancelled, or has read nothing for minutes.
    void send(R response) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = PATIENCE.toNanos();
            while (!responses.isReady() && !responses.isCancelled()) {
                if (left <= 0) {
                    throw new InterruptedException(
                            "the client has read nothing for %s minutes"
                                    .formatted(PATIENCE.toMinutes()));
                }
                left = changed.awaitNanos(left);
            }
        } finally {
            lock.unlock();
        }
        if (responses.isCancelled()) {
            throw new InterruptedException("the client has cancelled");
        }
        responses.onNext(response);
    }

    /// Ends the stream.
    void complete() {
        if (!responses.isCancelled()) {
            responses.onCompleted();
        }
    }

    /// Ends the stream with an error.
    void fail(Status reason) {
        if (!responses.isCancelled()) {
            responses.onError(reason.asRuntimeException());
        }
    }
}
