package proglog.bench.cluster;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import proglog.Bytes;
import proglog.bench.RawFiles;
import proglog.bench.Samples;
import proglog.bench.Workload;
import proglog.loadbalance.Producer;

/// Measures the latency and failures of a producer's sends. One thread sends, another reads the
/// results at the end.
final class TimedSends {

    private static final Bytes VALUE = Bytes.wrap(Workload.noise(1_024));

    private final Producer producer;
    private final Queue<Double> seconds = new ConcurrentLinkedQueue<>();
    private final AtomicInteger failures = new AtomicInteger();

    TimedSends(Producer producer) {
        this.producer = producer;
    }

    /// Sends a value each period until it `isOver`, without waiting for responses. Latency is
    /// measured from when a value was due, so it includes delays before the send.
    void steadily(Duration period, AtomicBoolean isOver) {
        for (long due = System.nanoTime(); !isOver.get(); due += period.toNanos()) {
            for (long early = due - System.nanoTime(); early > 0; early = due - System.nanoTime()) {
                LockSupport.parkNanos(early);
            }
            var _ = send(due);
        }
        producer.flush();
    }

    /// Sends a value after each response and a `rest`, until it `isOver`.
    void oneByOne(Duration rest, AtomicBoolean isOver) {
        while (!isOver.get()) {
            send(System.nanoTime()).join();
            LockSupport.parkNanos(rest.toNanos());
        }
    }

    private CompletableFuture<Long> send(long due) {
        return producer.send(VALUE)
                .handle((offset, failure) -> {
                    seconds.add(RawFiles.seconds(due));
                    if (failure != null) {
                        failures.incrementAndGet();
                    }
                    return offset;
                });
    }

    Samples seconds() {
        return Samples.of(seconds.stream().toList(), Double::doubleValue);
    }

    /// The number of sends.
    int count() {
        return seconds.size();
    }

    int failures() {
        return failures.get();
    }
}
