package proglog.kafka.groups;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import proglog.kafka.groups.TopicLayout.Topic;

/// The ways to divide partitions among members. Each gives every partition to one subscriber of its
/// topic, and changes nothing when it gets its own result as the previous assignment.
enum Assignor {
    /// Balances the members' numbers of partitions, and moves few partitions. It is the default.
    UNIFORM,

    /// Gives each member one range of each topic. Topics with the same subscribers and number of
    /// partitions are co-partitioned: one member gets the partition 0 of all of them.
    RANGE;

    static Optional<Assignor> named(String name) {
        return Stream.of(values()).filter(one -> one.shown().equals(name)).findAny();
    }

    /// Its name in `group.remote.assignor`.
    String shown() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns the partitions of each member; a member without any may be missing.
    ///
    /// @param subscribers the ids of each topic's subscribers, in one order for all topics
    Map<String, Set<PartitionKey>> assign(
            SequencedMap<Topic, List<String>> subscribers,
            Map<String, Set<PartitionKey>> previous) {
        return switch (this) {
            case UNIFORM -> new UniformAssignment(subscribers, previous).balanced();
            case RANGE -> ranges(subscribers);
        };
    }

    private static Map<String, Set<PartitionKey>> ranges(Map<Topic, List<String>> subscribers) {
        Map<String, Set<PartitionKey>> shares = new HashMap<>();
        subscribers.forEach((topic, members) -> {
            int index = 0;
            for (int place = 0; index < topic.partitions(); place++) {
                int extra = place < topic.partitions() % members.size() ? 1 : 0;
                int end = index + topic.partitions() / members.size() + extra;
                var share = shares.computeIfAbsent(members.get(place), _ -> new HashSet<>());
                for (; index < end; index++) {
                    share.add(new PartitionKey(topic.id(), index));
                }
            }
        });
        return shares;
    }
}
