package proglog.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.Deadline;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.topics.TopicServer;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.PartitionFigures;

/// The topics that a viewer may see, by one round of reports from all nodes. Immutable.
///
/// @param isStale whether no majority of the nodes has confirmed the list
/// @param partitions of each topic, in order
/// @param internal the partition of the consumer groups, if there is one
record TopicList(
        boolean isStale, SortedMap<String, List<LogInfo>> partitions, List<LogInfo> internal) {

    static final TopicList EMPTY = new TopicList(false, Collections.emptySortedMap(), List.of());

    /// Stands for an offset or a count that is not known.
    static final long UNKNOWN = -1;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /// @param records an upper bound if the topic `isCompacted` or `mayCountMarkers`
    /// @param appended the number of all records so far, from which the page computes a rate
    /// @param bytes of one replica of each partition
    /// @param leaderless the number of partitions without a leader
    /// @param underReplicated the number of partitions with too few replicas in sync
    /// @param atRisk the number of partitions that tolerate too few failures, for any reason
    record Summary(
            String name,
            int partitions,
            long records,
            long appended,
            long bytes,
            boolean isCompacted,
            boolean mayCountMarkers,
            long leaderless,
            long underReplicated,
            long atRisk) {}

    /// A reason why `partitions` tolerate too few failures, with what to do.
    record Risk(String text, List<String> partitions) {}

    /// @param leader empty while there is none
    /// @param heldBy absent unless an open transaction holds the partition back
    record Partition(
            String leader,
            List<ReplicaView> replicas,
            long first,
            long next,
            long records,
            long bytes,
            @JsonInclude(Include.NON_ABSENT) Optional<Holding> heldBy) {}

    /// @param id the transactional id; empty if the viewer may not see it
    /// @param since in milliseconds since 1970
    record Holding(String id, long since, long lastStable) {

        static Optional<Holding> of(LogInfo log) {
            return Optional.of(
                            new Holding(
                                    log.getTransactionalId(),
                                    log.getTransactionBeginMillis(),
                                    log.getLastStableOffset()))
                    .filter(_ -> log.hasLastStableOffset());
        }
    }

    static TopicList of(TopicServer logs, Viewer viewer) {
        if (!logs.topics().admin().supportsTopics() || (logs.isLoaded() && !logs.isInUse())) {
            return EMPTY;
        }
        ListLogsResponse all = logs.latest(Deadline.after(TIMEOUT), viewer::seesTransaction);
        SortedMap<String, List<LogInfo>> topics =
                all.getLogsList().stream()
                        .map(viewer.permissions()::shown)
                        .collect(
                                Collectors.groupingBy(
                                        log -> PartitionNames.topic(log.getName()),
                                        TreeMap::new,
                                        Collectors.toList()));
        topics.keySet().removeIf(name -> !viewer.sees(name));
        List<LogInfo> internal =
                topics.entrySet().stream()
                        .filter(log -> !PartitionNames.isTopic(log.getKey()))
                        .flatMap(log -> log.getValue().stream())
                        .toList();
        topics.keySet().removeIf(name -> !PartitionNames.isTopic(name));
        return new TopicList(all.getIsStale(), topics, internal);
    }

    boolean groupsLackReplica() {
        return internal.stream().anyMatch(PartitionFigures::isUnderReplicated);
    }

    /// The risks of all partitions, the internal one included.
    List<Risk> risks() {
        return risks(
                Stream.concat(
                        partitions.values().stream().flatMap(List::stream), internal.stream()));
    }

    List<Risk> risks(String topic) {
        return risks(logs(topic).stream());
    }

    private static List<Risk> risks(Stream<LogInfo> logs) {
        Map<String, Risk> byText = new LinkedHashMap<>();
        for (LogInfo log : logs.toList()) {
            for (String text : List.copyOf(log.getRisksList())) {
                byText.computeIfAbsent(text, _ -> new Risk(text, new ArrayList<>()))
                        .partitions()
                        .add(log.getName());
            }
        }
        return List.copyOf(byText.values());
    }

    boolean has(String topic) {
        return partitions.containsKey(topic);
    }

    Summary summary(String topic) {
        List<LogInfo> logs = logs(topic);
        boolean isKnown = logs.stream().allMatch(TopicList::isKnown);
        return new Summary(
                topic,
                logs.size(),
                isKnown ? logs.stream().mapToLong(PartitionFigures::records).sum() : UNKNOWN,
                isKnown ? logs.stream().mapToLong(PartitionFigures::appended).sum() : UNKNOWN,
                logs.stream().mapToLong(LogInfo::getBytes).sum(),
                logs.getFirst().getSettingsOrDefault("cleanup.policy", "").contains("compact"),
                logs.stream().anyMatch(PartitionFigures::mayCountMarkers),
                logs.stream().filter(log -> log.getLeader().isEmpty()).count(),
                logs.stream().filter(PartitionFigures::isUnderReplicated).count(),
                logs.stream().filter(log -> log.getRisksCount() > 0).count());
    }

    List<Partition> details(String topic) {
        return logs(topic).stream()
                .map(log ->
                        new Partition(
                                log.getLeader(),
                                ReplicaView.of(log),
                                isKnown(log) ? log.getFirst() : UNKNOWN,
                                isKnown(log) ? log.getNext() : UNKNOWN,
                                isKnown(log) ? PartitionFigures.records(log) : UNKNOWN,
                                log.getBytes(),
                                Holding.of(log)))
                .toList();
    }

    private List<LogInfo> logs(String topic) {
        return partitions.getOrDefault(topic, List.of());
    }

    private static boolean isKnown(LogInfo log) {
        return PartitionFigures.offsets(log).isPresent();
    }
}
