package proglog.oracle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/// Lets the members of one group in the protocol of KIP-848 join, give up partitions, commit and
/// leave. No session ends during a story. For one thread only.
///
/// All members ask for the assignor `range`, because `uniform` has many right results. None has a
/// valid pattern, because Kafka matches patterns in the background.
final class EpochSteps {

    private static final String STATIC = "sam";
    private static final int LONG_MILLIS = 1_800_000;

    /// What a member has last heard, and the partitions that it has not given up yet.
    private record Member(
            String id,
            @Nullable String instance,
            int epoch,
            List<String> topics,
            List<TopicPartitions> told,
            List<TopicPartitions> owned) {}

    private final Story story;
    private final TopicSteps topics;
    private final Dice dice;
    private final String group;
    private final Map<String, Member> members = new HashMap<>(); // also former ones, by name
    private final Set<String> rejected = new HashSet<>(); // their epochs may be stale
    private final Map<String, Set<String>> granted = new HashMap<>(); // by Kafka, by member id
    private String state = "";
    private int processes;

    EpochSteps(Story story, TopicSteps topics) {
        this.story = story;
        this.topics = topics;
        this.dice = story.dice;
        this.group = story.name("epochs");
        var request = new CreateTopicsRequestData().setTimeoutMs(60_000);
        request.topics()
                .add(
                        new CreatableTopic()
                                .setName(story.name("b.c"))
                                .setNumPartitions(3)
                                .setReplicationFactor((short) 1));
        story.play(request, 7);
    }

    void any() {
        String name = dice.of("ann", "bob", "cy", STATIC);
        Member member = members.get(name);
        if (member == null) {
            join(name);
        } else {
            switch (dice.below(12)) {
                case 0 -> join(name);
                case 1 -> leave(name, member);
                case 2, 3 -> commit(member);
                case 4 ->
                        dice.<Runnable>of(
                                        this::joinBadly,
                                        this::joinBadly,
                                        this::joinAsWorker,
                                        this::recreate)
                                .run();
                case 5 ->
                        dice.<Runnable>of(
                                        this::delete,
                                        this::deleteOffsets,
                                        this::list,
                                        () -> remove(member))
                                .run();
                default -> proceed(name, member);
            }
        }
        describe();
    }

    private List<String> subscription() {
        return dice
                .mostly(
                        List.of("a", "b.c"),
                        List.of("a"),
                        List.of("b.c", "missing"),
                        List.<String>of())
                .stream()
                .map(story::name)
                .toList();
    }

