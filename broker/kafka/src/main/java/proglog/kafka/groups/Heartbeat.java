package proglog.kafka.groups;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import proglog.kafka.protocol.Limits;
import proglog.text.VisibleText;
import proglog.topics.v1.RosterMember;

/// A member's request to an [EpochGroup]. After its first one, a member sends only the fields that
/// have changed, and the others are null.
///
/// @param matches what the patterns of the group match, by the ids of the members for which that
///   may have changed
record Heartbeat(
        ConsumerGroupHeartbeatRequestData request,
        String clientId,
        String host,
        Map<String, Patterns.Matches> matches) {

    /// The member epochs with a meaning of their own.
    static final int JOINS = 0;

    static final int LEAVES = -1;

    /// A static member leaves, and keeps its partitions for its next process.
    static final int RESTARTS = -2;

    /// Rejects a request that is wrong in any state of its group.
    static void validate(ConsumerGroupHeartbeatRequestData request) {
        require(!request.groupId().isBlank(), "GroupId can't be empty.");
        requireName(request.groupId(), "group.id");
        requireName(request.memberId(), "the member id");
        requireName(request.instanceId(), "group.instance.id");
        requireName(request.rackId(), "client.rack");
        int epoch = request.memberEpoch();
        require(epoch >= RESTARTS, "a member epoch is at least -2");
        require(
                epoch != RESTARTS || request.instanceId() != null,
                "a member that leaves with the epoch -2 must send its instance id");
        if (epoch == JOINS) {
            require(
                    request.rebalanceTimeoutMs() != -1,
                    "a member that joins must send its rebalance timeout");
            require(
                    request.topicPartitions() != null && request.topicPartitions().isEmpty(),
                    "a member that joins must send an empty list of partitions");
            require(
                    request.subscribedTopicNames() != null
                            || request.subscribedTopicRegex() != null,
                    "a member that joins must send its topics or its pattern");
        }
        if (request.serverAssignor() != null
                && Assignor.named(request.serverAssignor()).isEmpty()) {
            throw Errors.UNSUPPORTED_ASSIGNOR.exception(
                    "ServerAssignor %s is not supported. Supported assignors: uniform, range."
                            .formatted(VisibleText.brief(request.serverAssignor())));
        }
    }

    private static void requireName(@Nullable String name, String what) {
        if (name != null && (name.isBlank() || name.length() > Limits.GROUP_NAME_CHARACTERS)) {
            throw Errors.INVALID_REQUEST.exception(
                    "set %s to 1 to %s characters".formatted(what, Limits.GROUP_NAME_CHARACTERS));
        }
    }

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw Errors.INVALID_REQUEST.exception(rule);
        }
    }

    String memberId() {
        return request.memberId();
    }

    int epoch() {
        return request.memberEpoch();
    }

    /// The partitions that the member owns, if it says so.
    Optional<Set<PartitionKey>> owned() {
        return Optional.ofNullable(request.topicPartitions())
                .map(topics ->
                        topics.stream()
                                .flatMap(topic ->
                                        topic.partitions().stream()
                                                .map(index ->
                                                        new PartitionKey(topic.topicId(), index)))
                                .collect(Collectors.toSet()));
    }

    /// Whether the member sends all fields, as it does when it may have missed a response.
    boolean isFull() {
        return request.rebalanceTimeoutMs() != -1
                && (request.subscribedTopicNames() != null
                        || request.subscribedTopicRegex() != null)
                && request.topicPartitions() != null;
    }

    /// What the member has said of itself `before`, with what it says now.
    RosterMember update(RosterMember before) {
        RosterMember.Builder after =
                before.toBuilder().setId(memberId()).setClientId(clientId).setHost(host);
        if (epoch() == JOINS) { // a static member's former process may have had other topics
            after.clearTopics().clearPattern().clearClassicProtocols().clearSessionMillis();
        }
        Optional.ofNullable(request.instanceId()).ifPresent(after::setInstanceId);
        Optional.ofNullable(request.rackId()).ifPresent(after::setRack);
        Optional.ofNullable(request.serverAssignor()).ifPresent(after::setAssignor);
        if (request.rebalanceTimeoutMs() != -1) {
            after.setRebalanceMillis(request.rebalanceTimeoutMs());
        }
        if (request.subscribedTopicNames() != null) {
            after.clearTopics()
                    .addAllTopics(
                            request.subscribedTopicNames().stream().distinct().sorted().toList());
        }
        after.setPattern(
                Objects.requireNonNullElse(request.subscribedTopicRegex(), after.getPattern()));
        if (!after.getPattern().equals(before.getPattern())) {
            after.clearMatched();
        }
        Optional.ofNullable(matches.get(memberId()))
                .filter(found -> found.search().pattern().equals(after.getPattern()))
                .ifPresent(found -> after.clearMatched().addAllMatched(found.topics()));
        return after.build();
    }
}
