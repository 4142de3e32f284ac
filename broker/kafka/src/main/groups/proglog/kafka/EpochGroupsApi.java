package proglog.kafka;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;
import proglog.named.Topics;
import proglog.named.v1.RosterMember;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.LogText;

/// The two requests of the consumer protocol of KIP-848. Thread-safe.
record EpochGroupsApi(Topics topics, Coordinator coordinator) {

    private static final byte CONSUMER_MEMBER = 1; // a classic member has the type 0

    private record Outcome(EpochGroup group, ConsumerGroupHeartbeatResponseData response) {}

    ConsumerGroupHeartbeatResponseData heartbeat(
            ConsumerGroupHeartbeatRequestData asked,
            short version,
            String clientId,
            Caller caller) {
        var response = new AtomicReference<>(new ConsumerGroupHeartbeatResponseData());
        ApiError error =
                KafkaErrors.ofGroup(() -> {
                    admit(asked, version, caller);
                    response.set(
                            serve(
                                    new Heartbeat(
                                            asked,
                                            GroupsApi.shortened(clientId),
                                            GroupsApi.host(caller),
                                            matches(asked, caller))));
                });
        return Objects.requireNonNull(response.get())
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
    }

    private void admit(ConsumerGroupHeartbeatRequestData asked, short version, Caller caller) {
        caller.requireOnGroup(asked.groupId(), Action.CONSUME);
        Objects.requireNonNullElse(asked.subscribedTopicNames(), List.<String>of())
                .forEach(caller::requireToSee);
        boolean joins = asked.memberEpoch() == Heartbeat.JOINS;
        if (version == 0
                && joins
                && asked.memberId().isEmpty()) { // later, clients choose their ids
            asked.setMemberId(Uuid.randomUuid().toString());
        }
        Heartbeat.validate(asked);
        if (joins) {
            requireFormat();
        }
    }

    private void requireFormat() {
        try {
            topics.useEpochGroups(Deadline.after(Limits.PATIENCE));
        } catch (StatusRuntimeException failure) {
            boolean isFinal = failure.getStatus().getCode() == Status.Code.FAILED_PRECONDITION;
            Errors error = isFinal ? Errors.UNSUPPORTED_VERSION : Errors.COORDINATOR_NOT_AVAILABLE;
            throw error.exception(failure.getStatus().getDescription());
        }
    }

    // Matching may take long, so it runs outside the lock, and only if its result may have changed.
    private Optional<Heartbeat.Matches> matches(
            ConsumerGroupHeartbeatRequestData asked, Caller caller) {
        long rules = caller.rules().map(Authorizer::generation).orElse(0L);
        return coordinator
                .with(led -> search(led, asked, rules))
                .map(search -> {
                    ClientPattern pattern = ClientPattern.compile(search.pattern());
                    return new Heartbeat.Matches(
                            search,
                            search.topics().byName().keySet().stream()
                                    .filter(pattern::matches)
                                    .filter(caller::sees)
                                    .sorted()
                                    .toList());
                });
    }

    private static Optional<Heartbeat.Search> search(
            Coordinator.Term led, ConsumerGroupHeartbeatRequestData asked, long rules) {
        Optional<EpochMember> member =
                led.findEpochGroup(asked.groupId()).flatMap(group -> group.find(asked.memberId()));
        Optional<String> known = member.map(one -> one.profile.getPattern());
        return Optional.ofNullable(asked.subscribedTopicRegex())
                .or(() -> known)
                .filter(pattern -> !pattern.isEmpty() && asked.memberEpoch() >= Heartbeat.JOINS)
                .map(pattern -> new Heartbeat.Search(pattern, led.topics(), rules))
                .filter(search ->
                        !known.equals(Optional.of(search.pattern()))
                                || !member.flatMap(one -> one.searched)
                                        .equals(Optional.of(search)));
    }

    private ConsumerGroupHeartbeatResponseData serve(Heartbeat heartbeat) {
        String name = heartbeat.asked().groupId();
        Outcome outcome =
                coordinator.with(led -> {
                    EpochGroup group = group(led, name, heartbeat.epoch());
                    boolean isMember =
                            group.find(heartbeat.memberId())
                                    .or(() -> group.ofInstance(heartbeat.asked().instanceId()))
                                    .isPresent();
                    return new Outcome(
                            group,
                            group.heartbeat(
                                    heartbeat,
                                    led.topics(),
                                    bytes -> led.requireRoom(name, bytes, isMember),
                                    led.now()));
                });
        awaitStored(coordinator, name, outcome.group(), heartbeat.memberId());
        return outcome.response();
    }

