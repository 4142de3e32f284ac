package proglog.kafka.groups;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.text.VisibleText;
import proglog.topics.groups.GroupStore;
import proglog.topics.v1.Roster;

/// Loads and stores each [EpochGroup] during one term of the [Coordinator], whose lock guards it.
///
/// A group has at most one change under way, because a change names only some members: if a later
/// one were stored after an earlier one had failed, a partition could have two stored owners.
/// Members that change meanwhile share the next change.
final class EpochGroups {

    private static final Logger logger = LoggerFactory.getLogger(EpochGroups.class);

    private final GroupStore store;
    private final long term;
    private final GroupRoom room;
    private final Map<String, EpochGroup> groups = new HashMap<>(); // those in use
    private final Map<String, CompletableFuture<?>> writing = new HashMap<>();

    EpochGroups(GroupStore store, long term, long now, GroupRoom room) {
        this.room = room;
        this.store = store;
        this.term = term;
        for (String name : store.groups().keySet()) {
            store.roster(name)
                    .filter(roster -> roster.getMembersCount() > 0)
                    .ifPresent(roster -> groups.put(name, new EpochGroup(roster, now)));
        }
    }

    boolean areOf(GroupStore led, long number) {
        return store.equals(led) && term == number;
    }

    /// The groups that are in use. The store has the others.
    Map<String, EpochGroup> inUse() {
        return Collections.unmodifiableMap(groups);
    }

    /// A copy of those that have only classic members.
    Map<String, EpochGroup> classic() {
        return groups.entrySet().stream()
                .filter(one -> one.getValue().isClassic())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// The group `name`, if it is in use, or if it `isStored` with this protocol.
    Optional<EpochGroup> find(String name, boolean isStored, long now) {
        if (!groups.containsKey(name) && isStored) {
            store.roster(name).ifPresent(roster -> groups.put(name, new EpochGroup(roster, now)));
        }
        return Optional.ofNullable(groups.get(name));
    }

    EpochGroup create(String name, long now) {
        return add(name, new EpochGroup(Roster.newBuilder().setName(name).build(), now));
    }

    EpochGroup add(String name, EpochGroup group) {
        groups.put(name, group);
        return group;
    }

    /// Stops storing the group `name`, which is deleted or changes its protocol.
    void forget(String name) {
        groups.remove(name);
        writing.remove(name);
    }

    /// The change to wait for until the member `id` of `group` is stored; empty once it is.
    Optional<CompletableFuture<?>> pending(String name, EpochGroup group, String id) {
        if (group.equals(groups.get(name))) {
            save(name, group);
        } else if (!group.isStored(id)) {
            throw Errors.NOT_COORDINATOR.exception();
        }
        return Optional.<CompletableFuture<?>>ofNullable(writing.get(name))
                .filter(_ -> !group.isStored(id));
    }

    // Raft's threads never take the lock, so the outcome of a change is only noticed here.
    private void save(String name, EpochGroup group) {
        CompletableFuture<?> earlier = writing.get(name);
        if (earlier != null) {
            if (!earlier.isDone()) {
                return;
            }
            group.stored(!earlier.isCompletedExceptionally());
            writing.remove(name);
        }
        group.takeUnstored().ifPresent(change -> writing.put(name, write(change)));
    }

    private CompletableFuture<?> write(Roster change) {
        try {
            return store.change(
                    term,
                    change.toBuilder()
                            .setMillis(store.clock().millis())
                            .setHolder(room.holder(store, change.getName()).key())
                            .build());
        } catch (CommitLogException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    void tick(long now) {
        groups.forEach((name, group) -> {
            for (EpochMember late : group.tick(now)) {
                logger.info(
                        "removed the member '{}' at {} from the group '{}': {}",
                        VisibleText.line(late.id()),
                        late.profile.getHost(),
                        VisibleText.line(name),
                        late.isSilent(group.sessionMillis(), now)
                                ? "its session has timed out"
                                : "it has not given up its partitions within"
                                        + " max.poll.interval.ms");
            }
            save(name, group);
        });
        groups.values().removeIf(EpochGroup::isUnused);
    }

    long bytes() {
        return groups.values().stream().mapToLong(EpochGroup::bytes).sum();
    }
}
