package proglog.bench.partitions;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/// The sizes and times of a run. Immutable.
///
/// @param partitions all partitions of the full cluster
/// @param busy how many of them the load writes to
/// @param window the length of an idle window, and of all measured turns of the load together
/// @param warmUp the longest time for which the first load warms up the JVMs
/// @param isQuick whether the run takes fewer samples, and gives up sooner
record Plan(int partitions, int busy, Duration window, Duration warmUp, boolean isQuick) {

    static final String BUSY_TOPIC = "busy";
    static final String WIDE_TOPIC = "wide";
    static final int WIDE_RECORDS = 20; // in each partition
    static final int BATCH_TOPICS = 50;
    static final int BATCH_PARTITIONS = 12; // of each topic

    private static final int MAX_WIDE = 5_000; // both systems limit the size of a topic
    private static final int TOPIC_PARTITIONS = 50;
    private static final int MAX_PARTITIONS = 100_000;
    private static final int SPARE_REPLICAS = 64;

    Plan {
        if (partitions < 1 || partitions > MAX_PARTITIONS) {
            throw new IllegalArgumentException(
                    "--partitions is %s, must be from 1 to %s"
                            .formatted(partitions, MAX_PARTITIONS));
        }
        if (busy < 1 || busy > partitions) {
            throw new IllegalArgumentException(
                    "--busy is %s, must be from 1 to --partitions, which is %s"
                            .formatted(busy, partitions));
        }
        if (warmUp.isNegative()) {
            throw new IllegalArgumentException(
                    "--warm-up is %s, must be 0 or more".formatted(warmUp.toSeconds()));
        }
        if (!window.isPositive()) {
            throw new IllegalArgumentException(
                    "--window is %s, must be 1 or more".formatted(window.toSeconds()));
        }
    }

    /// The topics of the full cluster, with their numbers of partitions.
    Map<String, Integer> topics() {
        Map<String, Integer> topics = singleTopics();
        topics.putAll(batchTopics());
        return topics;
    }

    /// The partitions of the topic that the commands read; 0 if all partitions are busy.
    int wide() {
        return Math.min(MAX_WIDE, Math.min(partitions / 2, partitions - busy));
    }

    /// The topics that one request creates.
    Map<String, Integer> batchTopics() {
        Map<String, Integer> topics = new LinkedHashMap<>();
        int room = (partitions - busy - wide()) / BATCH_PARTITIONS;
        while (topics.size() < Math.min(BATCH_TOPICS, room)) {
            topics.put("batch-" + topics.size(), BATCH_PARTITIONS);
        }
        return topics;
    }

    /// The topics that have a request each.
    Map<String, Integer> singleTopics() {
        Map<String, Integer> topics = new LinkedHashMap<>(Map.of(BUSY_TOPIC, busy));
        if (wide() > 0) {
            topics.put(WIDE_TOPIC, wide());
        }
        int others = partitions - busy - wide() - batchTopics().size() * BATCH_PARTITIONS;
        for (int left = others; left > 0; left -= TOPIC_PARTITIONS) {
            topics.put("idle-" + topics.size(), Math.min(left, TOPIC_PARTITIONS));
        }
        return topics;
    }

    /// The nodes' `max-log-copies`, with room for the topics whose creation the run measures.
    int replicaLimit() {
        return partitions + SPARE_REPLICAS;
    }

    /// How many creations of a topic give the median.
    int creations() {
        return isQuick ? 5 : 11;
    }

    /// The least time from the end of the load until the memory is read.
    Duration rest() {
        return Duration.ofMinutes(isQuick ? 0 : 1);
    }

    /// The limit of each wait for the cluster.
    Duration patience() {
        return Duration.ofSeconds((isQuick ? 60 : 120) + partitions / 10);
    }
}
