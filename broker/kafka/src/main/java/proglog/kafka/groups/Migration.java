package proglog.kafka.groups;

import com.google.protobuf.ByteString;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import proglog.topics.v1.Generation;
import proglog.topics.v1.Member;
import proglog.topics.v1.Ownership;
import proglog.topics.v1.Roster;
import proglog.topics.v1.RosterMember;

/// Converts a group with members from one protocol to the other. The members keep their ids and
/// partitions, and a generation becomes an epoch of the same number. Immutable.
///
/// ```text
///                   a member of KIP-848 joins
///   ConsumerGroup ─────────────────────────────▶ EpochGroup, with its [ClassicMembers]
///                 ◀─────────────────────────────
///                   only classic members remain, and all are stable
/// ```
record Migration(TopicLayout topics) {

    /// `group` with member epochs. It changes nothing, and throws unless the members are plain
    /// consumers.
    ///
    /// @param stored what the store still has from the group's last time with member epochs
    EpochGroup upgraded(String name, ConsumerGroup group, Optional<Roster> stored, long now) {
        Generation generation = group.generation();
        if (!generation.getProtocolType().equals(ConsumerProtocol.PROTOCOL_TYPE)) {
            throw notPlain();
        }
        Roster.Builder roster =
                Roster.newBuilder()
                        .setName(name)
                        .setEpoch(generation.getNumber())
                        .setTargetEpoch(generation.getNumber());
        stored.ifPresent(
                old -> old.getMembersList().forEach(one -> roster.addRemoved(one.getId())));
        Map<PartitionKey, Integer> logEpochs = new HashMap<>();
        generation
                .getLogEpochsMap()
                .forEach((id, epoch) -> logEpochs.put(topics.keys().get(id), epoch));
        Claims claims = new Claims(new HashSet<>(), generation.getNumber(), logEpochs);
        ClassicPayloads payloads = new ClassicPayloads(topics);
        Map<RosterMember.Builder, Subscription> subscriptions = new LinkedHashMap<>();
        for (Seat seat : group.seats()) {
            Subscription subscription =
                    subscription(seat.protocols).orElseThrow(Migration::notPlain);
            Set<PartitionKey> assigned =
                    payloads.assigned(seat.member.getAssignment(), generation.getProtocol())
                            .orElseThrow(Migration::notPlain);
            subscriptions.put(
                    roster.addMembersBuilder()
                            .mergeFrom(
                                    profile(
                                            seat.member,
                                            seat.protocols.keySet(),
                                            subscription.topics()))
                            .setEpoch(generation.getNumber())
                            .addAllAssigned(claims.take(assigned)),
                    subscription);
        }
        // A cooperative member may still read what its last assignment has left out.
        subscriptions.forEach(
                (member, one) -> member.addAllRevoking(claims.take(payloads.owned(one))));
        return new EpochGroup(roster.build(), now);
    }

    /// Gives each partition to the first member that claims it.
    private record Claims(
            Set<PartitionKey> taken, int epoch, Map<PartitionKey, Integer> logEpochs) {

        List<Ownership> take(Set<PartitionKey> partitions) {
            return partitions.stream()
                    .filter(taken::add)
                    .map(key -> key.owned(epoch, logEpochs.getOrDefault(key, 0)))
                    .toList();
        }
    }

    // Kafka's error, on which the consumer stops.
    private static ApiException notPlain() {
        return Errors.GROUP_ID_NOT_FOUND.exception(
                "the group's members are no plain consumers, or use a custom assignor; stop them"
                        + " all before you set group.protocol=consumer");
    }

    /// The subscription for the favourite of a member's `protocols`.
    static Optional<Subscription> subscription(Map<String, ByteString> protocols) {
        return protocols.values().stream().findFirst().flatMap(ClassicPayloads::subscription);
    }

    /// A classic `member` as an [EpochGroup] keeps it.
    static RosterMember profile(Member member, Collection<String> protocols, List<String> names) {
        return RosterMember.newBuilder()
                .setId(member.getId())
                .setInstanceId(member.getInstanceId())
                .setClientId(member.getClientId())
                .setHost(member.getHost())
                .setSessionMillis(member.getSessionMillis())
                .setRebalanceMillis(member.getRebalanceMillis())
                .addAllClassicProtocols(protocols)
                .addAllTopics(names.stream().distinct().sorted().toList())
                .build();
    }

    /// The generation of `group`, once it may return to the classic protocol. That protocol knows
    /// only one generation, so it would fence a member that has not reached the group's epoch.
    Optional<Generation.Builder> downgraded(EpochGroup group) {
        if (!group.isClassic()
                || !group.members().stream().allMatch(one -> isSettled(group, one))) {
            return Optional.empty();
        }
        Generation.Builder generation =
                Generation.newBuilder()
                        .setNumber(group.epoch())
                        .setProtocolType(ConsumerProtocol.PROTOCOL_TYPE);
        List<String> offered =
                List.copyOf(group.members().iterator().next().profile.getClassicProtocolsList());
        common(offered, group.members().stream()).findFirst().ifPresent(generation::setProtocol);
        group.members().forEach(member -> generation.addMembers(classic(member)));
        return Optional.of(generation);
    }

    private boolean isSettled(EpochGroup group, EpochMember member) {
        return member.epoch == group.epoch()
                && member.knowsAssignment
                && group.handover().hasArrived(member)
                && group.isStored(member.id())
                && !member.readsLostRecords(topics);
    }

    /// Those of the `offered` protocols that all classic ones of `members` offer, too.
    static Stream<String> common(Collection<String> offered, Stream<EpochMember> members) {
        List<Set<String>> others =
                members.filter(EpochMember::isClassic)
                        .map(one -> Set.copyOf(one.profile.getClassicProtocolsList()))
                        .toList();
        return offered.stream().filter(name -> others.stream().allMatch(all -> all.contains(name)));
    }

    private Member classic(EpochMember member) {
        RosterMember profile = member.profile;
        return Member.newBuilder()
                .setId(profile.getId())
                .setInstanceId(profile.getInstanceId())
                .setClientId(profile.getClientId())
                .setHost(profile.getHost())
                .setSessionMillis(profile.getSessionMillis())
                .setRebalanceMillis(profile.getRebalanceMillis())
                .setSubscription(ClassicPayloads.subscription(profile.getTopicsList()))
                .setAssignment(new ClassicPayloads(topics).assignment(member.assigned.keySet()))
                .build();
    }
}
