package proglog.topics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import proglog.Deadline;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.Edit;
import proglog.topics.cluster.Edits;
import proglog.topics.cluster.GroupEntries;
import proglog.topics.cluster.RegistryDraft;
import proglog.topics.placement.ExplicitAssignment;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.v1.PartitionEntry;

/// The changes of one request, which become one change of the catalogue. Not thread-safe.
///
/// Each method adds an item, and returns its outcome. Nothing changes until the caller asks for an
/// outcome. That commits all items so far, and waits once for their effects. An outcome fails as
/// [ClusterAdmin] says, and independently of the others. Each item keeps the permission check that
/// the thread had when it added the item.
public final class TopicBatch {

    private final TopicChanges changes;
    private final ReplicaContext node;
    private final boolean onlyChecks;
    private final Deadline deadline;
    private final Optional<Deadline> leaders;
    private final Edits<TopicDraft> topics = new Edits<>(this::commit);
    private final Edits<RegistryDraft> groups;
    private final FutureTask<?> refresh;
    private final FutureTask<?> preparation;
    private boolean mayAdopt; // a topic, whose leaders must say that it is empty

    // After a commit, the effects of the successful items fill in the fields below them.
    private final List<Runnable> effects = new ArrayList<>();
    private final List<PartitionEntry> created = new ArrayList<>();
    private final List<PartitionEntry> deleted = new ArrayList<>();
    private boolean hasConfigured;

    TopicBatch(
            TopicChanges changes,
            boolean onlyChecks,
            Deadline deadline,
            Optional<Deadline> leaders) {
        this.changes = changes;
        this.node = changes.routes().node();
        this.onlyChecks = onlyChecks;
        this.deadline = deadline;
        this.leaders = leaders;
        this.groups = node.registry().edits(onlyChecks);
        this.refresh = new FutureTask<>(() -> changes.refresh(deadline), true);
        this.preparation =
                new FutureTask<>(() -> changes.prepareCreation(this::refresh, deadline), true);
    }

    /// Like [MetadataCache#refresh], and [MetadataCache#brokers] then has every node that joined
    /// before this call. Further calls only repeat the outcome of the first.
    public void refresh() {
        once(refresh);
    }

    private static void once(FutureTask<?> task) {
        task.run();
        var _ = Deadline.never().await(task);
    }

    /// Adds the partitions `from` up to `to` to a topic that has `from`. The outcome is all
    /// partitions of the topic.
    ///
    /// @param replicas the names of the nodes of each new partition, the preferred leader first;
    ///   empty if the cluster chooses them
    public Supplier<List<PartitionEntry>> create(
            String topic,
            int from,
            int to,
            Map<String, String> settings,
            List<List<String>> replicas) {
        var chosen = replicas.stream().map(ExplicitAssignment::new).toList();
        long id = TopicCreation.newRequestId();
        return create(new TopicCreation(topic, from, to, id, settings, false, chosen));
    }

    Supplier<List<PartitionEntry>> create(TopicCreation creation) {
        try {
            once(onlyChecks ? refresh : preparation);
        } catch (RuntimeException failure) {
            return () -> {
                throw failure;
            };
        }
        boolean existed = node.catalogue().find(creation.topic()).isPresent();
        mayAdopt |= existed && creation.from() == 0;
        return add(
                creation.topic(),
                draft -> draft.create(creation),
                all -> {
                    hasConfigured |= existed;
                    created.addAll(all.subList(creation.from(), creation.to()));
                });
    }

    /// Creates a topic for which [#create] still succeeds while it is empty.
    public Supplier<List<PartitionEntry>> createOnFirstUse(String topic, int partitions) {
        long id = TopicCreation.newRequestId();
        return create(new TopicCreation(topic, 0, partitions, id, Map.of(), true, List.of()));
    }

    /// Lets `change`, which must be idempotent, edit the chosen settings of the topic that begins
    /// with `first`. The outcome is that partition afterwards.
    public Supplier<PartitionEntry> configure(
            PartitionEntry first, Consumer<Map<String, String>> change) {
        return add(
                first.getName(),
                draft -> draft.configure(first, change),
                _ -> hasConfigured = true);
    }

    /// The same for a consumer group. The groups of a request share a change of their own.
    ///
    /// @param principal in whose share a group's first setting counts
    public Supplier<?> configureGroup(
            String group, String principal, Consumer<Map<String, String>> change) {
        return groups.add(
                group,
                draft -> draft.edit(all -> GroupEntries.changed(all, group, principal, change)));
    }

    /// Deletes the topic that begins with `first`, and no later topic of its name.
    public Supplier<?> delete(PartitionEntry first) {
        List<PartitionEntry> known =
                node.catalogue().current(first).isPresent()
                        ? PartitionNames.partitions(first.getName(), node.catalogue()::find)
                        : List.of();
        return add(first.getName(), draft -> draft.delete(first), _ -> deleted.addAll(known));
    }

    /// Begins to move the replicas of `partition` to `nodes`, of which the first is to lead.
    public Supplier<?> reassign(PartitionEntry partition, List<String> nodes) {
        var chosen = new ExplicitAssignment(nodes);
        return topics.add(partition.getName(), draft -> draft.reassign(partition, chosen));
    }

    /// Begins to return the replicas of `partition` to where they were before its present move.
    /// Fails at once if it has no such move.
    public Supplier<?> cancelReassignment(PartitionEntry partition) {
        return reassign(partition, ExplicitAssignment.before(partition).nodes());
    }

    private <T> Supplier<T> add(String key, Function<TopicDraft, T> change, Consumer<T> effect) {
        Edit<TopicDraft, T> edit = new Edit<>(key, change);
        effects.add(() -> {
            if (edit.outcome().state() == Future.State.SUCCESS) {
                effect.accept(edit.outcome().resultNow());
            }
        });
        return topics.add(edit);
    }

    private void commit(List<Edit<TopicDraft, ?>> edits) {
        if (onlyChecks) {
            TopicDraft draft = new TopicDraft(changes, node.catalogue().state(), deadline);
            edits.forEach(edit -> edit.check(draft));
            return;
        }
        try {
            changes.commit(edits, mayAdopt, deadline);
        } finally {
            awaitEffects();
        }
    }

    private void awaitEffects() {
        effects.forEach(Runnable::run);
        if (hasConfigured) {
            changes.awaitKnown(deadline);
        }
        changes.awaitClosed(deleted, deadline);
        leaders.ifPresent(until -> changes.awaitLeaders(created, until));
        List.of(effects, created, deleted).forEach(List::clear);
    }
}
