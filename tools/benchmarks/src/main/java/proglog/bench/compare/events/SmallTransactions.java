package proglog.bench.compare.events;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import proglog.bench.Await;
import proglog.bench.RawFiles;
import proglog.bench.Samples;

/// A producer that commits one transaction after the other, each with one event for each partition,
/// and a `read_committed` consumer that follows it. For one thread only.
final class SmallTransactions implements AutoCloseable {

    static final int PARTITIONS = 3;

    private static final JsonEvents EVENTS = new JsonEvents();
    private static final Duration POLL = Duration.ofMillis(50);

    private final String topic;
    private final Producer<byte[], byte[]> producer;
    private final Consumer<byte[], byte[]> consumer;
    private long sent;

    /// @param producer has initialized its transactions
    /// @param consumer has the partitions of the empty `topic`
    SmallTransactions(
            String topic, Producer<byte[], byte[]> producer, Consumer<byte[], byte[]> consumer) {
        this.topic = topic;
        this.producer = producer;
        this.consumer = consumer;
    }

    /// Commits for `time`, and returns once the consumer has all records.
    EventClients.Transactions run(Duration time) throws IOException, InterruptedException {
        try (var thread = Executors.newSingleThreadExecutor()) {
            long start = System.nanoTime();
            Future<Commits> commits = thread.submit(() -> commitUntil(start, time));
            List<Long> arrivals = receive(commits);
            List<Long> calls = commits.get().calls();
            double[] millis =
                    IntStream.range(0, calls.size())
                            .mapToDouble(i -> (arrivals.get(i) - calls.get(i)) / 1e6)
                            .toArray();
            return new EventClients.Transactions(commits.get().rate(), Samples.of(millis));
        } catch (ExecutionException failure) {
            throw new IOException("a transaction failed: " + failure.getCause(), failure);
        }
    }

    /// @param calls when each `commitTransaction` was called
    private record Commits(List<Long> calls, double rate) {}

    private Commits commitUntil(long start, Duration time) {
        List<Long> calls = new ArrayList<>();
        do {
            producer.beginTransaction();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                var event = EVENTS.record(topic, sent++);
                // A failure fails the commit.
                var _ =
                        producer.send(
                                new ProducerRecord<>(topic, partition, event.key(), event.value()));
            }
            producer.flush();
            calls.add(System.nanoTime());
            producer.commitTransaction();
        } while (System.nanoTime() - start < time.toNanos());
        return new Commits(calls, calls.size() / RawFiles.seconds(start));
    }

    // Returns when the last record of each transaction arrived.
    private List<Long> receive(Future<Commits> commits)
            throws IOException, InterruptedException, ExecutionException {
        List<Long> arrivals = new ArrayList<>();
        int[] counts = new int[PARTITIONS];
        long latest = System.nanoTime();
        while (!commits.isDone() || arrivals.size() < commits.get().calls().size()) {
            var records = consumer.poll(POLL);
            long now = System.nanoTime();
            records.forEach(record -> counts[record.partition()]++);
            while (arrivals.size() < IntStream.of(counts).min().orElseThrow()) {
                arrivals.add(now);
                latest = now;
            }
            if (now - latest > Await.TIMEOUT.toNanos()) {
                throw new IOException("no transaction arrived for " + Await.TIMEOUT);
            }
        }
        if (IntStream.of(counts).sum() != PARTITIONS * commits.get().calls().size()) {
            throw new IOException("more records arrived than were committed");
        }
        return arrivals;
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
