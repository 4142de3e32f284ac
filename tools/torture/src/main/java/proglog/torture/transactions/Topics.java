package proglog.torture.transactions;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;
import proglog.torture.progress.Wait;

/// The topics of the transactions, and consumers of their committed records. Immutable.
///
/// @param settings those of a client
record Topics(Map<String, Object> settings) {

    static final String INPUT = "inputs";
    static final List<TopicPartition> INPUTS = partitions(INPUT, 3);
    static final List<TopicPartition> RESULTS = partitions("results", 2);
    static final List<TopicPartition> COMPACTED = partitions("compacted-inputs", 12);
    static final List<TopicPartition> ALL =
            Stream.of(INPUTS, RESULTS, COMPACTED).flatMap(List::stream).toList();

    private static final String RESULTS_OF = "results-of-";

    static final Duration POLL = Duration.ofMillis(200);
    static final Duration CALL = Duration.ofSeconds(5);

    private static final Map<String, String> KEEPS = Map.of("retention.bytes", "-1");
    private static final Map<String, String> COMPACTS =
            Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "1000");
    private static final Duration TURN = Duration.ofSeconds(2);
    private static final int BUSY = 3;

    /// One of the compacted partitions that are written at the time `nanos`. The others are quiet,
    /// so that a follower's waiting entries can catch up with a snapshot.
    static TopicPartition busyCompacted(long nanos, Random random) {
        long turn = nanos / TURN.toNanos() + random.nextInt(BUSY);
        return COMPACTED.get(Math.floorMod(turn, COMPACTED.size()));
    }

    /// Where the group of an [OtherClient] writes the value of each input.
    static TopicPartition resultsOf(String group) {
        return new TopicPartition(RESULTS_OF + group, 0);
    }

    /// The group whose [#resultsOf] are in `partition`, if there is one.
    static Optional<String> groupOf(TopicPartition partition) {
        return Optional.of(partition.topic())
                .filter(topic -> topic.startsWith(RESULTS_OF))
                .map(topic -> topic.substring(RESULTS_OF.length()));
    }

    private static List<TopicPartition> partitions(String topic, int count) {
        return IntStream.range(0, count).mapToObj(i -> new TopicPartition(topic, i)).toList();
    }

    void create(List<String> otherGroups) throws IOException, InterruptedException {
        try (Admin admin = Admin.create(settings)) {
            create(admin, INPUTS, KEEPS);
            create(admin, RESULTS, KEEPS);
            create(admin, COMPACTED, COMPACTS);
            for (String group : otherGroups) {
                create(admin, List.of(resultsOf(group)), KEEPS);
            }
        }
    }

    private static void create(
            Admin admin, List<TopicPartition> partitions, Map<String, String> configs)
            throws IOException, InterruptedException {
        String name = partitions.getFirst().topic();
        NewTopic topic =
                new NewTopic(name, Optional.of(partitions.size()), Optional.empty())
                        .configs(configs);
        try {
            admin.createTopics(List.of(topic)).all().get();
        } catch (ExecutionException failure) {
            if (!(failure.getCause() instanceof TopicExistsException)) { // by an attempt in doubt
                throw new IOException(
                        "the topic %s cannot be created: %s".formatted(name, failure.getCause()),
                        failure);
            }
        }
    }

    /// A consumer with `read_committed` and `more` settings; the caller closes it.
    KafkaConsumer<String, String> connect(Map<String, Object> more) {
        Map<String, Object> own = new HashMap<>(settings);
        own.put("isolation.level", "read_committed");
        own.put("enable.auto.commit", false);
        own.put("auto.offset.reset", "earliest");
        own.putAll(more);
        return new KafkaConsumer<>(own, new StringDeserializer(), new StringDeserializer());
    }

    /// The committed records below `ends`; empty if the reader stalls.
    Optional<List<Seen>> read(Map<TopicPartition, Long> ends, Recorder recorder) {
        Wait wait = recorder.harness().patience().begin();
        List<Seen> log = new ArrayList<>();
        try (var consumer = connect(Map.of())) {
            consumer.assign(ends.keySet());
            while (!wait.hasPassed()) {
                try {
                    consumer.poll(POLL)
                            .forEach(it -> log.add(Seen.of(it, recorder.harness().now())));
                    wait.reach(log.size());
                    if (ends.entrySet().stream()
                            .allMatch(end ->
                                    consumer.position(end.getKey(), CALL) >= end.getValue())) {
                        return Optional.of(log);
                    }
                } catch (TimeoutException failure) {
                    recorder.failed("the last reader", failure);
                }
            }
        }
        return Optional.empty();
    }

    /// The [#offsets] of those of `groups` that tell them.
    Map<String, Map<TopicPartition, Long>> offsets(List<String> groups, Recorder recorder) {
        Wait wait = recorder.harness().patience().begin();
        Map<String, Map<TopicPartition, Long>> offsets = new HashMap<>();
        for (String group : groups) {
            do {
                offsets(group, recorder).ifPresent(told -> offsets.put(group, told));
            } while (!offsets.containsKey(group) && !wait.hasPassed());
        }
        return offsets;
    }

    /// The stable offsets of `group` in the inputs, with 0 for none; empty if the call fails.
    Optional<Map<TopicPartition, Long>> offsets(String group, Recorder recorder) {
        try (var consumer = connect(Map.of("group.id", group))) {
            Map<TopicPartition, Long> offsets = new HashMap<>();
            INPUTS.forEach(partition -> offsets.put(partition, 0L));
            consumer.committed(offsets.keySet(), CALL)
                    .forEach((partition, told) ->
                            offsets.put(partition, told == null ? 0 : told.offset()));
            return Optional.of(offsets);
        } catch (TimeoutException failure) {
            recorder.failed("the offsets of " + group, failure);
            return Optional.empty();
        }
    }
}
