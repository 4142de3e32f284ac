package proglog.loadbalance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;

/// The partitions of a topic, as far as this client knows. The list only grows. Thread-safe.
final class KnownPartitions {

    private static final Logger logger = LoggerFactory.getLogger(KnownPartitions.class);
    private static final Duration REFRESH_PERIOD = Duration.ofSeconds(5);
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final Duration WAIT_AFTER_IDLE = Duration.ofSeconds(1);

    private final String topic;
    private final Logs logs;
    private final UnaryOperator<NamedLog> view;
    private final AtomicBoolean isRefreshing = new AtomicBoolean();
    private volatile List<NamedLog> known = List.of(); // written under this
    private volatile long askedAt = System.nanoTime();

    private KnownPartitions(String topic, Logs logs, UnaryOperator<NamedLog> view) {
        this.view = view;
        this.topic = topic;
        this.logs = logs;
    }

    static KnownPartitions find(String topic, Logs logs) {
        if (topic.contains(":")) {
            throw new IllegalArgumentException(
                    "'%s' is not the name of a topic: a name with a colon refers to a single log"
                            .formatted(topic));
        }
        KnownPartitions partitions = new KnownPartitions(topic, logs, UnaryOperator.identity());
        // A list would not say whether the topic is missing, or hidden by the ACL.
        partitions.known = List.of(logs.open(topic));
        var unused = partitions.refresh();
        return partitions;
    }

    /// The same partitions, each as `other` shows it.
    KnownPartitions viewedAs(UnaryOperator<NamedLog> other) {
        KnownPartitions viewed = new KnownPartitions(topic, logs, other);
        viewed.known = known.stream().map(other).toList();
        viewed.askedAt = askedAt;
        return viewed;
    }

    /// Asks a node for the partitions. One that is cut off may not know the latest.
    List<NamedLog> refresh() {
        return refresh(logs.list());
    }

    /// All partitions, as a majority of the nodes confirms them.
    List<NamedLog> confirm() {
        return refresh(logs.list(false));
    }

    private List<NamedLog> refresh(ListLogsResponse listed) {
        Map<String, LogInfo> all = new HashMap<>();
        listed.getLogsList().forEach(log -> all.put(log.getName(), log));
        List<NamedLog> found = new ArrayList<>(known);
        LogInfo first = all.get(topic);
        if (first == null || first.getId() != found.getFirst().id()) {
            var unused = found.getFirst().offsets(); // fails if the topic is deleted or forbidden
            return known;
        }
        List<LogInfo> added = new ArrayList<>();
        for (int partition = found.size(); all.containsKey(name(partition)); partition++) {
            added.add(all.get(name(partition)));
        }
        found.addAll(FanOut.CALLS.map(added, log -> view.apply(logs.openListed(log))));
        return learn(found);
    }

    private String name(int partition) {
        return topic + ":" + partition;
    }

    private synchronized List<NamedLog> learn(List<NamedLog> found) {
        askedAt = System.nanoTime();
        if (found.size() > known.size()) {
            known = List.copyOf(found);
        }
        return known;
    }

    /// The known partitions, which are refreshed in the background. The first call after a long
    /// pause waits briefly for that, so that a rare send does not use an old number of partitions.
    List<NamedLog> recent() {
        long age = System.nanoTime() - askedAt;
        if (age > REFRESH_PERIOD.toNanos() && isRefreshing.compareAndSet(false, true)) {
            Thread lookup = Thread.ofVirtual().name("partitions").start(this::lookForMore);
            try {
                var unused = lookup.join(age > IDLE.toNanos() ? WAIT_AFTER_IDLE : Duration.ZERO);
            } catch (InterruptedException interrupt) {
                Thread.currentThread().interrupt();
            }
        }
        return known;
    }

    private void lookForMore() {
        try {
            if (logs.exists(name(known.size()))) {
                var unused = refresh();
            }
        } catch (RuntimeException failure) {
            logger.debug("cannot look for new partitions of '{}'", topic, failure);
        } finally {
            askedAt = System.nanoTime();
            isRefreshing.set(false);
        }
    }
}
