package proglog.bench.partitions;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import proglog.bench.RawFiles;
import proglog.bench.Samples;
import proglog.bench.compare.others.ThreeBrokers;

/// Kafka's producer with `acks=all`, and the loads that it runs. For one thread only.
final class Writes implements AutoCloseable {

    private static final int VALUE_BYTES = 100;
    private static final int IN_FLIGHT = 20_000;
    private static final long PACE_NANOS = 10_000_000; // 100 records/s

    private final KafkaProducer<byte[], byte[]> producer;
    private final Plan plan;
    private final byte[] value = new byte[VALUE_BYTES];
    private final Semaphore room = new Semaphore(IN_FLIGHT);
    private volatile @Nullable Exception failure; // written by the producer's thread

    private Writes(ThreeBrokers brokers, Plan plan, Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(brokers.clientSettings());
        settings.put("acks", "all");
        settings.put("delivery.timeout.ms", (int) plan.patience().toMillis());
        settings.put("max.block.ms", plan.patience().toMillis());
        settings.putAll(own);
        this.producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        this.plan = plan;
        ThreadLocalRandom.current().nextBytes(value);
    }

    /// A producer with the default settings.
    static Writes connect(ThreeBrokers brokers, Plan plan) {
        return new Writes(brokers, plan, Map.of());
    }

    /// A producer whose buffer holds a batch for every partition, and whose pauses hardly count. It
    /// knows the leaders and has its producer id, and has written only to the busy partitions.
    static Writes connectForFailover(ThreeBrokers brokers, Plan plan)
            throws IOException, InterruptedException {
        Map<String, Object> settings =
                Map.of(
                        "batch.size",
                        256,
                        "retry.backoff.max.ms",
                        200,
                        "reconnect.backoff.max.ms",
                        200);
        Writes writes = new Writes(brokers, plan, settings);
        try {
            plan.topics().keySet().forEach(writes.producer::partitionsFor);
            writes.appendToEach(Map.of(Plan.BUSY_TOPIC, plan.busy()));
            return writes;
        } catch (IOException | InterruptedException | RuntimeException e) {
            writes.close();
            throw e;
        }
    }

    /// Writes to the busy partitions as fast as they acknowledge, and returns the records/s.
    double rate(Duration time) throws IOException, InterruptedException {
        long start = System.nanoTime();
        long sent = 0;
        while (System.nanoTime() - start < time.toNanos()) {
            send(Plan.BUSY_TOPIC, (int) (sent++ % plan.busy()), () -> {});
        }
        awaitAcknowledgements();
        return sent / RawFiles.seconds(start);
    }

    /// Writes to the busy partitions at a fixed rate. Returns the milliseconds from the moment at
    /// which each record was due until its acknowledgement.
    Samples latencies(Duration time) throws IOException, InterruptedException {
        double[] millis = new double[(int) (time.toNanos() / PACE_NANOS)];
        long start = System.nanoTime();
        for (int i = 0; i < millis.length; i++) {
            int number = i;
            long due = start + i * PACE_NANOS;
            while (System.nanoTime() - due < 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            send(
                    Plan.BUSY_TOPIC,
                    i % plan.busy(),
                    () -> millis[number] = (System.nanoTime() - due) / 1e6);
        }
        awaitAcknowledgements();
        return Samples.of(millis);
    }

    /// Appends one record to each partition of these topics, and waits for the acknowledgements.
    void appendToEach(Map<String, Integer> topics) throws IOException, InterruptedException {
        for (Map.Entry<String, Integer> topic : topics.entrySet()) {
            for (int partition = 0; partition < topic.getValue(); partition++) {
                send(topic.getKey(), partition, () -> {});
            }
        }
        awaitAcknowledgements();
    }

    /// Writes the records of the wide topic, and waits for the acknowledgements.
    void fillWideTopic() throws IOException, InterruptedException {
        for (int record = 0; record < plan.wide() * Plan.WIDE_RECORDS; record++) {
            send(Plan.WIDE_TOPIC, record / Plan.WIDE_RECORDS, () -> {});
        }
        awaitAcknowledgements();
    }

    private void send(String topic, int partition, Runnable onResponse)
            throws IOException, InterruptedException {
        acquire(1);
        var _ =
                producer.send(
                        new ProducerRecord<>(topic, partition, null, value),
                        (_, problem) -> {
                            if (problem != null) {
                                failure = problem;
                            }
                            onResponse.run();
                            room.release();
                        });
    }

    private void awaitAcknowledgements() throws IOException, InterruptedException {
        acquire(IN_FLIGHT);
        room.release(IN_FLIGHT);
    }

    private void acquire(int records) throws IOException, InterruptedException {
        long seconds = plan.patience().toSeconds();
        if (!room.tryAcquire(records, seconds, TimeUnit.SECONDS)) {
            throw new IOException(
                    "%s records have no acknowledgement after %s s"
                            .formatted(IN_FLIGHT - room.availablePermits(), seconds));
        }
        if (failure != null) {
            throw new IOException("a write has failed: " + failure, failure);
        }
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
