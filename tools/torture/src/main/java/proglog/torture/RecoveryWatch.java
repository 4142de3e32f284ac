package proglog.torture;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceResponse;
import proglog.Deadline;

/// Measures how long a cluster with topics takes to recover: until every partition of a topic has
/// acknowledged an append, and until every node is ready. One thread measures at a time.
///
/// It sends its appends to every node, so the times do not include a client's backoff or its search
/// for the leaders.
final class RecoveryWatch {

    private static final String TOPIC = "wide";
    private static final Duration COMMIT = Duration.ofSeconds(3); // then it asks again
    private static final Duration RETRY = Duration.ofMillis(200);

    private final RecoveryGoal goal;
    private final TortureCluster cluster;
    private final ClusterObserver observer;
    private final History history;
    private final ViolationLog violations;
    private final List<RecoveryTimes> measured = new CopyOnWriteArrayList<>();
    private volatile Optional<SSLContext> tls = Optional.empty(); // set once, by start
    private volatile Map<Integer, Acknowledged> earlier = Map.of(); // by the last measurement

    private record Acknowledged(long offset, long nanos) {}

    RecoveryWatch(
            TortureSettings settings,
            TortureCluster cluster,
            ClusterObserver observer,
            History history,
            ViolationLog violations) {
        this.goal = settings.goal();
        this.cluster = cluster;
        this.observer = observer;
        this.history = history;
        this.violations = violations;
    }

    /// Creates the topic.
    void start(PartitionOperator operator) throws IOException, InterruptedException {
        var _ = operator.create(TOPIC, goal.partitions());
        tls = Optional.of(KafkaSocket.tls(KafkaClients.settings(cluster, "root")));
    }

    /// Measures a recovery that begins now, and returns whether the cluster has recovered. Before
    /// [#start] there is nothing to measure.
    ///
    /// @param after the faults that have just been healed
    boolean measure(String after) throws IOException, InterruptedException {
        if (tls.isEmpty()) {
            return true;
        }
        long healed = history.now();
        Map<Integer, Acknowledged> appended = new ConcurrentHashMap<>();
        List<Thread> producers = new ArrayList<>();
        try {
            for (TortureNode node : cluster.voters()) {
                producers.add(Thread.ofVirtual().name(TOPIC).start(() -> produce(node, appended)));
            }
            if (!observer.awaitAllReady()) {
                return fails(
                        RecoveryTimes.READY,
                        "the recovery has stalled after %s; %s"
                                .formatted(after, appendsSince(healed, appended)));
            }
            long ready = history.now();
            if (!observer.awaitSupervised(
                    () -> lacking(appended).isEmpty(), () -> List.of(appended.size()))) {
                return fails(
                        RecoveryTimes.APPENDS,
                        "not %s after %s".formatted(lacking(appended), after));
            }
            note(new RecoveryTimes(after, millis(last(appended) - healed), millis(ready - healed)));
            requireGrowth(appended);
            return true;
        } finally {
            producers.forEach(Thread::interrupt);
            for (Thread producer : producers) {
                producer.join();
            }
        }
    }

    private String appendsSince(long healed, Map<Integer, Acknowledged> appended) {
        int lacking = lacking(appended).size();
        return lacking > 0
                ? "%s of %s partitions have taken no append".formatted(lacking, goal.partitions())
                : "every partition took an append within %s ms"
                        .formatted(millis(last(appended) - healed));
    }

    private static long last(Map<Integer, Acknowledged> appended) {
        return appended.values().stream().mapToLong(Acknowledged::nanos).max().orElse(0);
    }

    private static long millis(long nanos) {
        return Duration.ofNanos(nanos).toMillis();
    }

    private boolean fails(String promise, String evidence) throws IOException {
        violations.add(promise, evidence);
        violations.dumpThreads();
        return false;
    }

    private void note(RecoveryTimes times) {
        history.note(times.toString());
        measured.add(times);
        times.violations(goal).forEach(violations::add);
    }

    // A partition that has lost its last records would give their offsets to new ones.
    private void requireGrowth(Map<Integer, Acknowledged> appended) {
        earlier.forEach((partition, before) -> {
            long offset = appended.getOrDefault(partition, before).offset();
            if (offset <= before.offset()) {
                violations.add(
                        "no acknowledged record is lost",
                        "%s:%s has acknowledged the offset %s after %s"
                                .formatted(TOPIC, partition, offset, before.offset()));
            }
        });
        earlier = appended;
    }

    private List<Integer> lacking(Map<Integer, Acknowledged> appended) {
        return IntStream.range(0, goal.partitions())
                .filter(partition -> !appended.containsKey(partition))
                .boxed()
                .toList();
    }

    // Until it is interrupted, or no partition is left. A node rejects what it does not lead.
    private void produce(TortureNode node, Map<Integer, Acknowledged> appended) {
        do {
            try (KafkaSocket socket = KafkaSocket.connect(node, tls.orElseThrow())) {
                do {
                    List<Integer> left = lacking(appended);
                    if (left.isEmpty()) {
                        return;
                    }
                    var request = KafkaSocket.produce(TOPIC, left, COMMIT);
                    take((ProduceResponse) socket.call(request), appended);
                } while (Deadline.never().pause(RETRY));
            } catch (IOException _) {
                // the node is starting, or has ended
            }
        } while (Deadline.never().pause(RETRY));
    }

    private void take(ProduceResponse response, Map<Integer, Acknowledged> appended) {
        response.data().responses().stream()
                .flatMap(topic -> topic.partitionResponses().stream())
                .filter(partition -> partition.errorCode() == Errors.NONE.code())
                .forEach(partition ->
                        appended.putIfAbsent(
                                partition.index(),
                                new Acknowledged(partition.baseOffset(), history.now())));
    }

    /// All recoveries so far.
    List<RecoveryTimes> measured() {
        return List.copyOf(measured);
    }
}
