package proglog.kafka.groups;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupResponse;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;
import proglog.kafka.groups.ConsumerGroup.State;
import proglog.kafka.network.Connection;
import proglog.kafka.network.RequestParts;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.Operations;
import proglog.kafka.protocol.Request;
import proglog.text.VisibleText;
import proglog.topics.access.Need;
import proglog.topics.catalogue.BrokerSettings;
import proglog.topics.v1.Generation;
import proglog.topics.v1.Member;

/// The requests of a group's members, and those of tools about groups. Thread-safe.
public record GroupsApi(BrokerSettings settings, Coordinator coordinator, GrowthNotices growth) {

    private static final Duration MAX_REBALANCE = Duration.ofDays(25); // more than a client can ask
    private static final int MAX_CLIENT_ID = 200;
    private static final short INVITES_FROM = 4; // the version in which a client can be given an id
    private static final short REPORTS_MISSING_FROM = 6; // earlier, a missing group is only dead

    /// Fails unless `caller` may commit offsets for the group `name`. That name may be empty, which
    /// is the default of older consumers that join no group.
    public static void requireForCommits(String name, Caller caller) {
        caller.require(Need.USE_GROUP, name);
        if (name.length() > Limits.GROUP_NAME_CHARACTERS) {
            throw invalidName();
        }
    }

    private static void requireUsable(String name, Caller caller) {
        requireForCommits(name, caller);
        if (name.isEmpty()) {
            throw invalidName();
        }
    }

    static ApiException invalidName() {
        return Errors.INVALID_GROUP_ID.exception(
                "set group.id to 1 to %s characters".formatted(Limits.GROUP_NAME_CHARACTERS));
    }

    public JoinGroupResponseData join(
            Request request, JoinGroupRequestData data, Connection connection) {
        requireUsable(data.groupId(), connection.caller());
        Member member = member(request, data, connection.caller());
        Supplier<JoinGroupResponseData> response =
                coordinator.with(led -> {
                    led.room().joins(data.groupId(), connection.caller().principal());
                    Optional<ClassicMembers> among = ClassicMembers.of(led, data.groupId());
                    if (among.isEmpty()) {
                        var joining = join(led, data, request.version(), member);
                        return () -> connection.await(joining, Deadline.after(MAX_REBALANCE));
                    }
                    var joined =
                            among.get()
                                    .join(
                                            data,
                                            request.version(),
                                            member,
                                            connection.caller()::sees);
                    return () -> {
                        EpochGroupsApi.awaitStored(
                                coordinator,
                                data.groupId(),
                                among.get().group(),
                                joined.memberId());
                        return joined;
                    };
                });
        return response.get();
    }

    static CompletableFuture<JoinGroupResponseData> join(
            Coordinator.Term led, JoinGroupRequestData request, short version, Member member) {
        String name = request.groupId();
        String instance = request.groupInstanceId();
        Map<String, ByteString> protocols = protocols(request);
        boolean isNew = request.memberId().isEmpty();
        Optional<String> former =
                led.find(name).flatMap(group -> StaticMembers.memberId(group, instance));
        led.requireRoom(
                name,
                request.size(new ObjectSerializationCache(), version),
                !isNew || former.isPresent());
        if (!isNew) {
            return groupOf(led, name, member.getId(), instance)
                    .join(member, request.protocolType(), protocols, led.now());
        }
        String id = newMemberId(member, former);
        Member named = member.toBuilder().setId(id).build();
        ConsumerGroup group = led.open(name);
        group.invite(named, request.protocolType(), protocols.keySet(), led.now());
        if (invites(request, version)) {
            return CompletableFuture.completedFuture(
                    failed(Errors.MEMBER_ID_REQUIRED).setMemberId(id));
        }
        // A restarted static member proceeds only when a new coordinator would fence its former id
        // too.
        return group.join(named, request.protocolType(), protocols, led.now())
                .thenCombine(
                        led.save(name, group),
                        (response, isStored) ->
                                isStored
                                        ? StaticMembers.inVersion(
                                                response, version, former.orElse(id))
                                        : failed(Errors.NOT_COORDINATOR));
    }

    /// The subscription for each protocol that a member offers, the favourite first.
    static Map<String, ByteString> protocols(JoinGroupRequestData request) {
        Map<String, ByteString> protocols = new LinkedHashMap<>();
        request.protocols()
                .forEach(one ->
                        protocols.putIfAbsent(one.name(), ByteString.copyFrom(one.metadata())));
        return protocols;
    }

