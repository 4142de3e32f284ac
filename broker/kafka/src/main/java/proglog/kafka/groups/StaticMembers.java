package proglog.kafka.groups;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import proglog.topics.v1.Member;

/// The rules for members with a `group.instance.id`. When such a member restarts, it gets a new
/// member id and takes over its former seat, and the former member id is fenced.
///
/// A member id ends in an incarnation number, which grows with each restart. A new coordinator may
/// not know the latest incarnation, because an unfinished rebalance is not stored. Fencing is fatal
/// for a client, so a later incarnation is treated as unknown instead, and joins again.
final class StaticMembers {

    private static final short SKIPS_ASSIGNMENT_FROM = 9;

    private StaticMembers() {}

    /// The instance id of `member` as the protocol has it: null for a dynamic member.
    static @Nullable String instanceId(Member member) {
        return member.getInstanceId().isEmpty() ? null : member.getInstanceId();
    }

    /// The member id that `instance` has in `group`.
    static Optional<String> memberId(ConsumerGroup group, @Nullable String instance) {
        return instance == null
                ? Optional.empty()
                : group.generation().getMembersList().reversed().stream()
                        .filter(member -> instance.equals(instanceId(member)))
                        .map(Member::getId)
                        .findFirst();
    }

    /// The member id for a new incarnation of `instance`, at the wall-clock time `millis`. If it
    /// repeated the former one, with its 122 random bits, that incarnation would not be fenced.
    static String nextMemberId(String instance, Optional<String> former, long millis) {
        long incarnation = Math.max(millis, former.map(StaticMembers::incarnation).orElse(0L) + 1);
        return instance + "-" + UUID.randomUUID() + "." + incarnation;
    }

    private static long incarnation(String memberId) {
        String number = memberId.substring(memberId.lastIndexOf('.') + 1);
        return number.matches("\\d{1,18}") ? Long.parseLong(number) : 0;
    }

    /// Rejects the member `id` unless its `instance` id, if any, belongs to it. Returns `group`.
    static ConsumerGroup requireCurrent(ConsumerGroup group, String id, @Nullable String instance) {
        String current =
                instance == null
                        ? id
                        : memberId(group, instance)
                                .orElseThrow(Errors.UNKNOWN_MEMBER_ID::exception);
        requireCurrent(current, id, instance);
        return group;
    }

    /// Rejects the member `id` unless it is the `current` one of its `instance`.
    static void requireCurrent(String current, String id, @Nullable String instance) {
        if (current.equals(id)) {
            return;
        }
        throw incarnation(id) > incarnation(current)
                ? Errors.UNKNOWN_MEMBER_ID.exception()
                : Errors.FENCED_INSTANCE_ID.exception(
                        "another consumer has joined with the group.instance.id '%s'; give each consumer its own"
                                .formatted(instance));
    }

    /// Puts `successor` in the place of its former incarnation, if `seats` has one. Returns whether
    /// the assignment that it inherits still fits its topics and the group's `protocol`.
    static boolean takeOver(SequencedMap<String, Seat> seats, Seat successor, String protocol) {
        Seat former =
                seats.values().stream()
                        .filter(seat -> seat.belongsTo(successor.member))
                        .findAny()
                        .orElse(null);
        if (former == null) {
            return false;
        }
        former.refuse(Errors.FENCED_INSTANCE_ID);
        successor.begin(protocol, successor.heard);
        successor.assign(former.member.getAssignment());
        List<Seat> inOrder = new ArrayList<>(seats.values());
        inOrder.set(inOrder.indexOf(former), successor);
        seats.clear();
        inOrder.forEach(seat -> seats.put(seat.member.getId(), seat));
        return Seat.elected(inOrder).equals(protocol) && topics(former).equals(topics(successor));
    }

    private static Optional<Set<String>> topics(Seat seat) {
        return CommitsApi.subscribed(List.of(seat.member.getSubscription()));
    }

    /// Adapts the `response` for a restarted member to its protocol `version`. An older client
    /// cannot be told to skip the assignment, so, as in Kafka, it is told that its `former` id
    /// still leads.
    static JoinGroupResponseData inVersion(
            JoinGroupResponseData response, short version, String former) {
        return response.skipAssignment() && version < SKIPS_ASSIGNMENT_FROM
                ? response.setSkipAssignment(false).setLeader(former).setMembers(List.of())
                : response;
    }
}
