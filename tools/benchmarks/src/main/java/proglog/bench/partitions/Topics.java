package proglog.bench.partitions;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import proglog.Deadline;
import proglog.bench.Await;
import proglog.bench.compare.others.ThreeBrokers;

/// Creates, describes and deletes topics with Kafka's admin client. For one thread only.
final class Topics implements AutoCloseable {

    private static final short REPLICAS = 3;
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int DESCRIBE_MILLIS = 10_000;

    private final ThreeBrokers brokers;
    private final Admin admin;
    private final Duration patience;

    private Topics(ThreeBrokers brokers, Admin admin, Duration patience) {
        this.brokers = brokers;
        this.admin = admin;
        this.patience = patience;
    }

    /// @param patience the limit of each method
    static Topics connect(ThreeBrokers brokers, Duration patience) {
        Map<String, Object> settings = new HashMap<>(brokers.clientSettings());
        settings.put("request.timeout.ms", (int) patience.toMillis());
        settings.put("default.api.timeout.ms", (int) patience.toMillis());
        return new Topics(brokers, Admin.create(settings), patience);
    }

    /// Creates topics with these numbers of partitions, with one request after the other.
    void create(Map<String, Integer> topics) throws IOException, InterruptedException {
        Deadline deadline = Deadline.after(patience);
        for (Map.Entry<String, Integer> topic : topics.entrySet()) {
            NewTopic asked = new NewTopic(topic.getKey(), topic.getValue(), REPLICAS);
            var _ =
                    get(
                            "creating " + asked.name(),
                            admin.createTopics(List.of(asked)).all(),
                            deadline);
        }
    }

    /// The same with one request for all.
    void createTogether(Map<String, Integer> topics) throws IOException, InterruptedException {
        List<NewTopic> asked =
                topics.entrySet().stream()
                        .map(topic -> new NewTopic(topic.getKey(), topic.getValue(), REPLICAS))
                        .toList();
        var _ = get("creating topics", admin.createTopics(asked).all(), Deadline.after(patience));
    }

    /// Waits until these new topics are in sync, and each node lists its replicas. Kafka reports a
    /// full ISR before any broker has created a replica.
    void awaitCreated(Map<String, Integer> topics) throws IOException, InterruptedException {
        awaitInSync(topics.keySet());
        long wanted = REPLICAS * topics.values().stream().mapToLong(Integer::longValue).sum();
        Await.until(
                "three replicas of every partition on disk",
                patience,
                POLL,
                () -> storedReplicas(topics.keySet()) == wanted);
    }

    private long storedReplicas(Set<String> names) throws IOException, InterruptedException {
        brokers.requireAlive();
        Deadline deadline = Deadline.after(patience);
        List<Integer> ids =
                get("listing the nodes", admin.describeCluster().nodes(), deadline).stream()
                        .map(Node::id)
                        .toList();
        return get("listing the replicas", admin.describeLogDirs(ids).allDescriptions(), deadline)
                .values()
                .stream()
                .flatMap(directories -> directories.values().stream())
                .flatMap(directory -> directory.replicaInfos().keySet().stream())
                .filter(replica -> names.contains(replica.topic()))
                .count();
    }

    void delete(Collection<String> names) throws IOException, InterruptedException {
        var _ = get("deleting topics", admin.deleteTopics(names).all(), Deadline.after(patience));
    }

    /// Waits until each partition of these topics has had a leader and three in-sync replicas.
    void awaitInSync(Collection<String> names) throws IOException, InterruptedException {
        Set<String> left = new HashSet<>(names);
        Await.until(
                "three in-sync replicas of every partition",
                patience,
                POLL,
                () -> {
                    brokers.requireAlive();
                    for (TopicDescription topic : describe(left)) {
                        if (topic.partitions().stream().allMatch(Topics::isInSync)) {
                            left.remove(topic.name());
                        }
                    }
                    return left.isEmpty();
                });
    }

    private static boolean isInSync(TopicPartitionInfo partition) {
        return hasLeader(partition) && partition.isr().size() == REPLICAS;
    }

    private static boolean hasLeader(TopicPartitionInfo partition) {
        return partition.leader() != null && !partition.leader().isEmpty();
    }

    /// How many partitions of these topics each node leads, by the node's number.
    Map<Integer, Integer> leaderships(Collection<String> names)
            throws IOException, InterruptedException {
        Map<Integer, Integer> counts = new HashMap<>();
        describe(names).stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(Topics::hasLeader)
                .forEach(partition ->
                        counts.merge(brokers.numberOf(partition.leader()), 1, Integer::sum));
        return counts;
    }

    private Collection<TopicDescription> describe(Collection<String> names)
            throws IOException, InterruptedException {
        var options = new DescribeTopicsOptions().timeoutMs(DESCRIBE_MILLIS);
        var topics = admin.describeTopics(List.copyOf(names), options).allTopicNames();
        return get("describing topics", topics, Deadline.after(patience)).values();
    }

    private <T> T get(String what, KafkaFuture<T> result, Deadline deadline)
            throws IOException, InterruptedException {
        try {
            return result.get(Math.max(1, deadline.remainingNanos()), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failure) {
            throw new IOException("%s has failed: %s".formatted(what, failure.getCause()), failure);
        } catch (TimeoutException late) {
            throw new IOException(
                    "the limit of %s s has passed while %s".formatted(patience.toSeconds(), what),
                    late);
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
