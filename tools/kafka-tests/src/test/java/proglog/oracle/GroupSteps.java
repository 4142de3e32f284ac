package proglog.oracle;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// Lets the members of one group join, sync, wait, send heartbeats and leave. No session ends
/// during a story. For one thread only.
///
/// No response shows when the node has begun to handle a request that waits. So a request waits
/// only if it changes the group's description, or if its order among the next ones does not matter.
final class GroupSteps {

    /// The member that a request names as its sender.
    record Sender(String memberId, @Nullable String instance, int generation) {}

    private static final List<String> DYNAMIC = List.of("ann", "bob", "cy");
    private static final List<String> STATIC = List.of("sam", "sue");
    private static final int LONG_MILLIS = 1_800_000;

    private final Story story;
    private final Dice dice;
    private final String group;
    private final Map<String, List<String>> assignors = new HashMap<>(); // of each member
    private final Map<String, Integer> joining = new HashMap<>(); // a count: restarts overlap
    private final Set<String> syncing = new HashSet<>();
    private final SortedMap<String, String> ids = new TreeMap<>(); // of the present members
    private String state = "Dead";
    private String leader = "";
    private String protocol = "";
    private int generation;

    GroupSteps(Story story) {
        this.story = story;
        this.dice = story.dice;
        this.group = story.name("group");
    }

    /// Mostly the group's name.
    String name() {
        return dice.oneIn(20) ? dice.of("", story.name("missing")) : group;
    }

    boolean exists(String name) {
        return name.equals(group) && !state.equals("Dead");
    }

    void any() {
        String member = dice.among(dice.oneIn(3) ? STATIC : DYNAMIC);
        switch (dice.below(10)) {
            case 0, 1 -> join(member);
            case 2 -> leave(member);
            case 3 ->
                    dice.<Runnable>of(
                                    this::joinBadly,
                                    this::joinBadly,
                                    this::delete,
                                    this::list,
                                    this::describeOthers,
                                    this::findCoordinator)
                            .run();
            case 4 -> heartbeat();
            default -> proceed(member);
        }
        describe();
    }

    // What a working member does next.
    private void proceed(String newcomer) {
        List<String> idle = ids.keySet().stream().filter(this::isIdle).toList();
        if (idle.isEmpty()) {
            join(newcomer);
        } else if (isPreparing()) {
            join(dice.among(idle));
        } else {
            sync(dice.among(idle));
        }
    }

    private boolean isIdle(String member) {
        return joining.getOrDefault(member, 0) == 0 && !syncing.contains(member);
    }

    boolean isPreparing() {
        return state.equals("PreparingRebalance");
    }

    private static @Nullable String instance(String member) {
        return STATIC.contains(member) ? member : null;
    }

    // A static member needs a version that has a field for its instance id.
    private int version(ApiKeys api, @Nullable String instance, int staticFrom) {
        return Math.max(story.version(api), instance == null ? 0 : staticFrom);
    }

    /// Mostly a present member; sometimes with a wrong id, instance id or generation.
    Sender sender() {
        return sender(dice.among(ids.isEmpty() ? DYNAMIC : List.copyOf(ids.keySet())));
    }

    private Sender sender(String member) {
        String id = ids.getOrDefault(member, member + "#1");
        return dice.mostly(
                new Sender(id, instance(member), generation),
                new Sender(id, instance(member), generation + dice.of(-1, 1)),
                new Sender(id, instance(member), -1),
                new Sender(dice.of("", "nobody"), instance(member), generation),
                new Sender(id, "stranger", generation),
                new Sender("nobody", dice.among(STATIC), generation));
    }

