package proglog.torture.transactions;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.errors.InterruptException;
import proglog.torture.progress.Wait;

/// Threads of clients that end together. An unexpected exception fails the run. For many threads.
final class Crew implements AutoCloseable {

    // Longer than the calls of any client's step together.
    private static final Duration FINISH = Duration.ofMinutes(3);

    private final Harness harness;
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    private volatile boolean isStopping; // only ever becomes true

    /// The work of one client. Each of its calls has a time limit.
    interface Work {
        void run() throws InterruptedException;
    }

    Crew(Harness harness) {
        this.harness = harness;
    }

    void start(String name, Work work) {
        threads.add(Thread.ofVirtual().name(name).start(() -> run(name, work)));
    }

    private void run(String name, Work work) {
        try {
            work.run();
        } catch (InterruptedException | InterruptException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException failure) {
            harness.violated("clients get only documented errors", name + ": " + failure);
        }
    }

    /// Whether the clients should end after their current step.
    boolean isStopping() {
        return isStopping;
    }

    /// Waits until all clients have ended, including those that they have started. A client that
    /// takes too long is interrupted, and fails the run.
    void finish() throws InterruptedException {
        finish(FINISH);
    }

    /// The same with another `limit` for all clients together, from the end of the run on.
    void finish(Duration limit) throws InterruptedException {
        isStopping = true;
        for (Thread thread : threads) { // the writers work for as long as the run lasts
            while (!harness.isOver() && thread.isAlive()) {
                var _ = thread.join(Duration.ofMillis(100));
            }
        }
        Wait wait = harness.patience().of(limit).begin();
        for (Thread thread = threads.peek(); thread != null; thread = threads.peek()) {
            while (thread.isAlive() && !wait.hasPassed()) {
                var _ = thread.join(Topics.POLL);
            }
            if (thread.isAlive()) {
                harness.violated(
                        Promise.PROGRESS.words(),
                        "%s has not ended within %s s, and is at %s"
                                .formatted(
                                        thread.getName(),
                                        limit.toSeconds(),
                                        List.of(thread.getStackTrace())));
                thread.interrupt();
            }
            threads.remove(thread);
        }
    }

    @Override
    public void close() {
        isStopping = true;
        threads.forEach(Thread::interrupt);
    }
}
