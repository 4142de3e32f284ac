package proglog.kafkatest;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import proglog.cli.dev.HostedNode;

/// Opens Kafka's own clients to `node`, in the [Host]. No fault rule chooses their requests.
/// Immutable.
record HostClients(HostedNode node) {

    private static final Duration TIMEOUT = Duration.ofSeconds(30); // of one call
    private static final Duration POLL_PERIOD = Duration.ofMillis(10);
    private static final AtomicInteger OPENED = new AtomicInteger();

    /// Returns the first result of `look` that `isGood`, or the last one after `timeout`.
    static <T> T await(Supplier<T> look, Predicate<T> isGood, Duration timeout) {
        long begun = System.nanoTime();
        T seen = look.get();
        while (!isGood.test(seen) && !hasPassed(timeout, begun)) {
            LockSupport.parkNanos(POLL_PERIOD.toNanos());
            seen = look.get();
        }
        return seen;
    }

    private static boolean hasPassed(Duration time, long begunNanos) {
        return Duration.ofNanos(System.nanoTime() - begunNanos).compareTo(time) >= 0;
    }

    /// The result of a client's call, which has a timeout of its own.
    static <T> T result(Future<T> call) {
        try {
            return call.get();
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupt);
        } catch (ExecutionException failed) {
            Throwable cause = failed.getCause();
            throw cause instanceof RetriableException
                    ? new IllegalStateException(String.valueOf(cause), cause)
                    : new IllegalArgumentException(String.valueOf(cause), cause);
        }
    }

    Admin admin() {
        return Admin.create(settings(Map.of("default.api.timeout.ms", (int) TIMEOUT.toMillis())));
    }

    Producer<byte[], byte[]> producer() {
        Map<String, Object> own =
                Map.of(
                        "linger.ms",
                        0,
                        "max.block.ms",
                        TIMEOUT.toMillis(),
                        "delivery.timeout.ms",
                        (int) TIMEOUT.toMillis(),
                        "max.request.size",
                        16 << 20); // the topic's limit counts
        return new KafkaProducer<>(
                settings(own), new ByteArraySerializer(), new ByteArraySerializer());
    }

    /// A consumer of committed records, without a group.
    Consumer<byte[], byte[]> consumer() {
        Map<String, Object> own =
                Map.of(
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest",
                        "allow.auto.create.topics",
                        false,
                        "default.api.timeout.ms",
                        (int) TIMEOUT.toMillis(),
                        "fetch.max.wait.ms",
                        0); // it polls only for records that are there
        return new KafkaConsumer<>(
                settings(own), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private Map<String, Object> settings(Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(own);
        all.put("bootstrap.servers", "127.0.0.1:" + node.ports().get(0));
        all.put("client.id", TopicCreation.CLIENT_ID + "-" + OPENED.incrementAndGet());
        all.put("retry.backoff.ms", POLL_PERIOD.toMillis());
        all.put("metric.reporters", "");
        all.put("enable.metrics.push", false);
        return all;
    }

    /// Reads the assigned partitions up to their present ends. Leaves a partition after the record
    /// for which `wantsMore` is false.
    static void readToEnd(
            Consumer<byte[], byte[]> consumer,
            Predicate<ConsumerRecord<byte[], byte[]>> wantsMore) {
        Map<TopicPartition, Long> ends = new HashMap<>(consumer.endOffsets(consumer.assignment()));
        long begun = System.nanoTime();
        consumer.resume(ends.keySet());
        while (true) {
            ends.entrySet().removeIf(end -> consumer.position(end.getKey()) >= end.getValue());
            if (ends.isEmpty()) {
                return;
            } else if (hasPassed(TIMEOUT, begun)) {
                throw new IllegalStateException(
                        "%s cannot be read within %s s"
                                .formatted(ends.keySet(), TIMEOUT.toSeconds()));
            }
            var records = consumer.poll(POLL_PERIOD);
            for (TopicPartition partition : records.partitions()) {
                if (!records.records(partition).stream().allMatch(wantsMore)) {
                    ends.remove(partition);
                    consumer.pause(List.of(partition));
                }
            }
        }
    }
}