    private void join(String member) {
        boolean restarts = STATIC.contains(member) && dice.oneIn(3);
        if (!isIdle(member) && !restarts) {
            return;
        }
        List<String> former =
                ids.containsKey(member) ? assignors.getOrDefault(member, List.of()) : List.of();
        List<String> offered =
                dice.mostly(
                        List.of("range", "sticky"),
                        List.of("sticky", "range"),
                        List.of("range"),
                        List.of("sticky"));
        boolean keepsAssignors =
                isPreparing()
                        || dice.oneIn(2)
                        || (Collections.disjoint(former, offered)
                                && story.differences.include("assignors"));
        join(
                member,
                restarts ? "" : ids.getOrDefault(member, ""),
                !former.isEmpty() && keepsAssignors ? former : offered);
    }

    private void join(String member, String id, List<String> offered) {
        var invitation = new AtomicReference<String>();
        var isRejected = new AtomicBoolean();
        joining.merge(member, 1, Integer::sum);
        story.begin(
                member,
                joinRequest(member, id, offered),
                version(ApiKeys.JOIN_GROUP, instance(member), 5),
                ids.isEmpty(),
                message -> {
                    var response = (JoinGroupResponseData) message;
                    joining.merge(member, -1, Integer::sum);
                    isRejected.set(response.errorCode() != Errors.NONE.code());
                    if (response.errorCode() == Errors.MEMBER_ID_REQUIRED.code()) {
                        invitation.set(response.memberId());
                    } else if (response.errorCode() == Errors.NONE.code()
                            && response.generationId() > generation) {
                        generation = response.generationId();
                        leader = response.leader().split("#")[0];
                        protocol = response.protocolName();
                    }
                });
        if (invitation.get() != null) {
            join(member, invitation.get(), offered);
        } else if (!isRejected.get()) {
            assignors.put(member, offered);
        }
    }

    private JoinGroupRequestData joinRequest(String member, String id, List<String> offered) {
        var request =
                new JoinGroupRequestData()
                        .setGroupId(group)
                        .setMemberId(id)
                        .setGroupInstanceId(instance(member))
                        .setSessionTimeoutMs(LONG_MILLIS)
                        .setRebalanceTimeoutMs(LONG_MILLIS)
                        .setProtocolType("consumer");
        var subscription =
                new Subscription(
                        List.of(
                                story.name(
                                        member.equals("ann") || member.equals("sam")
                                                ? "a"
                                                : "other")));
        byte[] metadata = Utils.toArray(ConsumerProtocol.serializeSubscription(subscription));
        offered.forEach(name ->
                request.protocols()
                        .add(new JoinGroupRequestProtocol().setName(name).setMetadata(metadata)));
        return request;
    }

    private void joinBadly() {
        var request = joinRequest("eve", "", List.of("range", "sticky"));
        int tooShort = story.differences.include("sessions") ? 999 : 5999;
        boolean avoidsNewGroup = state.equals("Dead") && story.differences.include("empty groups");
        switch (dice.below(avoidsNewGroup ? 3 : ids.isEmpty() ? 5 : 7)) {
            case 0 -> request.setGroupId("");
            case 1 -> request.setSessionTimeoutMs(dice.of(tooShort, -1, LONG_MILLIS + 1));
            case 2 ->
                    request.setMemberId("nobody")
                            .setGroupInstanceId(dice.oneIn(2) ? null : dice.among(STATIC));
            case 3 -> request.setProtocolType("");
            case 4 -> request.protocols().clear();
            case 5 -> request.setProtocolType("connect");
            default -> request = joinRequest("eve", "", List.of("unheard-of"));
        }
        story.play(request, version(ApiKeys.JOIN_GROUP, request.groupInstanceId(), 5));
    }

    private void sync(String member) {
        Sender sender = sender(member);
        int version = version(ApiKeys.SYNC_GROUP, sender.instance, 3);
        var request =
                new SyncGroupRequestData()
                        .setGroupId(name())
                        .setMemberId(sender.memberId)
                        .setGroupInstanceId(sender.instance)
                        .setGenerationId(sender.generation);
        if (version >= 5) {
            request.setProtocolType(dice.oneIn(15) ? "connect" : "consumer")
                    .setProtocolName(dice.oneIn(15) ? "unheard-of" : protocol);
        }
        ids.forEach((other, id) -> {
            if (member.equals(leader) ? !dice.oneIn(6) : dice.oneIn(6)) {
                request.assignments()
                        .add(
                                new SyncGroupRequestAssignment()
                                        .setMemberId(id)
                                        .setAssignment(Utils.utf8(other + dice.below(100))));
            }
        });
        syncing.add(member);
        story.begin(member, request, version, false, _ -> syncing.remove(member));
    }