    // Clients take GROUP_ID_NOT_FOUND as fatal. So a member whose group has expired, or was lost in
    // a restore, is told to rejoin instead.
    private static EpochGroup group(Coordinator.Term led, String name, int epoch) {
        if (epoch == Heartbeat.JOINS) {
            return led.openEpochGroup(name);
        }
        return led.findEpochGroup(name)
                .orElseThrow(() ->
                        epoch > 0 ? Errors.UNKNOWN_MEMBER_ID.exception() : missing(led, name));
    }

    // With Kafka's words, which kafka-consumer-groups prints.
    private static ApiException missing(Coordinator.Term led, String name) {
        String how = led.find(name).isPresent() ? "is not a consumer group" : "not found";
        return Errors.GROUP_ID_NOT_FOUND.exception("Group %s %s.".formatted(LogText.of(name), how));
    }

    /// Waits until the present state of the member `id` of `group` is stored.
    static void awaitStored(Coordinator coordinator, String name, EpochGroup group, String id) {
        Deadline deadline = Deadline.after(Limits.PATIENCE);
        while (true) {
            Optional<CompletableFuture<?>> change =
                    coordinator.with(led -> led.epochGroups().pending(name, group, id));
            if (change.isEmpty()) {
                return;
            }
            var _ = deadline.await(change.get());
        }
    }

    ConsumerGroupDescribeResponseData describe(
            ConsumerGroupDescribeRequestData asked, Caller caller) {
        var response = new ConsumerGroupDescribeResponseData();
        for (String name : new LinkedHashSet<>(asked.groupIds())) {
            ApiError error =
                    KafkaErrors.ofGroup(() -> {
                        caller.requireToSeeGroup(name);
                        if (name.isEmpty()) {
                            throw GroupsApi.invalidName();
                        }
                        DescribedGroup group = coordinator.with(led -> describe(led, name));
                        topicsOf(group).forEach(caller::requireToSee);
                        if (asked.includeAuthorizedOperations()) {
                            group.setAuthorizedOperations(Operations.onGroup(caller, name));
                        }
                        response.groups().add(group);
                    });
            if (error.isFailure()) {
                response.groups()
                        .add(
                                new DescribedGroup()
                                        .setGroupId(name)
                                        .setErrorCode(error.error().code())
                                        .setErrorMessage(
                                                // A denial would name the hidden topic.
                                                error.is(Errors.TOPIC_AUTHORIZATION_FAILED)
                                                        ? "the group reads a topic that the client"
                                                                + " may not see"
                                                        : error.message()));
            }
        }
        return response;
    }

    private static Stream<String> topicsOf(DescribedGroup group) {
        return group.members().stream()
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .map(TopicPartitions::topicName)
                .distinct();
    }

    private static DescribedGroup describe(Coordinator.Term led, String name) {
        EpochGroup group = led.findEpochGroup(name).orElseThrow(() -> missing(led, name));
        return new DescribedGroup()
                .setGroupId(name)
                .setGroupState(group.state())
                .setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.target().epoch())
                .setAssignorName(Target.assignor(group.members()).shown())
                .setMembers(
                        group.members().stream()
                                .map(member -> describe(member, group.target(), led.topics()))
                                .toList());
    }

    private static Member describe(EpochMember member, Target target, TopicLayout topics) {
        RosterMember profile = member.profile;
        return new Member()
                .setMemberId(member.id())
                .setMemberEpoch(member.epoch)
                .setMemberType(CONSUMER_MEMBER)
                .setInstanceId(orNull(profile.getInstanceId()))
                .setRackId(orNull(profile.getRack()))
                .setClientId(profile.getClientId())
                .setClientHost(profile.getHost())
                .setSubscribedTopicNames(profile.getTopicsList())
                .setSubscribedTopicRegex(profile.getPattern())
                .setAssignment(assignment(member.owned(), topics))
                .setTargetAssignment(assignment(target.of(member.id()), topics));
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    private static Assignment assignment(Collection<PartitionKey> partitions, TopicLayout topics) {
        Assignment assignment = new Assignment();
        PartitionKey.byTopic(partitions)
                .forEach((id, indexes) -> {
                    String name = topics.names().get(id);
                    if (name != null) {
                        assignment
                                .topicPartitions()
                                .add(
                                        new TopicPartitions()
                                                .setTopicId(id)
                                                .setTopicName(name)
                                                .setPartitions(indexes));
                    }
                });
        return assignment;
    }
}
