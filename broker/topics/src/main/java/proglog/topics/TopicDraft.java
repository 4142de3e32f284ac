package proglog.topics;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.logs.v1.LogInfo;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.TopicSettings;
import proglog.topics.cluster.Descriptions;
import proglog.topics.cluster.Edit;
import proglog.topics.placement.Draft;
import proglog.topics.placement.ExplicitAssignment;
import proglog.topics.placement.Placement;
import proglog.topics.replicas.Calls;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;

/// A catalogue in which `Edits` create, configure, reassign and delete topics. Each of those
/// methods is idempotent, and its cost depends only on its own topic. Not thread-safe.
final class TopicDraft implements Edit.Target {

    private static final Duration ELECTION = Duration.ofSeconds(5);

    private final TopicChanges changes;
    private final Placement placement;
    private final Draft draft;
    private final Deadline elections;
    private @Nullable Descriptions reports;

    TopicDraft(TopicChanges changes, CatalogueState base, Deadline deadline) {
        this.changes = changes;
        this.placement = changes.routes().node().placement(base);
        this.draft = placement.draft();
        this.elections = deadline.atMost(ELECTION);
    }

    CatalogueState all() {
        return draft.all();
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
    List<PartitionEntry> create(TopicCreation creation) {
        PartitionEntry usual = changes.usual();
        TopicSettings settings =
                new TopicSettings(usual)
                        .changed(chosen -> chosen.putAll(creation.settings()), usual);
        List<PartitionEntry> there = draft.partitions(creation.topic());
        boolean adopts = creation.mayAdopt(there) && areEmpty(there);
        List<PartitionEntry> after = creation.applyTo(placement, settings, adopts);
        after.stream().skip(there.size()).map(Assignments::born).toList().forEach(draft::put);
        return draft.partitions(creation.topic());
    }

    // Only a leader knows of every acknowledged record.
    private boolean areEmpty(List<PartitionEntry> partitions) {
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
    PartitionEntry configure(PartitionEntry first, Consumer<Map<String, String>> change) {
        List<PartitionEntry> partitions = draft.topic(first);
        TopicSettings settings = new TopicSettings(current(first)).changed(change, changes.usual());
        partitions.forEach(partition ->
                draft.put(settings.copyTo(partition.toBuilder()).clearIsImplicit().build()));
        return current(first);
    }

    PartitionEntry reassign(PartitionEntry partition, ExplicitAssignment chosen) {
        draft.put(chosen.reassigned(current(partition), placement));
        return current(partition);
    }

    /// Returns `first`.
    PartitionEntry delete(PartitionEntry first) {
        draft.delete(first);
        return first;
    }

    private PartitionEntry current(PartitionEntry partition) {
        return draft.find(partition.getName())
                .filter(now -> now.getId() == partition.getId())
                .orElseThrow(() -> Calls.unknown(partition.getName()));
    }
}