    private void heartbeat() {
        Sender sender = sender();
        var request =
                new HeartbeatRequestData()
                        .setGroupId(name())
                        .setMemberId(sender.memberId)
                        .setGroupInstanceId(sender.instance)
                        .setGenerationId(sender.generation);
        story.play(request, version(ApiKeys.HEARTBEAT, sender.instance, 3));
    }

    // Kafka picks any of several members to succeed a leader, and never responds to the SyncGroup
    // request of a member that has left.
    private void leave(String first) {
        List<String> leaving =
                Stream.of(first, dice.mostly(first, "ann", "bob", "sam")).distinct().toList();
        long staying = ids.keySet().stream().filter(member -> !member.equals(leader)).count();
        if ((leaving.contains(leader) && staying > 1) || !Collections.disjoint(leaving, syncing)) {
            return;
        }
        var request = new LeaveGroupRequestData().setGroupId(name());
        for (String member : leaving) {
            Sender sender = sender(member);
            request.members()
                    .add(
                            new MemberIdentity()
                                    .setMemberId(sender.memberId)
                                    .setGroupInstanceId(sender.instance));
        }
        int version = story.version(ApiKeys.LEAVE_GROUP);
        if (version < 3) {
            request.setMemberId(request.members().getFirst().memberId()).setMembers(List.of());
        }
        story.play(request, version);
    }

    // All stories share the group with the empty name, so none deletes it.
    private void delete() {
        story.play(
                new DeleteGroupsRequestData()
                        .setGroupsNames(
                                dice.few(this::name).stream()
                                        .distinct()
                                        .filter(name -> !name.isEmpty())
                                        .toList()),
                story.version(ApiKeys.DELETE_GROUPS));
    }

    private void list() {
        int version = story.version(ApiKeys.LIST_GROUPS);
        var request = new ListGroupsRequestData();
        if (version >= 4 && dice.oneIn(2)) {
            request.setStatesFilter(
                    dice.few(() ->
                            dice.of("Stable", " empty", "PreparingRebalance", "Dead", "none")));
        }
        if (version >= 5 && dice.oneIn(2)) {
            request.setTypesFilter(
                    dice.few(() -> dice.of("classic", "Classic", "consumer", "none")));
        }
        story.play(request, version);
    }

    private void describeOthers() {
        int version = story.version(ApiKeys.DESCRIBE_GROUPS);
        var request =
                new DescribeGroupsRequestData()
                        .setGroups(List.of(group, story.name("missing")))
                        .setIncludeAuthorizedOperations(version >= 3 && dice.oneIn(2));
        story.play(request, version);
    }

    private void findCoordinator() {
        int version = story.version(ApiKeys.FIND_COORDINATOR);
        var request = new FindCoordinatorRequestData().setKeyType(dice.mostly(0, 9).byteValue());
        story.play(
                version < 4
                        ? request.setKey(name()).setKeyType(version == 0 ? 0 : request.keyType())
                        : request.setCoordinatorKeys(dice.few(this::name)),
                version);
    }

    /// Compares the group's description, and learns its state and members.
    void describe() {
        int version = dice.of(4, 5); // earlier ones have no instance ids
        var request = new DescribeGroupsRequestData().setGroups(List.of(group));
        var described =
                ((DescribeGroupsResponseData) story.playWhenSettled(request, version))
                        .groups()
                        .getFirst();
        state = described.groupState();
        ids.clear();
        described.members().forEach(member -> ids.put(member.clientId(), member.memberId()));
        generation = state.equals("Dead") ? 0 : generation;
        leader = ids.size() == 1 ? ids.firstKey() : leader;
    }
}
