package proglog.topics;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import proglog.CommitLogException;
import proglog.consensus.CommandLog;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.jraft.NodeFiles;
import proglog.loadbalance.FanOut;
import proglog.storage.SealedStore;
import proglog.storage.SegmentedLogConfig;
import proglog.text.ShellCommand;
import proglog.text.VisibleText;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.CleanupPolicy;
import proglog.topics.catalogue.DiskAdmission;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.catalogue.TimeText;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.partition.CompactedPart;
import proglog.topics.partition.ReplicaState;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.ReplicaFiles;
import proglog.topics.transactions.Transaction;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Group;
import proglog.topics.v1.PartitionEntry;

/// Lists what a stopped node's cluster will delete for its age when the hold ends, and how to keep
/// it. Immutable.
///
/// @param node the configuration of the default log
/// @param start when the node starts
/// @param millis the end of the hold
record DueData(ConsensusConfig node, CatalogueState all, AgeClock clock, long start, long millis) {

    private static final int SHOWN_GROUPS = 100;

    /// What is due in one partition or in several.
    ///
    /// @param records beyond the retention; a trimmed or aborted record may count
    /// @param losesHistory whether records outlive the minimum lag of compaction
    private record Due(long records, boolean losesTombstones, boolean losesHistory) {

        static final Due NOTHING = new Due(0, false, false);

        Due plus(Due other) {
            return new Due(
                    records + other.records,
                    losesTombstones || other.losesTombstones,
                    losesHistory || other.losesHistory);
        }
    }

    /// For a node that starts at the time `now`.
    static DueData afterHold(ConsensusConfig node, long now) throws IOException {
        CatalogueState all = StoppedState.catalogue(node);
        AgeClock clock = AgeClock.of(all).started(now);
        return new DueData(
                node, all, clock, now, clock.heldUntil(now).map(Instant::toEpochMilli).orElse(now));
    }

    List<String> lines(OffsetsRetention retention) throws IOException {
        List<String> lines = new ArrayList<>(ofDefaultLog());
        Map<String, List<PartitionEntry>> topics = new TreeMap<>();
        for (PartitionEntry partition : all.getPartitionsMap().values()) {
            topics.computeIfAbsent(
                            PartitionNames.topic(partition.getName()), _ -> new ArrayList<>())
                    .add(partition);
        }
        Optional<List<PartitionEntry>> groups =
                Optional.ofNullable(topics.remove(PartitionNames.GROUPS));
        List<Callable<List<String>>> readers = new ArrayList<>();
        topics.forEach((topic, partitions) -> readers.add(() -> ofTopic(topic, partitions)));
        FanOut.onFiles(readers).forEach(lines::addAll);
        if (groups.isPresent()) {
            lines.addAll(ofGroups(groups.get().getFirst(), retention));
        }
        return lines;
    }

    private boolean hasFiles(PartitionEntry partition) {
        return ReplicaFiles.of(node.directory(), partition.getId()).hasLog();
    }

    private List<String> ofDefaultLog() throws IOException {
        long records =
                new NodeFiles(node.directory())
                        .inspect(node, (log, _) -> older(log, 0, node.retainAge()));
        return records == 0
                ? List.of()
                : List.of(
                        "the default log: up to %s older than %s; to keep them, start all nodes with retain-age 0s"
                                .formatted(records(records), TimeText.of(node.retainAge())));
    }

    private List<String> ofTopic(String topic, List<PartitionEntry> partitions) {
        CleanupPolicy policy =
                CleanupPolicy.of(
                        all.getPartitionsOrDefault(topic, partitions.getFirst()),
                        node.segmentBytes());
        if (!policy.compacts() && policy.retainAge().equals(SegmentedLogConfig.FOREVER)) {
            return List.of();
        }
        List<PartitionEntry> present = partitions.stream().filter(this::hasFiles).toList();
        Due due = Due.NOTHING;
        try {
            for (PartitionEntry partition : present) {
                ConsensusConfig replica = ReplicaContext.config(node, partition.getId());
                due =
                        due.plus(
                                new NodeFiles(replica.directory())
                                        .inspect(replica, (log, part) -> due(policy, log, part)));
            }
        } catch (IOException | CommitLogException failure) {
            return List.of(
                    "topic %s: unknown, because its files cannot be read (%s)"
                            .formatted(topic, failure.getMessage()));
        }
        List<String> lines = new ArrayList<>(describe(topic, policy, due));
        if (present.size() < partitions.size()) {
            lines.add(
                    "topic %1$s: unknown for %2$s of %3$s partitions, because this node lacks the files; if you add them, check the retention: %4$s"
                            .formatted(
                                    topic,
                                    partitions.size() - present.size(),
                                    partitions.size(),
                                    ShellCommand.of("proglog topic describe").argument(topic)));
        }
        return List.copyOf(lines);
    }

