package proglog.torture;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import proglog.Deadline;
import proglog.grpc.Parts;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.StoredMessage;
import proglog.security.TlsFiles;
import proglog.torture.progress.Patience;
import proglog.torture.progress.Wait;
import proglog.torture.transactions.Route;

/// Kafka's clients for Java in a run: a producer for each codec, and a group of two consumers. At
/// the end the topic is read through both Kafka's protocol and gRPC. For many threads.
final class KafkaClients {

    static final int PORT = 8405;
    static final String NAME = "kafka"; // of the topic and of the group
    static final int PARTITIONS = 2;

    private static final int CONSUMERS = 2;
    private static final int BURST = 12; // between two pauses: several batches are in flight
    private static final int BATCH_BYTES = 200; // about four records
    private static final int TURN = 3 * BURST; // records of a producer before the next one sends
    private static final int SINGLE_READS = 20; // of a partition
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration CALL =
            Duration.ofSeconds(5); // then a client gives a hanging node up

    private final Map<String, Object> settings;
    private final Supplier<Route> routes; // of the producers, and of each member
    private final List<PartitionLedger.Life> ledgers =
            new ArrayList<>(); // filled before the clients start
    private final PartitionOperator operator;
    private final long seed;
    private final ClientContext context;
    private final ViolationLog violations;
    private final List<KafkaHistory> histories =
            IntStream.range(0, PARTITIONS)
                    .mapToObj(number -> new KafkaHistory(NAME + "-" + number))
                    .toList();
    private volatile boolean isChecked; // set once, by the producer's thread

    KafkaClients(
            TortureCluster cluster,
            Supplier<Route> routes,
            PartitionOperator operator,
            long seed,
            ClientContext context,
            ViolationLog violations)
            throws IOException {
        this.routes = routes;
        this.operator = operator;
        this.seed = seed;
        this.context = context;
        this.violations = violations;
        this.settings = settings(cluster, "root");
    }

    /// The settings of a client that has the certificate of `principal`.
    static Map<String, Object> settings(TortureCluster cluster, String principal)
            throws IOException {
        TlsFiles files = TlsFiles.in(cluster.certificates(), principal);
        Map<String, Object> settings = new HashMap<>();
        settings.put(
                "bootstrap.servers",
                cluster.voters().stream().map(node -> node.host() + ":" + PORT).toList());
        settings.put("request.timeout.ms", (int) CALL.toMillis());
        settings.put("security.protocol", "SSL");
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", files.authority().toString());
        settings.put("ssl.keystore.type", "PEM");
        settings.put("ssl.keystore.certificate.chain", Files.readString(files.certificate()));
        settings.put("ssl.keystore.key", Files.readString(files.key()));
        return settings;
    }

