package proglog.bench.compare.others;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import proglog.Deadline;
import proglog.bench.Await;

/// What the tests of an application do to a broker, with the default settings of Kafka's clients.
/// Each test has a topic and a group of its own. Not thread-safe.
final class ApplicationTests implements AutoCloseable {

    private static final int PARTITIONS = 3;
    private static final int RECORDS = 10;

    private final Map<String, Object> broker;
    private final Admin admin;

    private ApplicationTests(String address) {
        this.broker = Map.of("bootstrap.servers", address);
        this.admin = Admin.create(broker);
    }

    static ApplicationTests connect(String address) {
        return new ApplicationTests(address);
    }

    /// Creates a topic, writes ten records, reads and commits them, and deletes the topic.
    void writeAndRead(String topic, boolean isTransactional)
            throws IOException, InterruptedException, ExecutionException {
        create(topic);
        write(topic, isTransactional);
        try (var consumer = consumer(topic, "classic")) {
            int[] read = {0};
            await(
                    topic,
                    () -> (read[0] += consumer.poll(Duration.ofMillis(100)).count()) >= RECORDS);
            consumer.commitSync();
        }
        admin.deleteTopics(List.of(topic)).all().get();
    }

    /// Lets a second member join a group of this `protocol`, until both have partitions.
    void rebalance(String protocol) throws IOException, InterruptedException, ExecutionException {
        create(protocol);
        try (var first = consumer(protocol, protocol)) {
            await(protocol, () -> owned(first) == PARTITIONS);
            try (var second = consumer(protocol, protocol)) {
                await(
                        protocol,
                        () ->
                                owned(first) + owned(second) == PARTITIONS
                                        && !second.assignment().isEmpty());
            }
        }
    }

    private static int owned(KafkaConsumer<?, ?> member) {
        var _ = member.poll(Duration.ofMillis(5));
        return member.assignment().size();
    }

    private void create(String topic) throws InterruptedException, ExecutionException {
        admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1))).all().get();
    }

    private void write(String topic, boolean isTransactional) {
        Map<String, Object> settings = new HashMap<>(broker);
        if (isTransactional) {
            settings.put("transactional.id", topic);
        }
        try (var producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            if (isTransactional) {
                producer.initTransactions();
                producer.beginTransaction();
            }
            for (int key = 0; key < RECORDS; key++) {
                var _ = producer.send(new ProducerRecord<>(topic, "key-" + key, "value"));
            }
            if (isTransactional) {
                producer.commitTransaction();
            }
        }
    }

    private KafkaConsumer<String, String> consumer(String topic, String protocol) {
        Map<String, Object> settings = new HashMap<>(broker);
        settings.put("group.id", topic);
        settings.put("group.protocol", protocol);
        settings.put("auto.offset.reset", "earliest");
        settings.put("isolation.level", "read_committed");
        var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    // Each check polls a consumer, and so waits by itself.
    private static void await(String topic, BooleanSupplier condition) throws IOException {
        Deadline deadline = Deadline.after(Await.TIMEOUT);
        while (!condition.getAsBoolean()) {
            if (deadline.hasPassed()) {
                throw new IOException("the test of the topic '%s' does not end".formatted(topic));
            }
        }
    }

    @Override
    public void close() {
        admin.close();
    }
}