    private ConsumerGroupHeartbeatRequestData plain(Member member) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(member.id)
                .setInstanceId(member.instance)
                .setMemberEpoch(member.epoch);
    }

    private ConsumerGroupHeartbeatRequestData full(Member member) {
        return plain(member)
                .setRebalanceTimeoutMs(LONG_MILLIS)
                .setServerAssignor("range")
                .setSubscribedTopicNames(member.topics)
                .setTopicPartitions(member.owned);
    }

    private ConsumerGroupHeartbeatResponseData play(ConsumerGroupHeartbeatRequestData request) {
        return play(request, story.version(ApiKeys.CONSUMER_GROUP_HEARTBEAT));
    }

    private ConsumerGroupHeartbeatResponseData play(
            ConsumerGroupHeartbeatRequestData request, int version) {
        List<String> ignored = new ArrayList<>();
        if (story.differences.include("heartbeats")) {
            ignored.add("heartbeatIntervalMs");
        }
        return (ConsumerGroupHeartbeatResponseData)
                story.play(
                        request,
                        version,
                        "",
                        (kafka, node) ->
                                excuseRepetition(
                                        request,
                                        (ConsumerGroupHeartbeatResponseData) kafka,
                                        (ConsumerGroupHeartbeatResponseData) node),
                        ignored.toArray(String[]::new));
    }

    // A member that acknowledges nothing may be told again of partitions that Kafka has given it.
    private void excuseRepetition(
            ConsumerGroupHeartbeatRequestData request,
            ConsumerGroupHeartbeatResponseData kafka,
            ConsumerGroupHeartbeatResponseData node) {
        Set<String> given = granted.computeIfAbsent(request.memberId(), _ -> new HashSet<>());
        given.addAll(partitions(kafka));
        if (request.topicPartitions() == null
                && node.assignment() != null
                && partitions(node).containsAll(partitions(kafka))
                && given.containsAll(partitions(node))
                && story.differences.include("lost responses")) {
            node.setAssignment(kafka.assignment());
        }
    }

    private static List<String> partitions(ConsumerGroupHeartbeatResponseData response) {
        return Stream.ofNullable(response.assignment())
                .flatMap(all -> all.topicPartitions().stream())
                .flatMap(topic ->
                        topic.partitions().stream().map(index -> topic.topicId() + ":" + index))
                .toList();
    }

    private Member newcomer(String name) {
        boolean isStatic = name.equals(STATIC);
        return new Member(
                isStatic ? name + processes++ : name,
                isStatic ? name : null,
                0,
                subscription(),
                List.of(),
                List.of());
    }

    private void join(String name) {
        Member member = newcomer(name);
        var request = full(member).setRackId(dice.oneIn(3) ? "west" : null);
        if (member.topics.isEmpty()
                && state.equals("Assigning")
                && story.differences.include("members without topics")) {
            joinWithoutTopics(name, member, request);
        } else {
            hear(name, member, play(request));
        }
    }

    // Kafka may target partitions at this member, and the node must not. Once the member has
    // subscribed to something, both compute the same targets again.
    private void joinWithoutTopics(
            String name, Member member, ConsumerGroupHeartbeatRequestData request) {
        var response = play(request);
        hear(name, member, response);
        if (response.errorCode() != 0) {
            return;
        }
        story.play(
                new ConsumerGroupDescribeRequestData().setGroupIds(List.of(group)),
                0,
                "",
                (kafka, node) -> {
                    var _ = keepMembersWithoutTopics(node);
                    keepMembersWithoutTopics(kafka)
                            .forEach(one -> one.targetAssignment().setTopicPartitions(List.of()));
                });
        Member subscribed =
                new Member(
                        member.id,
                        member.instance,
                        response.memberEpoch(),
                        List.of(story.name("missing")),
                        List.of(),
                        List.of());
        hear(name, subscribed, play(full(subscribed), 0));
    }

    private static List<ConsumerGroupDescribeResponseData.Member> keepMembersWithoutTopics(
            ApiMessage response) {
        var described = ((ConsumerGroupDescribeResponseData) response).groups().getFirst();
        return described
                .setMembers(
                        described.members().stream()
                                .filter(one -> one.subscribedTopicNames().isEmpty())
                                .toList())
                .members();
    }

    private void hear(String name, Member member, ConsumerGroupHeartbeatResponseData response) {
        if (response.errorCode() != 0) {
            rejected.add(member.id);
            return;
        }
        rejected.remove(member.id);
        List<TopicPartitions> told =
                response.assignment() == null
                        ? member.told
                        : response.assignment().topicPartitions().stream()
                                .map(one ->
                                        new TopicPartitions()
                                                .setTopicId(one.topicId())
                                                .setPartitions(one.partitions()))
                                .toList();
        List<TopicPartitions> owned =
                Stream.concat(member.owned.stream(), told.stream()).distinct().toList();
        members.put(
                name,
                new Member(
                        member.id,
                        member.instance,
                        response.memberEpoch(),
                        member.topics,
                        told,
                        owned));
    }

    private void proceed(String name, Member before) {
        Member member =
                new Member(
                        before.id,
                        before.instance,
                        before.epoch,
                        dice.oneIn(8) ? subscription() : before.topics,
                        before.told,
                        dice.oneIn(4) ? before.owned : before.told);
        // Kafka fences a member with a stale epoch that the node accepts, so the groups would
        // differ
        // from then on. EpochGroupSimulationTest has members that miss responses.
        boolean differs =
                rejected.contains(member.id) && story.differences.include("lost responses");
        switch (differs ? 2 + dice.below(6) : dice.below(8)) {
            case 0 -> play(full(member).setMemberEpoch(member.epoch + 1));
            case 1 -> hear(name, before, play(plain(before)));
            case 2 -> {
                var _ = play(full(member)); // the response is lost
                hear(name, member, play(full(member)));
            }
            default -> hear(name, member, play(full(member)));
        }
    }

    private void leave(String name, Member member) {
        var _ =
                play(
                        plain(member)
                                .setMemberEpoch(
                                        dice.oneIn(member.instance == null ? 8 : 2) ? -2 : -1));
        if (!dice.oneIn(4)) {
            members.remove(name);
        }
    }

    // An admin tool names a static member by its instance id alone.
    private void remove(Member member) {
        var identity =
                new MemberIdentity()
                        .setGroupInstanceId(member.instance)
                        .setMemberId(member.instance == null ? member.id : "");
        story.play(new LeaveGroupRequestData().setGroupId(group).setMembers(List.of(identity)), 5);
    }

    private void joinBadly() {
        var request = full(newcomer("eve"));
        switch (dice.below(9)) {
            case 0 -> request.setGroupId("");
            case 1 -> request.setInstanceId(" ");
            case 2 -> request.setRackId("");
            case 3 -> request.setRebalanceTimeoutMs(-1);
            case 4 -> request.setTopicPartitions(null);
            case 5 -> request.setSubscribedTopicNames(null);
            case 6 -> request.setMemberEpoch(-3);
            case 7 -> request.setServerAssignor("sticky");
            default -> request.setSubscribedTopicRegex("(");
        }
        story.play(request, 1);
    }

    private void joinAsWorker() {
        if (state.equals("Empty")) {
            return;
        }
        var request =
                new JoinGroupRequestData()
                        .setGroupId(group)
                        .setProtocolType("connect")
                        .setSessionTimeoutMs(LONG_MILLIS)
                        .setRebalanceTimeoutMs(LONG_MILLIS);
        request.protocols().add(new JoinGroupRequestProtocol().setName("range"));
        story.play(request, 9);
    }

    private void recreate() {
        if (state.equals("Stable")) {
            topics.recreateUsual();
        }
    }

    private void commit(Member member) {
        boolean isTool = dice.oneIn(6);
        int epoch = isTool ? -1 : Math.max(0, member.epoch + dice.of(0, 0, -1, -2, 1));
        var partition =
                new OffsetCommitRequestPartition()
                        .setPartitionIndex(dice.below(2))
                        .setCommittedOffset(dice.below(100));
        story.play(
                new OffsetCommitRequestData()
                        .setGroupId(group)
                        .setMemberId(isTool ? "" : member.id)
                        .setGenerationIdOrMemberEpoch(epoch)
                        .setTopics(
                                List.of(
                                        new OffsetCommitRequestTopic()
                                                .setName(story.name("a"))
                                                .setTopicId(
                                                        CommitSteps.topicId(story, story.name("a")))
                                                .setPartitions(List.of(partition)))),
                dice.mostly(dice.of(9, 10), 8));
        var asked =
                new OffsetFetchRequestGroup()
                        .setGroupId(group)
                        .setMemberId(isTool ? null : member.id)
                        .setMemberEpoch(epoch)
                        .setTopics(null);
        story.play(new OffsetFetchRequestData().setGroups(List.of(asked)), dice.of(9, 10));
    }

    private void deleteOffsets() {
        var request = new OffsetDeleteRequestData().setGroupId(group);
        request.topics()
                .add(
                        new OffsetDeleteRequestTopic()
                                .setName(story.name("a"))
                                .setPartitions(List.of(new OffsetDeleteRequestPartition())));
        story.play(request, 0);
    }

    private void delete() {
        story.play(new DeleteGroupsRequestData().setGroupsNames(List.of(group)), 2);
        if (state.equals("Empty")) {
            members.clear();
        }
    }

    private void list() {
        story.play(
                new ListGroupsRequestData()
                        .setTypesFilter(List.of(dice.of("consumer", "Consumer", "share")))
                        .setStatesFilter(
                                dice.oneIn(2)
                                        ? List.of()
                                        : List.of(dice.of("stable", "Reconciling", "Assigning"))),
                5);
        story.play(new DescribeGroupsRequestData().setGroups(List.of(group)), 5);
    }

    private void describe() {
        List<String> names = new ArrayList<>(List.of(group));
        if (dice.oneIn(10)) {
            names.add(dice.of("", story.name("group"), story.name("missing")));
        }
        var response =
                (ConsumerGroupDescribeResponseData)
                        story.play(
                                new ConsumerGroupDescribeRequestData().setGroupIds(names),
                                story.version(ApiKeys.CONSUMER_GROUP_DESCRIBE));
        response.groups().stream()
                .filter(one -> one.groupId().equals(group))
                .forEach(one -> state = one.groupState());
    }
}