    /// Creates the topic, and starts the clients.
    void start(ClientThreads clients, long pauseMillis) throws IOException, InterruptedException {
        NewTopic topic =
                new NewTopic(NAME, Optional.of(PARTITIONS), Optional.empty())
                        .configs(Map.of("retention.bytes", "-1"));
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(topic)).all().get();
        } catch (ExecutionException failure) {
            if (!(failure.getCause() instanceof TopicExistsException)) { // by an attempt in doubt
                throw new IOException("no topic for Kafka's clients", failure.getCause());
            }
        }
        for (int partition = 0; partition < PARTITIONS; partition++) {
            ledgers.add(context.ledger().created(logOf(partition)));
        }
        clients.add("Kafka's producer", () -> produceAndCheck(pauseMillis));
        for (int number = 1; number <= CONSUMERS; number++) {
            clients.add("Kafka's consumer " + number, this::consume);
        }
    }

    private static String logOf(int partition) {
        return partition == 0 ? NAME : NAME + ":" + partition;
    }

    private void produceAndCheck(long pauseMillis) throws InterruptedException {
        try {
            produce(pauseMillis);
            var _ =
                    context.patience()
                            .await(
                                    () -> histories.stream().allMatch(KafkaHistory::isDelivered),
                                    () ->
                                            List.of(
                                                    histories.stream()
                                                            .mapToLong(KafkaHistory::committed)
                                                            .sum()));
            for (int partition = 0; partition < PARTITIONS; partition++) {
                List<Long> numbers = readAll(partition);
                readThroughGrpc(partition, numbers);
                histories.get(partition).check(numbers).forEach(violations::add);
            }
        } finally {
            isChecked = true;
        }
    }

    // The producers take turns, so that each log has all codecs and its numbers still grow.
    private void produce(long pauseMillis) throws InterruptedException {
        List<String> codecs = KafkaRecords.codecs(seed);
        try (Route route = routes.get();
                Parts parts = new Parts()) {
            var producers =
                    codecs.stream()
                            .map(codec -> parts.add(producer(route, codec), KafkaProducer::close))
                            .toList();
            for (long number = 0; number % BURST != 0 || context.pause(pauseMillis); number++) {
                int turn = (int) (number / TURN % codecs.size());
                send(producers.get(turn), codecs.get(turn), number);
                if ((number + 1) % TURN == 0) {
                    producers.get(turn).flush();
                }
            }
        }
    }

    private KafkaProducer<byte[], Long> producer(Route route, String codec) {
        Map<String, Object> own = new HashMap<>(route.settings());
        own.put("delivery.timeout.ms", (int) Patience.CLIENT_TIMEOUT.toMillis());
        own.put("max.block.ms", Patience.CLIENT_TIMEOUT.toMillis());
        own.put("batch.size", BATCH_BYTES);
        own.put("linger.ms", 20);
        own.put("compression.type", codec);
        return new KafkaProducer<>(own, new ByteArraySerializer(), new LongSerializer());
    }

    private void send(KafkaProducer<byte[], Long> producer, String codec, long number) {
        int partition = (int) (number % PARTITIONS);
        var _ =
                producer.send(
                        KafkaRecords.toSend(NAME, partition, number),
                        (stored, failure) -> {
                            if (failure == null) {
                                acknowledged(partition, number, stored.offset());
                                context.figures()
                                        .count("records acknowledged with compression " + codec);
                            } else {
                                violations.add(
                                        "Kafka's producer gets through every fault",
                                        failure.toString());
                            }
                        });
    }

    private void acknowledged(int partition, long number, long offset) {
        histories.get(partition).acknowledged(number, offset);
        ledgers.get(partition).acknowledged(offset, KafkaRecords.value(number));
        context.figures().count("records acknowledged to Kafka's producer");
    }

    private KafkaConsumer<byte[], Long> consumer(Route route, Map<String, Object> more) {
        Map<String, Object> own = new HashMap<>(route.settings());
        own.putAll(more);
        own.put("enable.auto.commit", false);
        own.put("auto.offset.reset", "earliest");
        return new KafkaConsumer<>(own, new ByteArrayDeserializer(), new LongDeserializer());
    }

    private void consume() {
        try (Route route = routes.get();
                var consumer =
                        consumer(route, Map.of("group.id", NAME, "session.timeout.ms", 10_000))) {
            consumer.subscribe(List.of(NAME));
            while (!isChecked) {
                ConsumerRecords<byte[], Long> records = consumer.poll(POLL);
                for (ConsumerRecord<byte[], Long> record : records) {
                    histories.get(record.partition()).delivered(checked(record), record.offset());
                    context.figures().count("records that Kafka's group got");
                }
                if (!records.isEmpty()) {
                    commit(consumer, records.nextOffsets());
                }
                var _ = Deadline.never().pause(POLL);
            }
        }
    }

    private void commit(
            KafkaConsumer<byte[], Long> consumer, Map<TopicPartition, OffsetAndMetadata> next) {
        try {
            List<Long> known = histories.stream().map(KafkaHistory::committed).toList();
            consumer.committed(next.keySet(), CALL)
                    .forEach((place, told) ->
                            histories
                                    .get(place.partition())
                                    .wasTold(
                                            known.get(place.partition()),
                                            told == null ? 0 : told.offset()));
            consumer.commitSync(next, CALL);
            next.forEach((place, offset) -> {
                histories.get(place.partition()).committed(offset.offset());
                ledgers.get(place.partition()).saved("group:" + NAME, offset.offset());
            });
            context.figures().count("commits of Kafka's group");
        } catch (RetriableException | CommitFailedException | RebalanceInProgressException _) {
            // a later commit covers it, or the records come again
        }
    }

    private List<Long> readAll(int partition) {
        List<TopicPartition> place = List.of(new TopicPartition(NAME, partition));
        List<Long> numbers = new ArrayList<>();
        Wait wait = context.patience().begin();
        try (var consumer = consumer(Route.direct(settings), Map.of())) {
            consumer.assign(place);
            long end =
                    consumer.endOffsets(place, Patience.CLIENT_TIMEOUT)
                            .getOrDefault(place.getFirst(), 0L);
            while (numbers.size() < end && !wait.hasPassed()) {
                consumer.poll(POLL).forEach(record -> numbers.add(checked(record)));
                wait.reach(numbers.size());
            }
        }
        return numbers;
    }

    // Returns the record's number.
    private long checked(ConsumerRecord<byte[], Long> record) {
        histories
                .get(record.partition())
                .read(
                        "Kafka's consumer",
                        record.offset(),
                        record.value(),
                        Optional.of(KafkaRecords.received(record)));
        return record.value();
    }

    // All records as a stream, then single ones, most of which are inside a batch.
    private void readThroughGrpc(int partition, List<Long> numbers) throws InterruptedException {
        KafkaHistory history = histories.get(partition);
        NamedLog log = operator.client().log(logOf(partition));
        try (var consumer = log.consumer(0)) {
            for (int offset = 0; offset < numbers.size(); offset++) {
                var found = consumer.poll(Patience.CLIENT_TIMEOUT).map(StoredMessage::message);
                history.read("a gRPC stream", offset, numbers.get(offset), found);
                if (found.isEmpty()) {
                    return;
                }
                context.figures().count("records of Kafka's producers compared through gRPC");
            }
        }
        Random random = new Random(seed + partition);
        for (int i = 0; i < Math.min(SINGLE_READS, numbers.size()); i++) {
            int offset = random.nextInt(numbers.size());
            var found = Optional.of(log.read(offset).message());
            history.read("a gRPC read", offset, numbers.get(offset), found);
        }
    }
}
