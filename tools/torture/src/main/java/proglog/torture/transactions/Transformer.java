package proglog.torture.transactions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;

/// A member of a group that consumes inputs, and produces one result for each, with its offsets in
/// the same transaction. Now and then it leaves the group and joins again. For one thread only.
final class Transformer implements ConsumerRebalanceListener {

    /// The groups, each named after its `group.protocol`.
    static final List<String> GROUPS = List.of("classic", "consumer");

    private static final int TRANSACTIONS_PER_MEMBERSHIP = 60; // on average

    // An abandoned transaction keeps offsets pending until its timeout. When this call times out,
    // Kafka's consumer of KIP-848 prints a stack overflow.
    private static final Duration PENDING = Duration.ofMinutes(1);

    private final String group;
    private final Application application;
    private final Topics topics;
    private final Random random;
    private final Recorder recorder;

    Transformer(
            String group,
            Application application,
            Topics topics,
            Random random,
            Recorder recorder) {
        this.group = group;
        this.application = application;
        this.topics = topics;
        this.random = random;
        this.recorder = recorder;
    }

    void run(Crew crew) throws InterruptedException {
        try (application) {
            while (!crew.isStopping()) {
                // The offsets that a new consumer fetches are final only once a producer is ready.
                if (application.isReady()) {
                    runAsMember(crew);
                }
            }
        }
    }

    private void runAsMember(Crew crew) throws InterruptedException {
        KafkaConsumer<String, String> consumer = topics.connect(settings());
        try {
            consumer.subscribe(List.of(Topics.INPUT), this);
            int left = 1 + random.nextInt(2 * TRANSACTIONS_PER_MEMBERSHIP);
            while (!crew.isStopping() && (left > 0 || recorder.harness().isOver())) {
                ConsumerRecords<String, String> inputs = consumer.poll(Topics.POLL);
                if (!inputs.isEmpty()) {
                    left--;
                    transform(inputs, consumer);
                    rewind(consumer, crew);
                }
            }
        } catch (InterruptException interrupt) {
            throw interrupt;
        } catch (KafkaException failure) {
            recorder.failed(application.name(), failure);
            Thread.sleep(Topics.POLL);
        } finally {
            consumer.close(CloseOptions.timeout(Topics.CALL));
        }
    }

    private Map<String, Object> settings() {
        Map<String, Object> own = new HashMap<>();
        own.put("group.id", group);
        own.put("group.protocol", group);
        own.put("client.id", application.name());
        own.put("max.poll.records", 50);
        own.put("fetch.max.wait.ms", 100); // a seek waits for the fetch in flight
        if (group.equals("classic")) {
            own.put("session.timeout.ms", 10_000);
            own.put("heartbeat.interval.ms", 1_000);
        }
        return own;
    }

    private void transform(
            ConsumerRecords<String, String> inputs, KafkaConsumer<String, String> consumer)
            throws InterruptedException {
        var offsets = new ProducerSession.Offsets(inputs.nextOffsets(), consumer.groupMetadata());
        List<Write> results = new ArrayList<>();
        for (ConsumerRecord<String, String> input : inputs) {
            Seen seen = Seen.of(input, recorder.harness().now());
            recorder.consumed(seen);
            TopicPartition to = Topics.RESULTS.get(random.nextInt(Topics.RESULTS.size()));
            results.add(Write.result(to, group, seen.id()));
        }
        if (application.transact(results, Optional.of(offsets))) {
            recorder.harness().count("transactions committed with offsets of the group " + group);
        }
    }

    // Only the committed offsets tell whether a transaction with an unknown outcome has happened.
    // After a commit, too: offsets that a late request has changed then lose or repeat results.
    private void rewind(KafkaConsumer<String, String> consumer, Crew crew)
            throws InterruptedException {
        while (!crew.isStopping()) {
            try {
                if (application.isReady()) {
                    var assigned = consumer.assignment();
                    var committed = consumer.committed(assigned, PENDING);
                    for (TopicPartition partition : assigned) {
                        var told = committed.get(partition);
                        consumer.seek(partition, told == null ? 0 : told.offset());
                    }
                    return;
                }
            } catch (TimeoutException failure) { // the offsets are pending, or a node is down
                recorder.failed(application.name(), failure);
            }
        }
    }

    // With a listener, a consumer of KIP-848 gives partitions up only within a poll, and so never
    // while a transaction has their records.
    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        recorder.harness().note("%s gives up %s".formatted(application.name(), partitions));
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        recorder.harness().note("%s gets %s".formatted(application.name(), partitions));
        recorder.harness().count("assignments to members of the group " + group);
    }
}
