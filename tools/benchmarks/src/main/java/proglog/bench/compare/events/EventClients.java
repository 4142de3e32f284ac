package proglog.bench.compare.events;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import proglog.bench.Await;
import proglog.bench.ProcessorTime;
import proglog.bench.RawFiles;
import proglog.bench.Samples;

/// Measures turns of event loads on one system. Loads with as many partitions share a topic, so
/// that few idle replicas add to the nodes' CPU time. For one thread only.
public final class EventClients implements AutoCloseable {

    /// How many producers commit in [#concurrentTransactions].
    public static final int PRODUCERS = 32;

    private static final int SHARED_PARTITIONS = 12;
    private static final Duration QUIET = Duration.ofMillis(100);
    private static final int IDLE_BYTES = 1024; // Kafka's metadata log never stops growing

    private final Brokers brokers;
    private final Map<Integer, String> topics = new HashMap<>(); // by their partitions
    private final Map<EventLoad, EventStream> streams = new HashMap<>();
    private Optional<SmallTransactions> transactions = Optional.empty();
    private Optional<TransactionalProducers> producers = Optional.empty();

    /// The figures of one turn.
    ///
    /// @param writeRate acknowledged records per second
    /// @param writeMicros CPU time of all nodes per record written
    /// @param readRate records per second
    /// @param readMicros CPU time of all nodes per record read
    /// @param diskBytes per record and replica
    public record Throughput(
            double writeRate,
            double writeMicros,
            double readRate,
            double readMicros,
            double diskBytes) {}

    /// The figures of one turn of [EventLoad#STEADY].
    ///
    /// @param millis the end-to-end latencies
    /// @param cores CPU time of all nodes per elapsed time
    public record Steady(Samples millis, double cores) {}

    /// The figures of one turn of small transactions.
    ///
    /// @param rate committed transactions per second
    /// @param millis from each call of `commitTransaction` until the consumer had all its records
    public record Transactions(double rate, Samples millis) {}

    /// Connects when a load first runs.
    public EventClients(Brokers brokers) {
        this.brokers = brokers;
    }

    /// Writes for about `writing`, then reads those records for at least `reading`.
    public Throughput throughput(EventLoad load, Duration writing, Duration reading)
            throws IOException, InterruptedException {
        EventStream stream = stream(load);
        EventReader reader = stream.readerFromHere();
        long bytesBefore = StoredBytes.below(brokers.dataDirectories());

        double cpuBefore = cpuMicros();
        long start = System.nanoTime();
        long written = stream.write(writing);
        double writeRate = written / RawFiles.seconds(start);
        double bytes = (double) (awaitStored() - bytesBefore);

        double cpuBetween = cpuMicros();
        start = System.nanoTime();
        long read = reader.read(written, reading);
        double readRate = read / RawFiles.seconds(start);
        return new Throughput(
                writeRate,
                Math.max(1, cpuBetween - cpuBefore) / written,
                readRate,
                Math.max(1, cpuMicros() - cpuBetween) / read,
                bytes / written / brokers.dataDirectories().size());
    }

    /// Runs [EventLoad#STEADY] for `time`.
    public Steady steady(Duration time) throws IOException, InterruptedException {
        EventStream stream = stream(EventLoad.STEADY);
        double cpuBefore = cpuMicros();
        long start = System.nanoTime();
        Samples millis = stream.steadyMillis(time);
        double micros = RawFiles.seconds(start) * 1e6;
        return new Steady(millis, Math.max(1, cpuMicros() - cpuBefore) / micros);
    }

    /// Commits small transactions for `time`.
    public Transactions transactions(Duration time) throws IOException, InterruptedException {
        if (transactions.isEmpty()) {
            String topic = topic(SmallTransactions.PARTITIONS);
            var producer = producer(Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, topic));
            var consumer =
                    consumer(
                            Map.of(
                                    ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                                    "read_committed",
                                    ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                                    "earliest"),
                            topic,
                            SmallTransactions.PARTITIONS);
            transactions = Optional.of(new SmallTransactions(topic, producer, consumer));
            producer.initTransactions();
        }
        return transactions.orElseThrow().run(time);
    }

    /// Lets many producers commit small transactions for `time`, and returns how many a second.
    public double concurrentTransactions(Duration time) throws IOException, InterruptedException {
        if (producers.isEmpty()) {
            String topic = brokers.topics().create(SHARED_PARTITIONS);
            producers =
                    Optional.of(
                            new TransactionalProducers(
                                    brokers.clientSettings(), PRODUCERS, topic, SHARED_PARTITIONS));
        }
        return producers.orElseThrow().rate(time);
    }

    /// Profiles the nodes for `time` while `load` writes, and again while it reads. The names of
    /// the profiles begin with `system`.
    public void profile(EventLoad load, Duration time, Profiler profiler, String system)
            throws IOException, InterruptedException {
        String name = system + "-" + load.name();
        EventStream stream = stream(load);
        EventReader reader = stream.readerFromHere();
        profiler.start(brokers.processes().get());
        if (load.equals(EventLoad.STEADY)) {
            var _ = stream.steadyMillis(time);
            profiler.stop(brokers.processes().get(), name);
            return;
        }
        long written = stream.write(time);
        var _ = awaitStored();
        profiler.stop(brokers.processes().get(), name + "-write");
        profiler.start(brokers.processes().get());
        var _ = reader.read(written, time);
        profiler.stop(brokers.processes().get(), name + "-read");
    }

    private double cpuMicros() {
        return ProcessorTime.of(brokers.processes().get()).toNanos() / 1e3;
    }

    // A majority acknowledges, so the third replica may still be writing. That belongs to the
    // write.
    private long awaitStored() throws IOException, InterruptedException {
        AtomicLong last = new AtomicLong(-IDLE_BYTES);
        Await.until(
                "the nodes' files stop growing",
                Await.TIMEOUT,
                QUIET,
                () -> {
                    long now = StoredBytes.below(brokers.dataDirectories());
                    return now - last.getAndSet(now) < IDLE_BYTES;
                });
        return last.get();
    }

    private EventStream stream(EventLoad load) throws IOException, InterruptedException {
        String topic = topic(load.partitions());
        // The fetch at the end of one pass would delay the next pass by half a second.
        Map<String, String> reading =
                load.equals(EventLoad.STEADY)
                        ? Map.of()
                        : Map.of(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, "0");
        return streams.computeIfAbsent(
                load,
                _ ->
                        new EventStream(
                                topic,
                                producer(load.producer()),
                                consumer(reading, topic, load.partitions())));
    }

    private String topic(int partitions) throws IOException, InterruptedException {
        String topic = topics.get(partitions);
        if (topic == null) {
            topic = brokers.topics().create(partitions);
            topics.put(partitions, topic);
        }
        return topic;
    }

    private KafkaProducer<byte[], byte[]> producer(Map<String, String> own) {
        Map<String, Object> settings = new HashMap<>(brokers.clientSettings());
        settings.putAll(own);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private KafkaConsumer<byte[], byte[]> consumer(
            Map<String, String> own, String topic, int partitions) {
        Map<String, Object> settings = new HashMap<>(brokers.clientSettings());
        settings.putAll(own);
        var consumer =
                new KafkaConsumer<>(
                        settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(
                IntStream.range(0, partitions)
                        .mapToObj(partition -> new TopicPartition(topic, partition))
                        .toList());
        return consumer;
    }

    @Override
    public void close() {
        streams.values().forEach(EventStream::close);
        transactions.ifPresent(SmallTransactions::close);
        producers.ifPresent(TransactionalProducers::close);
    }
}
