package proglog.bench.compare.others;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import proglog.bench.AckCounter;
import proglog.bench.compare.events.EventClients;

/// A topic of Kafka with one partition on three nodes.
final class KafkaTopic implements ComparedSystem {

    private static final int BATCH_BYTES = 1_000_000; // brokers reject larger batches

    private static final String CLIENT =
            "min.insync.replicas=2; acks=all; for incompressible records batch.size=1000000"
                    + " and, one by one, linger.ms=0";

    private final KafkaCluster cluster;
    private final SystemInfo info;
    private final KafkaProducer<byte[], byte[]> batches;
    private final KafkaProducer<byte[], byte[]> singles;
    private final EventClients events;
    private List<Server> killed = List.of();

    private KafkaTopic(
            KafkaCluster cluster,
            SystemInfo info,
            KafkaProducer<byte[], byte[]> batches,
            KafkaProducer<byte[], byte[]> singles,
            EventClients events) {
        this.cluster = cluster;
        this.info = info;
        this.batches = batches;
        this.singles = singles;
        this.events = events;
    }

    /// A topic whose brokers sync each batch before they acknowledge it.
    static KafkaTopic synced(KafkaCluster cluster) throws IOException, InterruptedException {
        SystemInfo info =
                new SystemInfo(
                        "kafka-sync",
                        cluster.version(),
                        "flush.messages=1; " + CLIENT,
                        true,
                        "the record, by every in-sync node of 3, 2 at least");
        return create(cluster, info, Map.of("flush.messages", "1"));
    }

    /// The same on nodes of ours, under this name.
    static KafkaTopic ofOurs(KafkaCluster cluster, String name)
            throws IOException, InterruptedException {
        SystemInfo info =
                new SystemInfo(
                        name,
                        cluster.version(),
                        "our `kafka-port`, and the client and settings of `kafka-sync`",
                        true,
                        "the record, by 2 of 3 nodes at least");
        return create(cluster, info, Map.of("flush.messages", "1"));
    }

    /// A topic with default settings.
    static KafkaTopic standard(KafkaCluster cluster) throws IOException, InterruptedException {
        SystemInfo info =
                new SystemInfo(
                        "kafka",
                        cluster.version(),
                        CLIENT,
                        false,
                        "nothing: in memory of every in-sync node of 3, 2 at least");
        return create(cluster, info, Map.of());
    }

    private static KafkaTopic create(
            KafkaCluster cluster, SystemInfo info, Map<String, String> settings)
            throws IOException, InterruptedException {
        Map<String, String> all = new HashMap<>(settings);
        all.put("min.insync.replicas", "2");
        cluster.createTopic(info.name(), 1, all);
        return new KafkaTopic(
                cluster,
                info,
                producer(cluster, Map.of(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES)),
                producer(cluster, Map.of(ProducerConfig.LINGER_MS_CONFIG, 0)),
                new EventClients(cluster.brokers(info.name(), all)));
    }

    private static KafkaProducer<byte[], byte[]> producer(
            KafkaCluster cluster, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(cluster.clientSettings());
        all.putAll(settings);
        all.put(ProducerConfig.ACKS_CONFIG, "all");
        return new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
    }

    @Override
    public SystemInfo info() {
        return info;
    }

    @Override
    public double batchedRate(Supplier<byte[]> values, Duration time) throws IOException {
        AckCounter acks = new AckCounter();
        long end = System.nanoTime() + time.toNanos();
        do {
            var record = new ProducerRecord<byte[], byte[]>(info.name(), values.get());
            var _ = batches.send(record, (_, failure) -> acks.done(1, failure));
        } while (System.nanoTime() - end < 0);
        batches.flush();
        return acks.rate();
    }

    @Override
    public void append(byte[] value) throws IOException, InterruptedException {
        try {
            singles.send(new ProducerRecord<>(info.name(), value)).get();
        } catch (ExecutionException failure) {
            throw new IOException("an append failed", failure.getCause());
        }
    }

    @Override
    public double readRate(Duration time) throws IOException {
        try {
            return read(time);
        } catch (KafkaException failure) {
            throw new IOException("reading failed", failure);
        }
    }

    private double read(Duration time) {
        TopicPartition partition = new TopicPartition(info.name(), 0);
        Map<String, Object> settings = Map.copyOf(cluster.clientSettings());
        try (var consumer =
                new KafkaConsumer<>(
                        settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            long last = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            consumer.seekToBeginning(List.of(partition));
            long start = System.nanoTime();
            long count = 0;
            while (count < last && System.nanoTime() - start < time.toNanos()) {
                count += consumer.poll(Duration.ofMillis(100)).count();
            }
            return count / ((System.nanoTime() - start) / 1e9);
        }
    }

    @Override
    public OptionalDouble rebalanceSeconds() throws IOException, InterruptedException {
        return OptionalDouble.of(Rebalance.seconds(cluster));
    }

    @Override
    public Optional<EventClients> events() {
        return Optional.of(events);
    }

    @Override
    public void killLeader() throws IOException, InterruptedException {
        Server leader = cluster.leader(info.name());
        killed = List.of(leader);
        leader.kill();
    }

    @Override
    public void restoreKilled() throws IOException, InterruptedException {
        for (Server each : killed) {
            each.restart();
        }
        killed = List.of();
        cluster.awaitInSync(info.name());
    }

    @Override
    public List<Long> processes() {
        return cluster.servers().stream().map(Server::id).toList();
    }

    @Override
    public void close() {
        events.close();
        batches.close(Duration.ZERO);
        singles.close(Duration.ZERO);
    }
}
