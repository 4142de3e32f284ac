package proglog.named;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.logs.v1.LogInfo;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.LogState;

/// A catalogue in which [Edits] create, configure, reassign and delete topics. Each of those
/// methods is idempotent, and its cost depends only on its own topic. Not thread-safe.
final class TopicDraft implements Edit.Target {

    private static final Duration ELECTION = Duration.ofSeconds(5);
    private static final SecureRandom RANDOM = new SecureRandom();

    private final TopicChanges changes;
    private final CatalogueState base;
    private final Placement placement;
    private final Draft draft;
    private final boolean allocates;
    private final LongSupplier ids;
    private final Deadline elections;
    private @Nullable Descriptions reports;
    private boolean needsFormat; // that of allocated ids and of births

    TopicDraft(TopicChanges changes, CatalogueState base, Deadline deadline) {
        this.changes = changes;
        this.base = base;
        this.placement = changes.routes().node().placement(base);
        this.draft = placement.draft();
        this.allocates = changes.routes().node().gate().mayUse(ClusterFormat.ALLOCATED_IDS);
        this.ids =
                allocates ? ProposedIds.forAllocation(RANDOM) : ProposedIds.unusedIn(base, RANDOM);
        this.elections = deadline.atMost(ELECTION);
    }

    CatalogueState all() {
        return needsFormat && base.getFormat() < ClusterFormat.ALLOCATED_IDS
                ? draft.all().toBuilder().setFormat(ClusterFormat.ALLOCATED_IDS).build()
                : draft.all();
    }

    @Override
    public long editedBytes() {
        return draft.editedBytes();
    }

    @Override
    public void endEdit(boolean keeps) {
        draft.endEdit(keeps);
    }

    /// Returns all partitions of the topic.
    List<LogState> create(TopicCreation creation) {
        LogState usual = changes.usual();
        TopicSettings settings =
                new TopicSettings(usual)
                        .changed(chosen -> chosen.putAll(creation.settings()), usual);
        List<LogState> there = draft.partitions(creation.topic());
        boolean adopts = creation.mayAdopt(there) && areEmpty(there);
        if (adopts || there.isEmpty()) {
            requireFormat(settings, there);
        }
        List<LogState> after = creation.applyTo(placement, settings, adopts, ids);
        if (!allocates || after.size() == there.size()) {
            return after;
        }
        needsFormat = true;
        after.stream().skip(there.size()).map(Assignments::born).toList().forEach(draft::put);
        return draft.partitions(creation.topic());
    }

    // A node that lacks the format of these settings can still join after their first use.
    private void requireFormat(TopicSettings settings, List<LogState> partitions) {
        changes.routes()
                .node()
                .gate()
                .require(settings.format(), "a topic with compaction or LogAppendTime");
        for (LogState partition : partitions) {
            LogState changed = settings.copyTo(partition.toBuilder()).build();
            Assignments.nodes(partition).forEach(node -> placement.requireToRead(node, changed));
        }
    }

    // Only a leader knows of every acknowledged record.
    private boolean areEmpty(List<LogState> partitions) {
        boolean areLed = changes.awaitLeaders(partitions, elections);
        if (reports == null || (areLed && lackLeader(reports.of(partitions)))) {
            reports = Descriptions.ask(changes.routes().node().reports());
        }
        List<LogInfo> now = reports.of(partitions);
        if (now.stream().anyMatch(partition -> partition.getNext() > 0)) {
            return false;
        }
        if (lackLeader(now)) {
            throw new LogUnavailableException(
                    "'%s' was created on first use, and has no leader that could tell whether it is empty"
                            .formatted(partitions.getFirst().getName()));
        }
        return true;
    }

    private static boolean lackLeader(List<LogInfo> partitions) {
        return partitions.stream().anyMatch(partition -> partition.getLeader().isEmpty());
    }

    /// Returns the first partition with its new settings.
    LogState configure(LogState first, Consumer<Map<String, String>> change) {
        List<LogState> partitions = draft.topic(first);
        TopicSettings before = new TopicSettings(current(first));
        TopicSettings settings = before.changed(change, changes.usual());
        if (settings.format() > before.format()) {
            requireFormat(settings, partitions);
        }
        partitions.forEach(partition ->
                draft.put(settings.copyTo(partition.toBuilder()).clearIsImplicit().build()));
        return current(first);
    }

    LogState reassign(LogState partition, ExplicitAssignment chosen) {
        draft.put(chosen.reassigned(current(partition), placement));
        return current(partition);
    }

    /// Returns `first`.
    LogState delete(LogState first) {
        draft.delete(first).forEach(this::requireFormatIfShared);
        return first;
    }

    private void requireFormatIfShared(LogState partition) {
        if (changes.routes().node().catalogue().sharedIds().isShared(partition.getId())) {
            // A node of an earlier version would delete the files of both.
            changes.routes()
                    .node()
                    .gate()
                    .require(
                            ClusterFormat.ALLOCATED_IDS,
                            "the deletion of '%s', which has the same id as another partition"
                                    .formatted(partition.getName()));
            needsFormat = true;
        }
    }

    private LogState current(LogState partition) {
        return draft.find(partition.getName())
                .filter(now -> now.getId() == partition.getId())
                .orElseThrow(() -> Calls.unknown(partition.getName()));
    }
}
