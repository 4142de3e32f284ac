package proglog.kafka.groups;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Reauthorization;
import proglog.kafka.protocol.TopicIds;
import proglog.loadbalance.FanOut;
import proglog.topics.MetadataCache;
import proglog.topics.Transactions;
import proglog.topics.access.Need;
import proglog.topics.catalogue.History;
import proglog.topics.groups.GroupStore;
import proglog.topics.v1.Commit;
import proglog.topics.v1.Group;
import proglog.topics.v1.PartitionEntry;

/// Returns the offsets that groups have committed. Thread-safe.
public record OffsetFetchApi(
        MetadataCache metadata, Transactions transactions, TopicIds ids, Coordinator coordinator) {

    /// What a group has stored, by the ids of partitions.
    ///
    /// @param pending the partitions whose offsets an open transaction may still replace
    private record Offsets(Map<Long, Commit> commits, Set<Long> pending) {}

    /// What names a topic. The version of a request decides which of the two is on the wire.
    private record Key(String name, Uuid id) {}

    public OffsetFetchResponseData fetch(OffsetFetchRequest request, Caller caller) {
        Map<String, Supplier<OffsetFetchResponseGroup>> groups = new LinkedHashMap<>();
        for (OffsetFetchRequestGroup group : request.groups()) {
            groups.putIfAbsent(
                    group.groupId(),
                    Reauthorization.onAnyThread(() -> fetch(group, request, caller)));
        }
        // A consumer's rejection reaches the server log only from the connection's thread.
        var parts = List.copyOf(groups.values());
        List<OffsetFetchResponseGroup> results =
                parts.size() == 1
                        ? List.of(parts.getFirst().get())
                        : FanOut.CALLS.map(parts, Supplier::get);
        return new OffsetFetchResponse.Builder(results).build(request.version()).data();
    }

    private OffsetFetchResponseGroup fetch(
            OffsetFetchRequestGroup group, OffsetFetchRequest request, Caller caller) {
        var response = new OffsetFetchResponseGroup().setGroupId(group.groupId());
        ApiError error =
                KafkaErrors.ofGroup(() -> {
                    caller.require(Need.SEE_GROUP, group.groupId());
                    if (group.memberId() != null || group.memberEpoch() >= 0) {
                        requireMember(group);
                    }
                    Offsets offsets = read(group.groupId(), request.requireStable());
                    response.setTopics(
                            group.topics() == null
                                    ? committed(offsets, caller)
                                    : named(group, request.version(), offsets, caller));
                });
        return error.isSuccess()
                ? response
                : OffsetFetchResponse.groupError(group, error.error(), request.version());
    }

    private void requireMember(OffsetFetchRequestGroup group) {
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
    private Offsets read(String group, boolean requiresStable) {
        GroupStore store = coordinator.with(Coordinator.Term::store);
        CommitsApi.await(store.consensus().barrier());
        Set<Long> pending =
                requiresStable ? Set.copyOf(transactions.pendingOffsets(group)) : Set.of();
        Group stored = store.groups().getOrDefault(group, Group.getDefaultInstance());
        KafkaErrors.requireCurrent(metadata);
        return new Offsets(stored.getCommitsMap(), pending);
    }

    // Without topics, the request asks for all that have a commit.
    private List<OffsetFetchResponseTopics> committed(Offsets offsets, Caller caller) {
        List<OffsetFetchResponseTopics> results = new ArrayList<>();
        metadata.all()
                .forEach((name, partitions) -> {
                    var found =
                            IntStream.range(0, partitions.size())
                                    .filter(index ->
                                            offsets.commits()
                                                    .containsKey(partitions.get(index).getId()))
                                    .mapToObj(index -> offset(partitions, index, offsets))
                                    .toList();
                    if (!found.isEmpty() && caller.sees(name)) {
                        results.add(result(new Key(name, TopicIds.of(partitions)), found));
                    }
                });
        return results;
    }

    // As in Kafka, the topics that are rejected come last.
    private List<OffsetFetchResponseTopics> named(
            OffsetFetchRequestGroup group, short version, Offsets offsets, Caller caller) {
        Map<Key, Set<Integer>> wanted = new LinkedHashMap<>();
        for (var topic : group.topics()) {
            wanted.computeIfAbsent(
                            new Key(topic.name(), topic.topicId()), _ -> new LinkedHashSet<>())
                    .addAll(topic.partitionIndexes());
        }
        boolean isById = OffsetFetchRequest.useTopicIds(version);
        List<OffsetFetchResponseTopics> results = new ArrayList<>();
        List<OffsetFetchResponseTopics> rejected = new ArrayList<>();
        wanted.forEach((topic, indexes) -> {
            List<PartitionEntry> partitions =
                    isById ? ids.partitions(topic.id()) : metadata.partitions(topic.name());
            String name = partitions.isEmpty() ? topic.name() : partitions.getFirst().getName();
            Errors error =
                    isById && partitions.isEmpty()
                            ? Errors.UNKNOWN_TOPIC_ID
                            : KafkaErrors.ofGroup(() -> caller.requireToSee(name)).error();
            var found =
                    indexes.stream()
                            .map(index -> {
                                Errors own =
                                        error == Errors.NONE
                                                ? KafkaErrors.ofGroup(
                                                                () -> caller.meet(name, index))
                                                        .error()
                                                : error;
                                return own == Errors.NONE
                                        ? offset(partitions, index, offsets)
                                        : result(index, CommitsApi.NONE, own);
                            })
                            .toList();
            (error == Errors.NONE ? results : rejected).add(result(topic, found));
        });
        results.addAll(rejected);
        return results;
    }

    private static OffsetFetchResponsePartitions offset(
            List<PartitionEntry> partitions, int index, Offsets offsets) {
        if (index < 0 || index >= partitions.size()) {
            return result(index, CommitsApi.NONE, Errors.NONE);
        }
        PartitionEntry partition = partitions.get(index);
        if (offsets.pending().contains(partition.getId())) {
            return result(index, CommitsApi.NONE, Errors.UNSTABLE_OFFSET_COMMIT);
        }
        Commit commit = offsets.commits().get(partition.getId());
        return result(
                index,
                commit == null ? CommitsApi.NONE : History.of(partition).current(commit),
                Errors.NONE);
    }

    private static OffsetFetchResponseTopics result(
            Key topic, List<OffsetFetchResponsePartitions> partitions) {
        return new OffsetFetchResponseTopics()
                .setName(topic.name())
                .setTopicId(topic.id())
                .setPartitions(partitions);
    }

    private static OffsetFetchResponsePartitions result(int index, Commit commit, Errors error) {
        return new OffsetFetchResponsePartitions()
                .setPartitionIndex(index)
                .setCommittedOffset(commit.getOffset())
                .setCommittedLeaderEpoch(commit.getLeaderEpoch())
                .setMetadata(commit.getMetadata())
                .setErrorCode(error.code());
    }
}
