package proglog.bench.partitions;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/// The sizes and times of a run. Immutable.
///
/// @param partitions all partitions of the full cluster
/// @param busy how many of them the load writes to
/// @param window the length of an idle window, and of all measured turns of the load together
/// @param isQuick whether the run takes fewer samples, and gives up sooner
record Plan(int partitions, int busy, Duration window, boolean isQuick) {

    static final String BUSY_TOPIC = "busy";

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
        if (!window.isPositive()) {
            throw new IllegalArgumentException(
                    "--window is %s, must be 1 or more".formatted(window.toSeconds()));
        }
    }

    /// The topics of the full cluster, with their numbers of partitions.
    Map<String, Integer> topics() {
        Map<String, Integer> topics = new LinkedHashMap<>(Map.of(BUSY_TOPIC, busy));
        for (int left = partitions - busy; left > 0; left -= TOPIC_PARTITIONS) {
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

    /// The longest time for which a load warms up the JVMs.
    Duration warmUp() {
        return Duration.ofSeconds(isQuick ? 20 : 180);
    }

    /// The limit of each wait for the cluster.
    Duration patience() {
        return Duration.ofSeconds((isQuick ? 60 : 120) + partitions / 10);
    }
}
