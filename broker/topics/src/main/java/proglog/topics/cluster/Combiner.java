package proglog.topics.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import proglog.Deadline;

/// Commits the items of several threads together: those that arrive during a commit share the next
/// one. Thread-safe.
public final class Combiner<T> {

    private record Request<T>(List<T> items, CompletableFuture<Void> done) {}

    private final BlockingQueue<Request<T>> waiting = new LinkedBlockingQueue<>();
    private final ReentrantLock committing = new ReentrantLock(true);

    /// Returns when `items` are committed, or fails as their commit has.
    ///
    /// @param commit takes a limited time, and may get the items of other threads, too
    public void commit(List<T> items, Consumer<List<T>> commit) {
        commit(items, Duration.ZERO, commit);
    }

    /// The same, but a commit that this thread makes first waits `linger` for more items.
    void commit(List<T> items, Duration linger, Consumer<List<T>> commit) {
        Request<T> own = new Request<>(items, new CompletableFuture<>());
        waiting.add(own);

        List<Request<T>> all = new ArrayList<>();
        committing.lock();
        try {
            if (!own.done().isDone()) {
                if (linger.isPositive()) {
                    Uninterruptibles.sleepUninterruptibly(linger);
                }
                waiting.drainTo(all);
                commit.accept(all.stream().flatMap(one -> one.items().stream()).toList());
                all.forEach(one -> one.done().complete(null));
            }
        } catch (RuntimeException | Error failure) {
            all.forEach(one -> one.done().completeExceptionally(failure));
        } finally {
            committing.unlock();
        }
        Deadline.never().await(own.done());
    }
}
