package proglog.bench.compare.others;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import proglog.bench.AckCounter;

/// Keeps appends in flight and retries those that fail, as the producers of Kafka and Proglog do.
///
/// The clients of NATS and etcd do neither, so an election or a pause of some seconds can fail an
/// append. With retries, it only lowers the rate. An append counts once, however often it was sent.
///
/// @param size how many appends are in flight
/// @param records in each append
/// @param timeout after which a failed append is not sent again
record AppendWindow(int size, int records, Duration timeout) {

    private static final Executor AFTER_BACKOFF =
            CompletableFuture.delayedExecutor(100, MILLISECONDS);

    /// An append that can be sent several times.
    @FunctionalInterface
    interface Append<T> {

        /// The result must complete, with a timeout if there is no response.
        CompletableFuture<T> send();
    }

    /// Sends `appends` for `time`, and waits for them. Returns the acknowledged records per second.
    <T> double rate(Supplier<Append<T>> appends, Duration time)
            throws IOException, InterruptedException {
        Semaphore room = new Semaphore(size);
        AckCounter acks = new AckCounter();
        long end = System.nanoTime() + time.toNanos();
        do {
            room.acquire();
            var _ =
                    deliver(appends.get(), System.nanoTime() + timeout.toNanos())
                            .whenComplete((_, failure) -> {
                                acks.done(records, failure);
                                room.release();
                            });
        } while (System.nanoTime() - end < 0);
        room.acquire(size);
        return acks.rate();
    }

    private static <T> CompletableFuture<T> deliver(Append<T> append, long deadline) {
        return append.send()
                .exceptionallyComposeAsync(
                        failure ->
                                System.nanoTime() - deadline < 0
                                        ? deliver(append, deadline)
                                        : CompletableFuture.failedFuture(failure),
                        AFTER_BACKOFF);
    }
}
