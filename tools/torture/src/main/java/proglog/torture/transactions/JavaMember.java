package proglog.torture.transactions;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// The program of an [OtherMember] for Java's client 3, so it may call only what that client has.
/// Any error of the consumer other than a timeout ends it. For one thread only.
final class JavaMember {

    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration CALL = Duration.ofSeconds(15);

    private final Map<String, Object> settings = new HashMap<>();
    private final String inputs;
    private final String results;
    private final Random random = new Random();
    private final Queue<String> topics = new ConcurrentLinkedQueue<>();
    private Optional<KafkaProducer<String, String>> producer = Optional.empty();
    private volatile boolean isOver; // only ever becomes true

    private JavaMember(String servers, String group, String name, String inputs, String results) {
        this.inputs = inputs;
        this.results = results;
        settings.put("bootstrap.servers", servers);
        settings.put("client.id", name);
        settings.put("request.timeout.ms", 5_000);
        settings.put("metadata.max.age.ms", 5_000);
        settings.put("group.id", group);
        settings.put("session.timeout.ms", 10_000);
        settings.put("heartbeat.interval.ms", 1_000);
        settings.put("isolation.level", "read_committed");
        settings.put("enable.auto.commit", false);
        settings.put("auto.offset.reset", "earliest");
        settings.put("fetch.max.wait.ms", 100);
        settings.put("transactional.id", name);
        settings.put("transaction.timeout.ms", 5_000);
        settings.put("max.block.ms", CALL.toMillis());
        settings.put("delivery.timeout.ms", (int) CALL.toMillis());
    }

    /// Runs a member with the arguments that [OtherMember] describes.
    public static void main(String... arguments) throws IOException, InterruptedException {
        Properties client = new Properties(); // the class that reads it has moved between releases
        try (var in = JavaMember.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            client.load(in);
        }
        IO.println("is Java's client " + client.getProperty("version"));
        var member =
                new JavaMember(
                        arguments[0], arguments[1], arguments[2], arguments[3], arguments[4]);
        Thread.ofPlatform().daemon().start(member::listen);
        member.run();
    }

    private void listen() {
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(topics::add);
        isOver = true;
    }

    private void run() throws InterruptedException {
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            String told = "";
            while (!isOver) {
                Optional.ofNullable(topics.poll()).map(List::of).ifPresent(consumer::subscribe);
                if (consumer.subscription().isEmpty() || !hasProducer()) {
                    Thread.sleep(POLL);
                    continue;
                }
                List<ConsumerRecord<String, String>> batch = new ArrayList<>();
                consumer.poll(POLL).records(inputs).forEach(batch::add);
                String reads =
                        consumer.assignment().stream()
                                .filter(partition -> partition.topic().equals(inputs))
                                .map(partition -> " " + partition.partition())
                                .sorted()
                                .collect(Collectors.joining("", "reads", ""));
                if (!reads.equals(told)) {
                    IO.println(reads);
                    told = reads;
                }
                if (!batch.isEmpty()) {
                    resume(consumer, transform(batch, consumer));
                }
            }
        } finally {
            dropProducer();
        }
    }

    // Once it returns true, no earlier transaction of this member can still be decided to commit.
    private boolean hasProducer() {
        try {
            if (producer.isEmpty()) {
                producer =
                        Optional.of(
                                new KafkaProducer<>(
                                        settings, new StringSerializer(), new StringSerializer()));
                producer.get().initTransactions();
            }
        } catch (KafkaException failure) {
            IO.println(failure);
            dropProducer();
        }
        return producer.isPresent();
    }

    private void dropProducer() {
        producer.ifPresent(own -> own.close(Duration.ZERO));
        producer = Optional.empty();
    }

    // Returns the partitions of the batch.
    private Set<TopicPartition> transform(
            List<ConsumerRecord<String, String>> batch, KafkaConsumer<String, String> consumer)
            throws InterruptedException {
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        batch.forEach(input ->
                next.put(
                        new TopicPartition(inputs, input.partition()),
                        new OffsetAndMetadata(input.offset() + 1)));
        KafkaProducer<String, String> own = producer.orElseThrow();
        try {
            own.beginTransaction();
            for (Future<?> sent :
                    batch.stream()
                            .map(input -> own.send(new ProducerRecord<>(results, input.value())))
                            .toList()) {
                var _ = sent.get();
            }
            own.sendOffsetsToTransaction(next, consumer.groupMetadata());
            if (random.nextInt(4) == 0) {
                own.abortTransaction();
                IO.println("aborted");
            } else {
                own.commitTransaction();
                IO.println("committed");
            }
        } catch (KafkaException | IllegalStateException | ExecutionException failure) {
            IO.println(failure);
            dropProducer();
        }
        return next.keySet();
    }

    private void resume(KafkaConsumer<String, String> consumer, Set<TopicPartition> partitions)
            throws InterruptedException {
        while (!isOver) {
            Thread.sleep(POLL); // which also leaves the processors to the nodes
            try {
                if (hasProducer()) {
                    consumer.committed(partitions, CALL)
                            .forEach((partition, told) ->
                                    consumer.seek(partition, told == null ? 0 : told.offset()));
                    return;
                }
            } catch (TimeoutException failure) { // the offsets are pending, or a node is down
                IO.println(failure);
            }
        }
    }
}