    /// The id has 122 random bits. Two members with one id would share their partitions.
    ///
    /// @param former the id that a static `member` has had
    static String newMemberId(Member member, Optional<String> former) {
        return member.getInstanceId().isEmpty()
                ? member.getClientId() + "-" + UUID.randomUUID()
                : StaticMembers.nextMemberId(
                        member.getInstanceId(), former, System.currentTimeMillis());
    }

    /// Whether a new member first gets its id, and then joins with it.
    static boolean invites(JoinGroupRequestData request, short version) {
        return request.groupInstanceId() == null && version >= INVITES_FROM;
    }

    static JoinGroupResponseData failed(Errors error) {
        return new JoinGroupResponseData().setErrorCode(error.code());
    }

    private static ConsumerGroup groupOf(
            Coordinator.Term led, String name, String memberId, @Nullable String instance) {
        return StaticMembers.requireCurrent(
                led.find(name, Errors.UNKNOWN_MEMBER_ID), memberId, instance);
    }

    private Member member(Request request, JoinGroupRequestData data, Caller caller) {
        String instance = data.groupInstanceId();
        if (instance != null
                && (instance.isEmpty() || instance.length() > Limits.GROUP_NAME_CHARACTERS)) {
            throw Errors.INVALID_REQUEST.exception(
                    "set group.instance.id to 1 to %s characters"
                            .formatted(Limits.GROUP_NAME_CHARACTERS));
        }
        int least = settings.number("group.min.session.timeout.ms");
        int most = settings.number("group.max.session.timeout.ms");
        if (data.sessionTimeoutMs() < least || data.sessionTimeoutMs() > most) {
            throw Errors.INVALID_SESSION_TIMEOUT.exception(
                    "set session.timeout.ms to %s to %s".formatted(least, most));
        }
        return Member.newBuilder()
                .setId(data.memberId())
                .setInstanceId(Objects.requireNonNullElse(instance, ""))
                .setClientId(shortened(request.header().clientId()))
                .setHost(host(caller))
                .setSessionMillis(data.sessionTimeoutMs())
                .setRebalanceMillis(
                        data.rebalanceTimeoutMs() > 0
                                ? data.rebalanceTimeoutMs()
                                : data.sessionTimeoutMs())
                .build();
    }

    /// The part of a client id that is stored with a member.
    static String shortened(String clientId) {
        return clientId.substring(0, Math.min(clientId.length(), MAX_CLIENT_ID));
    }

    /// The address of a member, as Kafka shows it.
    static String host(Caller caller) {
        return "/" + caller.address().getAddress().getHostAddress();
    }

    public SyncGroupResponseData sync(SyncGroupRequestData request, Connection connection) {
        requireUsable(request.groupId(), connection.caller());
        Map<String, ByteString> shares = new HashMap<>();
        request.assignments()
                .forEach(one -> shares.put(one.memberId(), ByteString.copyFrom(one.assignment())));
        CompletableFuture<SyncGroupResponseData> response =
                coordinator.with(led -> {
                    Optional<ClassicMembers> among = ClassicMembers.of(led, request.groupId());
                    if (among.isPresent()) {
                        return CompletableFuture.completedFuture(among.get().sync(request));
                    }
                    ConsumerGroup group =
                            groupOf(
                                    led,
                                    request.groupId(),
                                    request.memberId(),
                                    request.groupInstanceId());
                    requireProtocol(group, request, led.now());
                    if (!shares.isEmpty()) {
                        led.requireRoom(
                                request.groupId(),
                                shares.values().stream().mapToLong(ByteString::size).sum(),
                                true);
                    }
                    var share =
                            group.sync(
                                    request.memberId(), request.generationId(), shares, led.now());
                    var _ = led.save(request.groupId(), group);
                    return share;
                });
        return connection.await(response, Deadline.after(MAX_REBALANCE));
    }

    static void requireProtocol(ConsumerGroup group, SyncGroupRequestData request, long now) {
        group.hear(request.memberId(), request.generationId(), now);
        Generation chosen = group.generation();
        if ((request.protocolType() != null
                        && !request.protocolType().equals(chosen.getProtocolType()))
                || (request.protocolName() != null
                        && !request.protocolName().equals(chosen.getProtocol()))) {
            throw Errors.INCONSISTENT_GROUP_PROTOCOL.exception(
                    "the member names another protocol than its group has chosen");
        }
    }

