package proglog.kafka.groups;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.kafka.protocol.KafkaErrors;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.groups.GroupStore;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Group;
import proglog.topics.v1.PartitionEntry;

/// Makes the changes that [GroupExpiry] finds due, and deletes the offsets that have expired in the
/// groups that stay.
record GroupSweep(Coordinator coordinator, GroupSource source) {

    /// @param offsets the ids of the partitions in which a group's offsets have expired
    /// @param topics the topic of each partition that exists, by the partition's id
    private record Due(
            Map<Group, Group.Builder> changes,
            Map<Group, Set<Long>> offsets,
            Map<Long, String> topics) {}

    void run() {
        var _ =
                KafkaErrors.ofGroup(() -> {
                    GroupStore store = coordinator.with(Coordinator.Term::store);
                    Map<String, Group> stored = store.groups();
                    for (List<String> names : GroupRemoval.inBatches(stored.keySet())) {
                        sweep(
                                store,
                                names.stream()
                                        .flatMap(name -> Stream.ofNullable(stored.get(name)))
                                        .toList());
                    }
                });
    }

    // The groups are read before the catalogue, so a partition that the catalogue lacks was
    // deleted.
    private void sweep(GroupStore store, List<Group> seen) {
        Due due = due(store, seen);
        if (due.changes().isEmpty() && due.offsets().isEmpty()) {
            return;
        }
        source.refresh().run();
        due = due(store, seen);
        GroupRemoval removal = new GroupRemoval(coordinator, source);
        var _ = removal.change(due.changes(), GroupExpiry::describe);
        removal.deleteOffsets(due.offsets(), due.topics());
    }

    private Due due(GroupStore store, List<Group> seen) {
        CatalogueState all = source.catalogue().get();
        OffsetsRetention retention = source.retention().get();
        Map<Long, String> topics =
                all.getPartitionsMap().values().stream()
                        .collect(
                                Collectors.toMap(
                                        PartitionEntry::getId,
                                        one -> PartitionNames.topic(one.getName())));
        long millis = store.clock().reached().toEpochMilli();
        Due due = new Due(new HashMap<>(), new HashMap<>(), topics);
        for (Group group : seen) {
            GroupExpiry.due(group, topics.keySet(), one -> retention.hasExpired(one, all, millis))
                    .ifPresent(change -> due.changes().put(group, change));
            Set<Long> expired = retention.expired(group, store.hasMembers(group), all, millis);
            if (!expired.isEmpty()) {
                due.offsets().put(group, expired);
            }
        }
        return due;
    }
}
