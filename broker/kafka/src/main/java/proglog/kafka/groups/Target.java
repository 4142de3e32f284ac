package proglog.kafka.groups;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import proglog.kafka.groups.TopicLayout.Topic;

/// The assignment towards which the members of an [EpochGroup] move. Not thread-safe.
///
/// It is not stored, so one member's change stores no other member. A new coordinator computes it
/// from the partitions that the members have, which leaves a stable group as it is.
final class Target {

    private static final int BYTES_OF_A_PARTITION = 200; // here, and with its owner

    // A static member keeps its place, and so its ranges, when it restarts with a new member id.
    private static final Comparator<EpochMember> ORDER =
            Comparator.comparing((EpochMember one) -> one.profile.getInstanceId().isEmpty())
                    .thenComparing(one -> one.profile.getInstanceId())
                    .thenComparing(EpochMember::id);

    private Map<String, Set<PartitionKey>> shares = new HashMap<>(); // none is empty
    private int epoch;
    private Assignor assignor;
    private long partitions;
    private Optional<TopicLayout> basis = Optional.empty();

    Target(int epoch, Collection<EpochMember> members) {
        this.epoch = epoch;
        this.assignor = assignor(members);
        members.forEach(member -> shares.put(member.id(), Set.copyOf(member.assigned.keySet())));
        shares.values().removeIf(Set::isEmpty);
        partitions = shares.values().stream().mapToLong(Set::size).sum();
    }

    /// The assignor that most members ask for.
    static Assignor assignor(Collection<EpochMember> members) {
        int lead = 0;
        for (EpochMember member : members) {
            Optional<Assignor> vote = Assignor.named(member.profile.getAssignor());
            lead += vote.map(one -> one == Assignor.RANGE ? 1 : -1).orElse(0);
        }
        return lead > 0 ? Assignor.RANGE : Assignor.UNIFORM;
    }

    /// Computes the target again unless it is known to fit `members` and `topics`. Returns the
    /// group's epoch, which is above `groupEpoch` if that epoch has had another target or assignor.
    ///
    /// @param room throws unless the group may grow by that many bytes
    int update(
            int groupEpoch,
            Collection<EpochMember> members,
            TopicLayout topics,
            LongConsumer room) {
        if (groupEpoch == epoch && basis.equals(Optional.of(topics))) {
            basis = Optional.of(topics); // the same object makes the next comparison quick
            return groupEpoch;
        }
        SequencedMap<Topic, List<String>> subscribers = subscribers(members, topics);
        long count = subscribers.keySet().stream().mapToLong(Topic::partitions).sum();
        if (count > partitions) {
            room.accept((count - partitions) * BYTES_OF_A_PARTITION);
        }
        Assignor chosen = assignor(members);
        Map<String, Set<PartitionKey>> next = chosen.assign(subscribers, shares);
        next.values().removeIf(Set::isEmpty);
        boolean differs = chosen != assignor || !next.equals(shares);
        epoch = groupEpoch == epoch && differs ? groupEpoch + 1 : groupEpoch;
        assignor = chosen;
        shares = next;
        partitions = count;
        basis = Optional.of(topics);
        return epoch;
    }

    private static SequencedMap<Topic, List<String>> subscribers(
            Collection<EpochMember> members, TopicLayout topics) {
        SequencedMap<Topic, List<String>> subscribers =
                new TreeMap<>(Comparator.comparing(Topic::id));
        for (EpochMember member : members.stream().sorted(ORDER).toList()) {
            for (String name : EpochMember.topics(member.profile)) {
                Topic topic = topics.byName().get(name);
                if (topic != null) {
                    subscribers.computeIfAbsent(topic, _ -> new ArrayList<>()).add(member.id());
                }
            }
        }
        return subscribers;
    }

    /// Whether `member` still subscribes to all partitions that it is to have.
    boolean fits(EpochMember member, TopicLayout topics) {
        Set<String> subscribed = EpochMember.topics(member.profile);
        return of(member.id()).stream()
                .allMatch(key -> subscribed.contains(topics.names().get(key.topic())));
    }

    /// Makes the next [#update] compute the target.
    void doubt() {
        basis = Optional.empty();
    }

    void rename(String former, String id) {
        Optional.ofNullable(shares.remove(former)).ifPresent(share -> shares.put(id, share));
        doubt();
    }

    void forget(String id) {
        partitions -= of(id).size();
        shares.remove(id);
    }

    /// Makes it the target of `groupEpoch`, in which the group has no members.
    void emptyAt(int groupEpoch) {
        epoch = groupEpoch;
        assignor = assignor(List.of());
        doubt();
    }

    /// The partitions that the member `id` is to have.
    Set<PartitionKey> of(String id) {
        return shares.getOrDefault(id, Set.of());
    }

    /// The group's epoch for which it was computed.
    int epoch() {
        return epoch;
    }

    long bytes() {
        return partitions * BYTES_OF_A_PARTITION;
    }
}