    public HeartbeatResponseData heartbeat(HeartbeatRequestData request, Caller caller) {
        requireUsable(request.groupId(), caller);
        return coordinator.with(led -> {
            Optional<ClassicMembers> among = ClassicMembers.of(led, request.groupId());
            if (among.isPresent()) {
                among.get()
                        .heartbeat(
                                request.memberId(),
                                request.groupInstanceId(),
                                request.generationId());
                return new HeartbeatResponseData();
            }
            ConsumerGroup group =
                    groupOf(led, request.groupId(), request.memberId(), request.groupInstanceId());
            group.heartbeat(request.memberId(), request.generationId(), led.now());
            growth.check(group, request.memberId());
            return new HeartbeatResponseData();
        });
    }

    public LeaveGroupResponseData leave(LeaveGroupRequest request, Caller caller) {
        String name = request.data().groupId();
        requireUsable(name, caller);
        List<MemberResponse> results = new Departures(coordinator).leave(name, request.members());
        return new LeaveGroupResponse(results, Errors.NONE, 0, request.version()).data();
    }

    public DescribeGroupsResponseData describe(
            DescribeGroupsRequestData request, short version, Caller caller) {
        DescribeGroupsResponseData response = new DescribeGroupsResponseData();
        for (String name : new LinkedHashSet<>(request.groups())) {
            DescribedGroup result = new DescribedGroup().setGroupId(name);
            ApiError error =
                    KafkaErrors.ofGroup(() -> {
                        caller.require(Need.SEE_GROUP, name);
                        var _ =
                                coordinator.with(led ->
                                        led.find(name)
                                                .map(group -> describe(group, result))
                                                .orElseGet(() ->
                                                        describeMissing(led, version, result)));
                        if (request.includeAuthorizedOperations()) {
                            result.setAuthorizedOperations(Operations.onGroup(caller, name));
                        }
                    });
            response.groups().add(result.setErrorCode(error.error().code()));
        }
        return response;
    }

    // With Kafka's words, which kafka-consumer-groups prints.
    private static DescribedGroup describeMissing(
            Coordinator.Term led, short version, DescribedGroup result) {
        result.setGroupState("Dead");
        if (version < REPORTS_MISSING_FROM) {
            return result;
        }
        String name = result.groupId();
        String how = led.findEpochGroup(name).isPresent() ? "is not a classic group" : "not found";
        result.setErrorMessage("Group %s %s.".formatted(VisibleText.brief(name), how));
        throw Errors.GROUP_ID_NOT_FOUND.exception();
    }

    // During a rebalance there is no protocol, and members show their previous assignments.
    private static DescribedGroup describe(ConsumerGroup group, DescribedGroup result) {
        Generation now = group.generation();
        boolean isStable = group.state() == State.STABLE;
        for (Member member : now.getMembersList()) {
            DescribedGroupMember shown =
                    new DescribedGroupMember()
                            .setMemberId(member.getId())
                            .setGroupInstanceId(StaticMembers.instanceId(member))
                            .setClientId(member.getClientId())
                            .setClientHost(member.getHost())
                            .setMemberAssignment(member.getAssignment().toByteArray());
            result.members()
                    .add(
                            isStable
                                    ? shown.setMemberMetadata(
                                            member.getSubscription().toByteArray())
                                    : shown);
        }
        return result.setGroupState(group.state().shown)
                .setProtocolType(now.getProtocolType())
                .setProtocolData(isStable ? now.getProtocol() : "");
    }

    public DeleteGroupsResponseData delete(DeleteGroupsRequestData request, Caller caller) {
        DeleteGroupsResponseData response = new DeleteGroupsResponseData();
        RequestParts parts = new RequestParts(KafkaErrors::ofGroup);
        for (String name : new LinkedHashSet<>(request.groupsNames())) {
            var result = new DeletableGroupResult().setGroupId(name);
            response.results().add(result);
            parts.add(
                    () -> {
                        caller.require(Need.DELETE_GROUP, name);
                        new GroupDeletions(coordinator).deleteGroup(name);
                    },
                    error ->
                            result.setErrorCode(error.error().code())
                                    .setErrorMessage(ofDeletion(error)));
        }
        parts.run();
        return response;
    }

    // Kafka gives these two codes no message, and clients then show their own.
    private static @Nullable String ofDeletion(ApiError error) {
        return error.is(Errors.NON_EMPTY_GROUP) || error.is(Errors.GROUP_ID_NOT_FOUND)
                ? null
                : error.message();
    }
}
