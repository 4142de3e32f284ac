package proglog.exam;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import proglog.Deadline;
import proglog.bench.Callers;
import proglog.course.Client;
import proglog.course.ClientConfig;
import proglog.torture.CheckedHistory;

/// Clients that append numbered records, one at a time each, into a history. For one thread at a
/// time.
final class Writers implements AutoCloseable {

    /// How many clients make the steady load. With so many, some append is replicated and not yet
    /// acknowledged when the leader dies.
    static final int STEADY = 16;

    private static final Duration PERIOD = Duration.ofMillis(10); // of a steady client, at least

    private final CheckedHistory history;
    private final BlockingQueue<Writer> idle = new LinkedBlockingQueue<>();
    private final List<Thread> steady = new ArrayList<>();
    private volatile Optional<Throwable> lastFailure = Optional.empty();
    private volatile boolean isSteady;

    private final class Writer {

        private final int number;
        private final Client client;
        private int appends;

        Writer(int number, Client client) {
            this.number = number;
            this.client = client;
        }

        void append() throws IOException, InterruptedException {
            history.append(number, appends++, value -> client.append(List.of(value)));
        }
    }

    /// What some clients have achieved in a time.
    ///
    /// @param millis how long each append took
    record Round(double appendsPerSecond, List<Double> millis) {}

    Writers(
            CheckedHistory history,
            int count,
            Function<ClientConfig, Client> clients,
            ClientConfig config) {
        this.history = history;
        for (int i = 0; i < count; i++) {
            idle.add(new Writer(CheckedHistory.FIRST_WRITER + i, clients.apply(config)));
        }
    }

    /// Starts the steady load, and returns at once.
    void startSteady() {
        isSteady = true;
        for (int i = 0; i < STEADY; i++) {
            Writer writer = idle.remove();
            // A client that spins must not keep the others from running, as a virtual thread would.
            steady.add(Thread.ofPlatform().daemon().name("writer").start(() -> repeat(writer)));
        }
    }

    private void repeat(Writer writer) {
        try {
            while (isSteady) {
                Deadline next = Deadline.after(PERIOD);
                try {
                    writer.append();
                } catch (IOException | RuntimeException | LinkageError failure) {
                    lastFailure = Optional.of(failure); // a client may give up on an append
                }
                next.pause(PERIOD);
            }
            idle.add(writer);
        } catch (InterruptedException _) {
            // The exam is over.
        }
    }

    /// Ends the steady load, and waits for the appends that are under way.
    void stopSteady(Duration limit) throws IOException, InterruptedException {
        isSteady = false;
        Deadline deadline = Deadline.after(limit);
        for (Thread thread : steady) {
            if (!thread.join(Duration.ofNanos(deadline.remainingNanos()))) {
                throw new IOException(
                        "an append did not return within %s s".formatted(limit.toSeconds()));
            }
        }
        steady.clear();
    }

    /// What a client of the steady load has thrown last.
    Optional<Throwable> lastFailure() {
        return lastFailure;
    }

    /// Lets `callers` clients append as fast as they can for `time`.
    Round measure(int callers, Duration time) throws IOException, InterruptedException {
        Queue<Double> millis = new ConcurrentLinkedQueue<>();
        try {
            return new Round(
                    Callers.rate(callers, time, () -> millis.add(timedAppend())),
                    List.copyOf(millis));
        } catch (IOException failure) {
            throw new IOException("an append has failed: " + failure.getCause(), failure);
        }
    }

    private double timedAppend() throws IOException, InterruptedException {
        Writer writer = idle.take();
        try {
            long start = System.nanoTime();
            writer.append();
            return (System.nanoTime() - start) / 1e6;
        } finally {
            idle.add(writer);
        }
    }

    /// Interrupts the steady load. The sitting shuts the clients' channels down.
    @Override
    public void close() {
        isSteady = false;
        steady.forEach(Thread::interrupt);
    }
}
