package proglog.kafka.groups;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import proglog.kafka.groups.TopicLayout.Topic;

/// One run of [Assignor#UNIFORM]. Not thread-safe.
///
/// Members keep their partitions, and each free partition goes to the subscriber that has the
/// fewest. Then a member with the most partitions passes one on, directly or along a chain of
/// members, to a member that has at least two fewer. When no such chain is left, no assignment is
/// more even, whatever the subscriptions are.
final class UniformAssignment {

    private static final Comparator<Share> BY_SIZE = Comparator.comparingInt(share -> share.size);

    /// The partitions of one member.
    private static final class Share {

        final Map<Topic, Deque<Integer>> indexes = new LinkedHashMap<>(); // the newest last
        final Set<Topic> subscribed = new HashSet<>();
        int size;

        void add(Topic topic, int index) {
            indexes.computeIfAbsent(topic, _ -> new ArrayDeque<>()).addLast(index);
            size++;
        }

        int count(Topic topic) {
            Deque<Integer> own = indexes.get(topic);
            return own == null ? 0 : own.size();
        }

        // The choice of the topic also spreads each topic over the members.
        void passOneTo(Share taker) {
            Topic topic =
                    indexes.keySet().stream()
                            .filter(taker.subscribed::contains)
                            .max(Comparator.comparingInt(one -> count(one) - taker.count(one)))
                            .orElseThrow();
            taker.add(topic, Objects.requireNonNull(indexes.get(topic)).removeLast());
            indexes.values().removeIf(Deque::isEmpty);
            size--;
        }
    }

    private final Map<String, Share> shares = new LinkedHashMap<>();
    private final Map<Topic, List<Share>> takers = new LinkedHashMap<>();

    UniformAssignment(
            SequencedMap<Topic, List<String>> subscribers,
            Map<String, Set<PartitionKey>> previous) {
        subscribers.forEach((topic, members) -> {
            List<Share> all =
                    members.stream()
                            .map(id -> shares.computeIfAbsent(id, _ -> new Share()))
                            .toList();
            all.forEach(share -> share.subscribed.add(topic));
            takers.put(topic, all);
        });
        Map<PartitionKey, Share> owners = new HashMap<>();
        shares.forEach((id, share) ->
                previous.getOrDefault(id, Set.of()).forEach(key -> owners.put(key, share)));
        place(owners);
    }

    // The topics with the fewest subscribers leave the least choice, so they are placed first.
    private void place(Map<PartitionKey, Share> owners) {
        List<Map.Entry<Topic, Integer>> free = new ArrayList<>();
        for (Topic topic : takers.keySet()) {
            for (int index = 0; index < topic.partitions(); index++) {
                Share owner = owners.get(new PartitionKey(topic.id(), index));
                if (owner != null && owner.subscribed.contains(topic)) {
                    owner.add(topic, index);
                } else {
                    free.add(Map.entry(topic, index));
                }
            }
        }
        free.sort(Comparator.comparingInt(one -> takers(one.getKey()).size()));
        free.forEach(one ->
                Collections.min(takers(one.getKey()), BY_SIZE).add(one.getKey(), one.getValue()));
    }

    private List<Share> takers(Topic topic) {
        return takers.getOrDefault(topic, List.of());
    }

    Map<String, Set<PartitionKey>> balanced() {
        Set<Share> unsettled = new LinkedHashSet<>(shares.values());
        while (!unsettled.isEmpty()) {
            Share largest = Collections.max(unsettled, BY_SIZE);
            Map<Share, Share> givers = new HashMap<>(Map.of(largest, largest));
            Optional<Share> end = endOfChain(largest, unsettled, givers);
            if (end.isEmpty()) { // and no chain from a smaller share can end among these
                givers.keySet().forEach(unsettled::remove);
            }
            for (Share taker = end.orElse(largest); !taker.equals(largest); ) {
                Share giver = Objects.requireNonNull(givers.get(taker));
                giver.passOneTo(taker);
                taker = giver;
            }
        }
        Map<String, Set<PartitionKey>> result = new HashMap<>();
        shares.forEach((id, share) -> result.put(id, keys(share)));
        return result;
    }

    // Searches breadth first, since each link of a chain moves a partition. Notes in `givers` from
    // which share it has reached each other share.
    private Optional<Share> endOfChain(
            Share largest, Set<Share> unsettled, Map<Share, Share> givers) {
        Set<Topic> seen = new HashSet<>();
        for (List<Share> level = List.of(largest); !level.isEmpty(); ) {
            List<Share> next = new ArrayList<>();
            for (Share giver : level) {
                for (Topic topic : giver.indexes.keySet()) {
                    for (Share taker : seen.add(topic) ? takers(topic) : List.<Share>of()) {
                        if (unsettled.contains(taker) && givers.putIfAbsent(taker, giver) == null) {
                            next.add(taker);
                        }
                    }
                }
            }
            Optional<Share> end =
                    next.stream().min(BY_SIZE).filter(one -> one.size < largest.size - 1);
            if (end.isPresent()) {
                return end;
            }
            level = next;
        }
        return Optional.empty();
    }

    private static Set<PartitionKey> keys(Share share) {
        Set<PartitionKey> keys = new HashSet<>();
        share.indexes.forEach((topic, indexes) ->
                indexes.forEach(index -> keys.add(new PartitionKey(topic.id(), index))));
        return keys;
    }
}
