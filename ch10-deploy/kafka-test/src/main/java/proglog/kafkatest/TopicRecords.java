package proglog.kafkatest;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/// Sends and reads the records of one topic, in the [Host]. For one call.
final class TopicRecords {

    private static final long MOST_BYTES = 256 << 20;
    private static final int BYTES_OF_A_RECORD = 100; // beside its key, value and headers

    private final HostClients clients;
    private final String topic;
    private final List<TestRecord> found = new ArrayList<>();
    private long bytes;

    TopicRecords(HostClients clients, String topic) {
        this.clients = clients;
        this.topic = topic;
    }

    void send(List<TestRecord> records) {
        try (var producer = clients.producer()) {
            int last = producer.partitionsFor(topic).size() - 1;
            for (TestRecord one : records) {
                if (one.partition() > last) { // the producer would wait for that partition
                    throw new IllegalArgumentException(
                            "the topic '%s' has no partition %s, only 0 to %s"
                                    .formatted(topic, one.partition(), last));
                }
            }
            List<Future<?>> sent = new ArrayList<>();
            for (TestRecord one : records) {
                Integer partition = one.partition() < 0 ? null : one.partition();
                var record =
                        new ProducerRecord<>(topic, partition, one.keyBytes(), one.valueBytes());
                one.forEachHeader(record.headers()::add);
                sent.add(producer.send(record));
            }
            sent.forEach(HostClients::result);
        }
    }

    /// See [HostCalls#read].
    @Nullable List<TestRecord> read(int least, Duration timeout) {
        try (var consumer = clients.consumer()) {
            boolean exists =
                    HostClients.await(
                            () -> readOn(consumer), is -> is && found.size() >= least, timeout);
            found.sort(Comparator.comparingInt(TestRecord::partition));
            return exists ? found : null;
        }
    }

    // Returns whether the topic exists. The list of all topics is never taken from a cache.
    private boolean readOn(Consumer<byte[], byte[]> consumer) {
        List<TopicPartition> partitions =
                consumer.listTopics().getOrDefault(topic, List.of()).stream()
                        .map(one -> new TopicPartition(topic, one.partition()))
                        .toList();
        consumer.assign(partitions);
        HostClients.readToEnd(consumer, this::keep);
        return !partitions.isEmpty();
    }

    private boolean keep(ConsumerRecord<byte[], byte[]> read) {
        TestRecord record =
                TestRecord.ofBytes(read.key(), read.value()).at(read.partition(), read.offset());
        bytes += BYTES_OF_A_RECORD + read.serializedKeySize() + read.serializedValueSize();
        for (Header header : read.headers()) {
            record = record.withHeaderBytes(header.key(), header.value());
            bytes += header.key().length() + (header.value() == null ? 0 : header.value().length);
        }
        if (bytes > MOST_BYTES) {
            throw new IllegalArgumentException(
                    "the topic '%s' has more than %s MiB; read it with a consumer"
                            .formatted(topic, MOST_BYTES >> 20));
        }
        return found.add(record);
    }
}
