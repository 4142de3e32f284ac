package proglog.console;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import proglog.Bytes;
import proglog.background.BackgroundThread;
import proglog.grpc.Parts;

/// The topics, the producer and the consumer groups of a small shop, for pictures of the console.
final class ShopTraffic {

    private static final Duration PERIOD = Duration.ofMillis(500);
    private static final List<Topic> TOPICS =
            List.of(
                    new Topic("page-views", 3, 400, "{\"page\":\"/products/%s\",\"ms\":%s}"),
                    new Topic(
                            "orders",
                            6,
                            60,
                            "{\"order\":%s,\"total\":\"%s.90\",\"items\":[\"pencil\",\"ink\"]}"),
                    new Topic("payments", 3, 45, "{\"order\":%s,\"paid\":\"%s.90\"}"),
                    new Topic("shipments", 1, 12, "{\"order\":%s,\"parcel\":%s}"),
                    new Topic("customers", 1, 3, "{\"points\":%s,\"orders\":%s}"));

    private final Path clientProperties;
    private final Parts parts;
    private final Random random = new Random(1);

    /// @param records about how many it gets in each period
    /// @param format of a value, with two numbers
    private record Topic(String name, int partitions, int records, String format) {

        NewTopic creation() {
            String policy = name.equals("customers") ? "compact" : "delete";
            return new NewTopic(name, Optional.of(partitions), Optional.empty())
                    .configs(Map.of("cleanup.policy", policy));
        }
    }

    private ShopTraffic(Path clientProperties, Parts parts) {
        this.clientProperties = clientProperties;
        this.parts = parts;
    }

    /// Creates the topics, and runs the clients until `parts` is closed.
    static void start(Path clientProperties, Parts parts)
            throws IOException, InterruptedException, ExecutionException {
        ShopTraffic shop = new ShopTraffic(clientProperties, parts);
        try (Admin admin = Admin.create(shop.settings())) {
            admin.createTopics(TOPICS.stream().map(Topic::creation).toList()).all().get();
        }
        shop.produce();
        shop.consume("billing", 1, 500, "orders", "payments");
        shop.consume("billing", 2, 500, "orders", "payments");
        shop.consume("shipping", 1, 500, "orders");
        shop.consume("search-index", 1, 40, "orders", "customers");
        shop.consume("analytics", 1, 250, "page-views");
    }

    private Properties settings() throws IOException {
        Properties settings = new Properties();
        try (Reader file = Files.newBufferedReader(clientProperties)) {
            settings.load(file);
        }
        return settings;
    }

    private void produce() throws IOException {
        var producer =
                new KafkaProducer<>(settings(), new StringSerializer(), new StringSerializer());
        parts.add(producer, open -> open.close(Duration.ZERO));
        repeat(() -> {
            double demand = 0.7 + 0.6 * random.nextDouble();
            for (Topic topic : TOPICS) {
                for (int i = 0; i < topic.records() * demand; i++) {
                    var _ = producer.send(record(topic));
                }
            }
        });
    }

    private ProducerRecord<String, String> record(Topic topic) {
        String value = topic.format().formatted(random.nextInt(90_000), random.nextInt(200));
        var record = new ProducerRecord<>(topic.name(), "customer-" + random.nextInt(9000), value);
        record.headers()
                .add("source", Bytes.utf8(random.nextBoolean() ? "web" : "app").toByteArray());
        return record;
    }

    /// Adds a member to `group` that handles at most `records` in each period.
    private void consume(String group, int member, int records, String... topics)
            throws IOException {
        Properties settings = settings();
        settings.setProperty("group.id", group);
        settings.setProperty("client.id", group + "-" + member);
        settings.setProperty("auto.offset.reset", "earliest");
        settings.setProperty("auto.commit.interval.ms", "2000");
        settings.setProperty("max.poll.records", String.valueOf(records));
        var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        parts.add(consumer, open -> open.close(CloseOptions.timeout(Duration.ZERO)));
        consumer.subscribe(List.of(topics));
        repeat(() -> consumer.poll(PERIOD));
    }

    private void repeat(Runnable step) {
        Runnable untilClosed =
                () -> {
                    try {
                        step.run();
                    } catch (InterruptException _) {
                        // the thread stays interrupted, and ends
                    }
                };
        parts.add(BackgroundThread.repeat("shop", PERIOD, untilClosed), BackgroundThread::close);
    }
}
