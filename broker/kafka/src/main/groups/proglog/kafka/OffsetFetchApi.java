package proglog.kafka;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import proglog.loadbalance.FanOut;
import proglog.named.GroupStore;
import proglog.named.History;
import proglog.named.Need;
import proglog.named.Topics;
import proglog.named.v1.Commit;
import proglog.named.v1.Group;

/// Returns the offsets that groups have committed. Thread-safe.
record OffsetFetchApi(Topics topics, Coordinator coordinator) {

    private static final short HAS_GROUP_ERROR_FROM = 2;
    private static final short HAS_GROUPS_FROM = 8;

    OffsetFetchResponseData fetch(OffsetFetchRequestData request, short version, Caller caller) {
        if (version < HAS_GROUPS_FROM) {
            return fetchOne(request, version, caller);
        }
        Map<String, Supplier<OffsetFetchResponseGroup>> groups = new LinkedHashMap<>();
        for (OffsetFetchRequestGroup group : request.groups()) {
            groups.putIfAbsent(
                    group.groupId(),
                    Reauthorization.onAnyThread(
                            () -> fetch(group, request.requireStable(), caller)));
        }
        // A consumer's rejection reaches the server log only from the connection's thread.
        var parts = List.copyOf(groups.values());
        return new OffsetFetchResponseData()
                .setGroups(
                        parts.size() == 1
                                ? List.of(parts.getFirst().get())
                                : FanOut.CALLS.map(parts, Supplier::get));
    }

    // The library converts to and from the last version that has one group.
    private OffsetFetchResponseGroup fetch(
            OffsetFetchRequestGroup group, boolean requiresStable, Caller caller) {
        if (group.memberId() != null || group.memberEpoch() >= 0) {
            Errors error = KafkaErrors.ofGroup(() -> requireMember(group, caller)).error();
            if (error != Errors.NONE) {
                return new OffsetFetchResponseGroup()
                        .setGroupId(group.groupId())
                        .setErrorCode(error.code());
            }
        }
        short version = HAS_GROUPS_FROM - 1;
        var alone =
                new OffsetFetchRequestData()
                        .setGroups(List.of(group))
                        .setRequireStable(requiresStable);
        var request = OffsetFetchRequest.Builder.forTopicNames(alone, false).build(version).data();
        return new OffsetFetchResponse(fetchOne(request, version, caller), version)
                .group(group.groupId());
    }

    private void requireMember(OffsetFetchRequestGroup group, Caller caller) {
        caller.require(Need.SEE_GROUP, group.groupId());
        String id = Objects.requireNonNullElse(group.memberId(), "");
        var _ =
                coordinator.with(led -> {
                    new CommitFence(led, group.groupId(), id, null, group.memberEpoch())
                            .requireMayFetch();
                    return group;
                });
    }

    // A consumer that is told of no commit starts over, so the groups and the topics must be
    // current.
    private OffsetFetchResponseData fetchOne(
            OffsetFetchRequestData request, short version, Caller caller) {
        Map<Long, Commit> commits = new HashMap<>();
        Set<Long> pending = new HashSet<>();
        Errors error =
                KafkaErrors.ofGroup(
                                () -> {
                                    caller.require(Need.SEE_GROUP, request.groupId());
                                    GroupStore store = coordinator.with(Coordinator.Term::store);
                                    CommitsApi.await(store.consensus().barrier());
                                    if (request.requireStable()) {
                                        pending.addAll(
                                                topics.transactions()
                                                        .pendingOffsets(request.groupId()));
                                    }
                                    commits.putAll(
                                            store.groups()
                                                    .getOrDefault(
                                                            request.groupId(),
                                                            Group.getDefaultInstance())
                                                    .getCommitsMap());
                                    KafkaErrors.requireCurrent(topics);
                                })
                        .error();
        OffsetFetchResponseData response = new OffsetFetchResponseData().setErrorCode(error.code());
        if (error != Errors.NONE && version >= HAS_GROUP_ERROR_FROM) {
            return response;
        }
        wanted(request, commits.keySet(), caller)
                .forEach((topic, partitions) -> {
                    Errors own =
                            error == Errors.NONE
                                    ? KafkaErrors.ofGroup(() -> caller.requireToSee(topic)).error()
                                    : error;
                    OffsetFetchResponseTopic ofTopic =
                            new OffsetFetchResponseTopic().setName(topic);
                    response.topics().add(ofTopic);
                    for (int index : partitions) {
                        boolean isPending =
                                own == Errors.NONE
                                        && topics.partition(topic, index)
                                                .filter(partition ->
                                                        pending.contains(partition.getId()))
                                                .isPresent();
                        Commit commit =
                                topics.partition(topic, index)
                                        .filter(_ -> own == Errors.NONE && !isPending)
                                        .filter(partition -> commits.containsKey(partition.getId()))
                                        .map(partition ->
                                                History.of(partition)
                                                        .current(
                                                                commits.getOrDefault(
                                                                        partition.getId(),
                                                                        CommitsApi.NONE)))
                                        .orElse(CommitsApi.NONE);
                        ofTopic.partitions()
                                .add(
                                        new OffsetFetchResponsePartition()
                                                .setPartitionIndex(index)
                                                .setCommittedOffset(commit.getOffset())
                                                .setCommittedLeaderEpoch(commit.getLeaderEpoch())
                                                .setMetadata(commit.getMetadata())
                                                .setErrorCode(
                                                        (isPending
                                                                        ? Errors
                                                                                .UNSTABLE_OFFSET_COMMIT
                                                                        : own)
                                                                .code()));
                    }
                });
        return response;
    }

    // Without topics, the request asks for all that have a commit.
    private Map<String, Set<Integer>> wanted(
            OffsetFetchRequestData request, Set<Long> committed, Caller caller) {
        Map<String, Set<Integer>> wanted = new LinkedHashMap<>();
        if (request.topics() != null) {
            request.topics()
                    .forEach(topic ->
                            wanted.computeIfAbsent(topic.name(), _ -> new LinkedHashSet<>())
                                    .addAll(topic.partitionIndexes()));
            return wanted;
        }
        topics.all()
                .forEach((topic, partitions) -> {
                    for (int partition = 0; partition < partitions.size(); partition++) {
                        if (committed.contains(partitions.get(partition).getId())
                                && caller.sees(topic)) {
                            wanted.computeIfAbsent(topic, _ -> new LinkedHashSet<>())
                                    .add(partition);
                        }
                    }
                });
        return wanted;
    }
}