    private static List<String> describe(String topic, CleanupPolicy policy, Due due) {
        String form = "topic %1$s: %2$s older than %3$s; to keep them: %4$s";
        ShellCommand configure = ShellCommand.of("proglog topic configure").argument(topic);
        String year = "=" + Duration.ofDays(365).toMillis();
        List<String> lines = new ArrayList<>();
        if (due.records() > 0) {
            lines.add(
                    form.formatted(
                            topic,
                            "up to " + records(due.records()),
                            TimeText.of(policy.retainAge()),
                            configure.option("--retain-age", 0)));
        }
        if (due.losesTombstones()) {
            lines.add(
                    form.formatted(
                            topic,
                            "tombstones",
                            TimeText.of(policy.tombstoneRetention()),
                            configure.option("--config", "delete.retention.ms" + year)));
        }
        if (due.losesHistory()) {
            lines.add(
                    form.formatted(
                            topic,
                            "superseded records",
                            TimeText.of(policy.minLag()),
                            configure.option("--config", "min.compaction.lag.ms" + year)));
        }
        return lines;
    }

    private static String records(long count) {
        return count + (count == 1 ? " record" : " records");
    }

    private Due due(CleanupPolicy policy, CommandLog log, Optional<SealedStore> store)
            throws IOException {
        long cleanEnd = store.map(one -> one.offsets().next()).orElse(0L);
        long records = older(log, cleanEnd, policy.retainAge());
        boolean losesTombstones = false;
        if (store.isPresent()) {
            CompactedPart part = CompactedPart.of(store.get());
            long cutoff = cutoff(policy.retainAge());
            long kept = part.offsetOf(time -> time.toEpochMilli() >= cutoff);
            records += cutoff == 0 ? 0 : Math.min(part.count(), kept - part.offsets().first());
            losesTombstones =
                    policy.compacts()
                            && part.tombstoneMillis() < cutoff(policy.tombstoneRetention());
        }
        boolean losesHistory =
                policy.compacts()
                        && !policy.minLag().isZero()
                        && older(log, cleanEnd, policy.minLag()) > 0;
        return new Due(records, losesTombstones, losesHistory);
    }

    // The number of records from the offset `from` on that are older than `age`.
    private long older(CommandLog log, long from, Duration age) {
        long cutoff = cutoff(age);
        if (cutoff == 0 || log.nextOffset() == 0) {
            return 0;
        }
        long index = log.indexAt(TimeUnit.MILLISECONDS.toNanos(cutoff));
        long end = index < log.nextIndex() ? log.firstOffset(index) : log.nextOffset();
        return Math.max(0, end - Math.max(from, log.firstOffset(log.firstIndex())));
    }

    // What is from before the result is older than `age`; 0 if nothing is.
    private long cutoff(Duration age) {
        Duration limit = clock.limit(age, millis);
        return limit.compareTo(Duration.ofMillis(millis)) < 0 ? millis - limit.toMillis() : 0;
    }

    // The members may never return. The coordinator dates their leaving, and what an earlier
    // version has stored without a time.
    private Group dated(Group group, boolean hasMembers) {
        Group.Builder dated = group.toBuilder();
        if (hasMembers || OffsetsRetention.lastUse(group).equals(Instant.EPOCH)) {
            dated.getGenerationBuilder().setMillis(start);
        }
        return dated.build();
    }

    private static String describe(Group group, OffsetsRetention retention) {
        String name = VisibleText.brief(group.getName());
        return group.getCommitsMap().values().stream().anyMatch(one -> one.getRetentionMillis() > 0)
                ? "group %s: offsets that its client has committed with a retention time; to keep them, start a consumer of the group"
                        .formatted(name)
                : "group %s: its offsets, unused for more than %s; to keep them, start a consumer of the group, or raise offsets-retention on all nodes"
                        .formatted(name, TimeText.of(retention.time()));
    }

    private List<String> ofGroups(PartitionEntry partition, OffsetsRetention retention)
            throws IOException {
        if (!hasFiles(partition)) {
            return List.of(
                    "the offsets of groups, and transactional ids: unknown, because this node lacks the files of %s; if you add them, check offsets-retention"
                            .formatted(PartitionNames.GROUPS));
        }
        ReplicaState state = new ReplicaState(partition, new DiskAdmission());
        StoppedState.replay(ReplicaContext.config(node, partition.getId()), state);
        List<Group> due =
                state.groups()
                        .all()
                        .filter(group -> group.getCommitsCount() > 0)
                        .map(group -> dated(group, state.groups().rosters().hasMembers(group)))
                        .filter(group -> !retention.expired(group, false, clock, millis).isEmpty())
                        .sorted(Comparator.comparing(Group::getName))
                        .toList();
        List<String> lines = new ArrayList<>();
        due.stream().limit(SHOWN_GROUPS).forEach(group -> lines.add(describe(group, retention)));
        if (due.size() > SHOWN_GROUPS) {
            lines.add("the offsets of %s more groups".formatted(due.size() - SHOWN_GROUPS));
        }
        long ids =
                state.transactionalIds().all().stream()
                        .map(one -> new Transaction(one, millis, 0, () -> 0).expire(clock))
                        .filter(one -> one.getPhase() == Transaction.DEAD)
                        .count();
        if (ids > 0) {
            lines.add(
                    "%s of the transactional ids, unused for a week; they need no keeping, because their producers are fenced"
                            .formatted(ids));
        }
        return List.copyOf(lines);
    }
}
