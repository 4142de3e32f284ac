package proglog.kafka.groups;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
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
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.Operations;
import proglog.text.VisibleText;
import proglog.topics.access.Need;
import proglog.topics.v1.RosterMember;

/// The two requests of the consumer protocol of KIP-848. Thread-safe.
public record EpochGroupsApi(Coordinator coordinator) {

    private static final byte CLASSIC_MEMBER = 0;
    private static final byte CONSUMER_MEMBER = 1;
    private static final int MATCHING_ATTEMPTS = 3;

    /// The `response` has to wait until its member of `group` is stored.
    record Outcome(EpochGroup group, ConsumerGroupHeartbeatResponseData response) {}

    public ConsumerGroupHeartbeatResponseData heartbeat(
            ConsumerGroupHeartbeatRequestData request,
            short version,
            String clientId,
            Caller caller) {
        var response = new AtomicReference<>(new ConsumerGroupHeartbeatResponseData());
        ApiError error =
                KafkaErrors.ofGroup(() -> {
                    admit(request, version, caller);
                    response.set(serve(request, GroupsApi.shortened(clientId), caller));
                });
        return Objects.requireNonNull(response.get())
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
    }

    private void admit(ConsumerGroupHeartbeatRequestData request, short version, Caller caller) {
        caller.require(Need.USE_GROUP, request.groupId());
        Objects.requireNonNullElse(request.subscribedTopicNames(), List.<String>of())
                .forEach(caller::requireToSee);
        boolean joins = request.memberEpoch() == Heartbeat.JOINS;
        if (version == 0
                && joins
                && request.memberId().isEmpty()) { // later, clients choose their ids
            // Two members that drew the same 122 bits would share their partitions.
            request.setMemberId(Uuid.randomUuid().toString());
        }
        Heartbeat.validate(request);
    }

    // A topic that is created during the matching would go only to those who subscribe by name.
    private ConsumerGroupHeartbeatResponseData serve(
            ConsumerGroupHeartbeatRequestData request, String clientId, Caller caller) {
        String name = request.groupId();
        for (int attempt = 1; ; attempt++) {
            Patterns patterns =
                    coordinator.with(led ->
                            new Patterns(led.findEpochGroup(name), request, caller, led.topics()));
            var heartbeat =
                    new Heartbeat(request, clientId, GroupsApi.host(caller), patterns.match());
            boolean mayRetry = attempt < MATCHING_ATTEMPTS;
            Optional<Outcome> outcome =
                    coordinator.with(led -> {
                        if (request.memberEpoch() == Heartbeat.JOINS) {
                            led.room().joins(name, caller.principal());
                        }
                        return mayRetry && patterns.areStale(led.topics())
                                ? Optional.empty()
                                : Optional.of(serve(led, heartbeat));
                    });
            if (outcome.isPresent()) {
                awaitStored(coordinator, name, outcome.get().group(), request.memberId());
                return outcome.get().response();
            }
        }
    }

    /// Serves `heartbeat`. A classic group changes its protocol only once the member is admitted.
    static Outcome serve(Coordinator.Term led, Heartbeat heartbeat) {
        String name = heartbeat.request().groupId();
        Optional<EpochGroup> upgraded =
                heartbeat.epoch() == Heartbeat.JOINS ? upgraded(led, name) : Optional.empty();
        EpochGroup group = upgraded.orElseGet(() -> group(led, name, heartbeat.epoch()));
        led.configure(name, group);
        LongConsumer room =
                room(led, name, group, heartbeat.memberId(), heartbeat.request().instanceId());
        var response = group.heartbeat(heartbeat, led.topics(), room, led.now());
        upgraded.ifPresent(one -> led.upgrade(name, one));
        return new Outcome(group, response);
    }

    private static Optional<EpochGroup> upgraded(Coordinator.Term led, String name) {
        return led.find(name)
                .filter(classic -> classic.state() != ConsumerGroup.State.EMPTY)
                .map(classic ->
                        new Migration(led.topics())
                                .upgraded(name, classic, led.store().roster(name), led.now()));
    }

    /// Throws unless `group` may grow by so many bytes at the request of the member `id`.
    static LongConsumer room(
            Coordinator.Term led,
            String name,
            EpochGroup group,
            String id,
            @Nullable String instance) {
        boolean isMember = group.find(id).or(() -> group.ofInstance(instance)).isPresent();
        return bytes -> led.requireRoom(name, bytes, isMember);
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
        return Errors.GROUP_ID_NOT_FOUND.exception(
                "Group %s %s.".formatted(VisibleText.brief(name), how));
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

    public ConsumerGroupDescribeResponseData describe(
            ConsumerGroupDescribeRequestData request, Caller caller) {
        var response = new ConsumerGroupDescribeResponseData();
        for (String name : new LinkedHashSet<>(request.groupIds())) {
            ApiError error =
                    KafkaErrors.ofGroup(() -> {
                        caller.require(Need.SEE_GROUP, name);
                        if (name.isEmpty()) {
                            throw GroupsApi.invalidName();
                        }
                        DescribedGroup group = coordinator.with(led -> describe(led, name));
                        topicsOf(group).forEach(caller::requireToSee);
                        if (request.includeAuthorizedOperations()) {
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
                .setMemberType(member.isClassic() ? CLASSIC_MEMBER : CONSUMER_MEMBER)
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
