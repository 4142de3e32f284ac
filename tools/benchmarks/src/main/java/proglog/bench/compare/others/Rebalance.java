package proglog.bench.compare.others;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import proglog.bench.Await;

/// Measures how long a group of two consumers with default settings takes to share three partitions
/// with a third. For one thread only.
final class Rebalance implements AutoCloseable {

    /// Of the topic and of the group.
    private static final String NAME = "rebalance";

    private static final int CONSUMERS = 3;

    private final KafkaCluster cluster;
    private final AtomicIntegerArray shares = new AtomicIntegerArray(CONSUMERS);
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean isOver; // set once, by close

    private Rebalance(KafkaCluster cluster) {
        this.cluster = cluster;
    }

    /// From the start of the third consumer until each has one partition.
    static double seconds(KafkaCluster cluster) throws IOException, InterruptedException {
        cluster.createIfAbsent(NAME, CONSUMERS);
        try (Rebalance group = new Rebalance(cluster)) {
            group.add();
            group.add();
            group.awaitShared();
            long start = System.nanoTime();
            group.add();
            group.awaitShared();
            return (System.nanoTime() - start) / 1e9;
        }
    }

    private void add() {
        int number = threads.size();
        Map<String, Object> settings = new HashMap<>(cluster.clientSettings());
        settings.put(ConsumerConfig.GROUP_ID_CONFIG, NAME);
        threads.add(Thread.ofPlatform().daemon().start(() -> consume(settings, number)));
    }

    private void consume(Map<String, Object> settings, int number) {
        try (var consumer =
                new KafkaConsumer<>(
                        settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(NAME));
            while (!isOver) {
                var _ = consumer.poll(Duration.ofMillis(20));
                shares.set(number, consumer.assignment().size());
            }
        }
    }

    private void awaitShared() throws IOException, InterruptedException {
        Await.until(
                "each consumer has its share",
                () ->
                        IntStream.range(0, threads.size())
                                        .allMatch(number -> shares.get(number) > 0)
                                && IntStream.range(0, CONSUMERS).map(shares::get).sum()
                                        == CONSUMERS);
    }

    @Override
    public void close() throws InterruptedException {
        isOver = true;
        for (Thread thread : threads) {
            var _ = thread.join(Duration.ofMinutes(1));
        }
    }
}
