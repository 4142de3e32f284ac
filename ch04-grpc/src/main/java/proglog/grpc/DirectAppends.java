package proglog.grpc;

import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import proglog.Appender;
import proglog.Batch;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.v1.ProduceResponse;

/// The short way through an idle [ProduceStream]: the thread that has read a request begins its
/// append, and the thread that completes it answers. That spares two threads a wake-up each, which
/// is much of a single append's time. Thread-safe.
///
/// A request takes this way only when all earlier ones are answered. Later ones take the queue, and
/// their responses wait for this one. So the order holds, and the appender has one user at a time.
final class DirectAppends {

    private final ServerCallStreamObserver<ProduceResponse> answers;
    private final Deadline deadline;
    private final Runnable onFailure;
    private final Context call = Context.current();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition answered = lock.newCondition();
    private Optional<Appender> appender = Optional.empty(); // guarded by lock
    private int queued; // requests that took the queue and are not answered; guarded by lock
    private boolean isBusy; // stays after a failure, which ends the call; guarded by lock

    /// @param onFailure stops the stream's threads
    DirectAppends(
            ServerCallStreamObserver<ProduceResponse> answers,
            Deadline deadline,
            Runnable onFailure) {
        this.onFailure = onFailure;
        this.answers = answers;
        this.deadline = deadline;
    }

    /// Opens the way.
    void use(Appender shared) {
        change(() -> appender = Optional.of(shared));
    }

    /// Begins to append `batch` if nothing has to be waited for. Otherwise it returns false, and
    /// the caller must queue the batch.
    boolean begin(Batch batch) {
        Optional<Appender.Begun> begun;
        lock.lock();
        try {
            boolean isIdle = queued == 0 && !isBusy && answers.isReady();
            begun = appender.filter(_ -> isIdle).flatMap(log -> log.tryBegin(batch, deadline));
            if (begun.isEmpty()) {
                queued++;
                return false;
            }
            isBusy = true;
        } finally {
            lock.unlock();
        }
        begun.get().whenDone(call.wrap(() -> answer(begun.get())));
        return true;
    }

    private void answer(Appender.Begun append) {
        try {
            // It waits only to retry, on a virtual thread. The log's own threads get no interrupt.
            OffsetRange offsets =
                    Thread.currentThread().isVirtual()
                            ? CallThread.run(append::await)
                            : append.await();
            change(() -> {
                answers.onNext(Wire.response(offsets));
                isBusy = false;
                answered.signal();
            });
        } catch (RuntimeException failure) {
            onFailure.run();
            FailureTranslation.end(answers, failure);
        }
    }

    /// Waits until the request that took this way is answered. After its failure only an interrupt
    /// ends the wait.
    void awaitAnswer() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (isBusy) {
                answered.await();
            }
        } finally {
            lock.unlock();
        }
    }

    /// Notes that this number of queued requests have their responses.
    void dequeued(int requests) {
        change(() -> queued -= requests);
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
        } finally {
            lock.unlock();
        }
    }
}
