package proglog.bench.compare.events;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import proglog.bench.Callers;

/// Java producers with default settings, each of which commits one transaction after the other. A
/// transaction has one event for each of three partitions, and all partitions take turns.
/// Thread-safe.
public final class TransactionalProducers implements AutoCloseable {

    private static final JsonEvents EVENTS = new JsonEvents();

    private final BlockingQueue<Producer<byte[], byte[]>> idle = new LinkedBlockingQueue<>();
    private final int count;
    private final String topic;
    private final int partitions;
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong longestNanos = new AtomicLong();

    /// Connects `count` producers with the settings `client`, for `topic`.
    public TransactionalProducers(
            Map<String, String> client, int count, String topic, int partitions) {
        this.count = count;
        this.topic = topic;
        this.partitions = partitions;
        for (int i = 0; i < count; i++) {
            Map<String, Object> settings = new HashMap<>(client);
            settings.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, topic + "-" + i);
            idle.add(
                    new KafkaProducer<>(
                            settings, new ByteArraySerializer(), new ByteArraySerializer()));
        }
        idle.forEach(Producer::initTransactions);
    }

    /// Lets all commit for `time`, and returns the transactions per second.
    public double rate(Duration time) throws IOException, InterruptedException {
        return Callers.rate(count, time, this::commit);
    }

    /// Lets one commit a transaction.
    public void commit() throws InterruptedException {
        Producer<byte[], byte[]> producer = idle.take();
        try {
            long start = System.nanoTime();
            producer.beginTransaction();
            long first = sent.getAndAdd(SmallTransactions.PARTITIONS);
            for (long number = first; number < first + SmallTransactions.PARTITIONS; number++) {
                var event = EVENTS.record(topic, number);
                int partition = (int) (number % partitions);
                // A failure fails the commit.
                var _ =
                        producer.send(
                                new ProducerRecord<>(topic, partition, event.key(), event.value()));
            }
            producer.commitTransaction();
            longestNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
        } finally {
            idle.add(producer);
        }
    }

    /// The longest transaction since the last call, from its beginning until it was committed.
    public Duration takeLongest() {
        return Duration.ofNanos(longestNanos.getAndSet(0));
    }

    @Override
    public void close() {
        idle.forEach(producer -> producer.close(Duration.ZERO));
    }
}
