package proglog.kafka.groups;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import proglog.topics.v1.Member;

/// Serves the classic members of an [EpochGroup], while a deployment changes the group's protocol.
/// Use it only inside [Coordinator#with].
///
/// Each member has a rebalance of its own, in which it is never the group leader. Its heartbeat is
/// rejected while it has a step to take. Its JoinGroup takes that step, and its SyncGroup returns
/// the partitions. Its generation is its member epoch.
record ClassicMembers(Coordinator.Term led, String name, EpochGroup group) {

    /// Empty unless the group `name` has member epochs, and members.
    static Optional<ClassicMembers> of(Coordinator.Term led, String name) {
        return led.findEpochGroup(name)
                .filter(group -> !group.members().isEmpty())
                .map(group -> new ClassicMembers(led, name, group));
    }

    /// Lets `member` join. The caller holds the response back until that member is stored.
    ///
    /// @param sees whether the member may see a topic; an assignment would reveal it
    JoinGroupResponseData join(
            JoinGroupRequestData request, short version, Member member, Predicate<String> sees) {
        Map<String, ByteString> protocols = GroupsApi.protocols(request);
        requireCompatible(request, protocols.keySet());
        String instance = request.groupInstanceId();
        boolean isNew = request.memberId().isEmpty();
        String id =
                isNew
                        ? GroupsApi.newMemberId(
                                member, group.ofInstance(instance).map(EpochMember::id))
                        : request.memberId();
        if (isNew && GroupsApi.invites(request, version)) {
            return GroupsApi.failed(Errors.MEMBER_ID_REQUIRED).setMemberId(id);
        }
        Subscription subscription =
                Migration.subscription(protocols).orElseThrow(ClassicMembers::incompatible);
        Set<PartitionKey> reads = new ClassicPayloads(led.topics()).owned(subscription);
        // An invited id is not reserved, so only its partitions give a removed member away.
        if (!isNew && (instance != null || !reads.isEmpty() || group.find(id).isPresent())) {
            var _ = member(id, instance);
        }
        List<String> topics = subscription.topics().stream().filter(sees).toList();
        EpochMember joined =
                group.join(
                        Migration.profile(
                                member.toBuilder().setId(id).build(), protocols.keySet(), topics),
                        reads,
                        led.topics(),
                        room(id, instance),
                        led.now());
        return new JoinGroupResponseData()
                .setMemberId(id)
                .setGenerationId(joined.epoch)
                .setProtocolType(ConsumerProtocol.PROTOCOL_TYPE)
                .setProtocolName(joined.profile.getClassicProtocols(0));
    }

    // The members need a common protocol when the group returns to the classic one.
    private void requireCompatible(JoinGroupRequestData request, Set<String> protocols) {
        var others =
                group.members().stream()
                        .filter(one -> !one.id().equals(request.memberId()))
                        .filter(one ->
                                !one.profile.getInstanceId().equals(request.groupInstanceId()));
        if (!request.protocolType().equals(ConsumerProtocol.PROTOCOL_TYPE)
                || Migration.common(protocols, others).findAny().isEmpty()) {
            throw incompatible();
        }
    }

    private static ApiException incompatible() {
        return Errors.INCONSISTENT_GROUP_PROTOCOL.exception(
                "the group has members with group.protocol=consumer, so a classic member must be a"
                        + " consumer, with a partition.assignment.strategy that the other classic"
                        + " members have");
    }

    private LongConsumer room(String id, @Nullable String instance) {
        return EpochGroupsApi.room(led, name, group, id, instance);
    }

    // Not every client detects truncation, so a member that was reading a partition when it was
    // recovered is removed. It then returns to its committed offsets.
    private EpochMember member(String id, @Nullable String instance) {
        group.ofInstance(instance)
                .filter(EpochMember::isClassic)
                .ifPresent(current -> StaticMembers.requireCurrent(current.id(), id, instance));
        EpochMember member = group.member(id, instance);
        if (!member.isClassic()) {
            throw Errors.UNKNOWN_MEMBER_ID.exception();
        }
        if (member.readsLostRecords(led.topics())) {
            group.remove(member);
            throw Errors.UNKNOWN_MEMBER_ID.exception();
        }
        return member;
    }

    private EpochMember hear(String id, @Nullable String instance, int generation) {
        EpochMember member = member(id, instance);
        if (generation != member.epoch) {
            throw Errors.ILLEGAL_GENERATION.exception();
        }
        group.hear(member, led.topics(), room(id, instance), led.now());
        member.knowsAssignment = true; // a client sends no heartbeat before its SyncGroup
        return member;
    }

    SyncGroupResponseData sync(SyncGroupRequestData request) {
        EpochMember member =
                hear(request.memberId(), request.groupInstanceId(), request.generationId());
        if (!group.isStored(member.id())) {
            throw Errors.REBALANCE_IN_PROGRESS.exception();
        }
        return new SyncGroupResponseData()
                .setProtocolType(request.protocolType())
                .setProtocolName(request.protocolName())
                .setAssignment(
                        new ClassicPayloads(led.topics())
                                .assignment(member.assigned.keySet())
                                .toByteArray());
    }

    /// Throws `REBALANCE_IN_PROGRESS` for as long as the member has to rejoin.
    void heartbeat(String id, @Nullable String instance, int generation) {
        EpochMember member = hear(id, instance, generation);
        if (!group.handover().canMove(member)) {
            member.calledAt = OptionalLong.empty();
            return;
        }
        member.calledAt = OptionalLong.of(member.calledAt.orElse(led.now()));
        throw Errors.REBALANCE_IN_PROGRESS.exception();
    }
}
