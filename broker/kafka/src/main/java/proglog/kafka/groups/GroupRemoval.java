package proglog.kafka.groups;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.kafka.protocol.Limits;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Group;

/// Makes the deletions that no client has asked for. They are chosen outside the coordinator's
/// lock, so each is checked again under it: whatever was used meanwhile, or has offsets in an open
/// transaction, stays. The server log has each deletion with its offsets. Thread-safe.
record GroupRemoval(Coordinator coordinator, GroupSource source) {

    private static final int AT_ONCE = 100;

    private static final Logger logger = LoggerFactory.getLogger(GroupRemoval.class);

    /// The `names` of groups in batches. Each batch takes the lock once, so that requests get the
    /// lock in between.
    static List<List<String>> inBatches(Collection<String> names) {
        return names.stream().gather(Gatherers.windowFixed(AT_ONCE)).toList();
    }

    /// Stores the change of each group that is still as it was seen, and returns their number.
    ///
    /// @param line describes the deletion of a group
    int change(Map<Group, Group.Builder> changes, BiFunction<Group, CatalogueState, String> line) {
        return store(
                changes,
                (led, one) -> {
                    Group seen = one.getKey();
                    if (!one.getValue().getIsDeleted()) {
                        return led.expire(seen, one.getValue());
                    }
                    return hasPending(seen)
                            ? Stream.empty()
                            : led.expire(seen, one.getValue())
                                    .map(done -> logged(done, seen, line));
                });
    }

    /// Deletes offsets of each group, except those in topics to which a member subscribes.
    ///
    /// @param expired the ids of those partitions, by the group as it was seen
    /// @param topics the topic of each partition, by the partition's id
    void deleteOffsets(Map<Group, Set<Long>> expired, Map<Long, String> topics) {
        var _ = store(expired, (led, one) -> delete(led, one.getKey(), one.getValue(), topics));
    }

    private Stream<CompletableFuture<?>> delete(
            Coordinator.Term led, Group seen, Set<Long> expired, Map<Long, String> topics) {
        String name = seen.getName();
        Group stored = led.stored(name);
        boolean isAsSeen =
                led.isSettled(name)
                        && stored.getCommitsCount() > 0
                        && stored.getGeneration().equals(seen.getGeneration())
                        && led.hasMembers(name) == led.store().hasMembers(seen);
        if (!isAsSeen || hasPending(seen)) {
            return Stream.empty();
        }
        Predicate<String> subscribed = subscribed(led, name);
        Group.Builder part = Group.newBuilder().setName(name);
        expired.stream()
                .filter(id -> seen.getCommitsOrThrow(id).equals(stored.getCommitsMap().get(id)))
                .filter(id -> topics.containsKey(id) && !subscribed.test(topics.get(id)))
                .forEach(id -> part.putCommits(id, seen.getCommitsOrThrow(id)));
        if (part.getCommitsCount() == 0) {
            return Stream.empty();
        }
        List<Long> ids = List.copyOf(part.getCommitsMap().keySet());
        var done = led.change(Group.newBuilder().setName(name).addAllForgotten(ids));
        return Stream.of(logged(done, part.build(), GroupExpiry::describePart));
    }

    private Predicate<String> subscribed(Coordinator.Term led, String name) {
        try {
            return new GroupDeletions(coordinator).subscribed(led, name);
        } catch (GroupNotEmptyException _) { // its members are no consumers, and may read any topic
            return _ -> true;
        }
    }

    private boolean hasPending(Group group) {
        return new GroupDeletions(coordinator).hasPending(group.getName());
    }

    private <T> int store(
            Map<Group, T> all,
            BiFunction<Coordinator.Term, Map.Entry<Group, T>, Stream<CompletableFuture<?>>> step) {
        CompletableFuture<?>[] changes =
                coordinator.with(led ->
                        all.entrySet().stream()
                                .flatMap(one -> step.apply(led, one))
                                .toArray(CompletableFuture[]::new));
        Deadline.after(Limits.PATIENCE).await(CompletableFuture.allOf(changes));
        return changes.length;
    }

    // The thread that applies must not write the server log.
    private CompletableFuture<?> logged(
            CompletableFuture<?> done, Group lost, BiFunction<Group, CatalogueState, String> line) {
        return done.thenRunAsync(
                () -> logger.info("{}", line.apply(lost, source.catalogue().get())),
                Thread::startVirtualThread);
    }
}
