package proglog.kafka;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;
import proglog.named.GroupStore;
import proglog.named.History;
import proglog.named.Topics;
import proglog.named.v1.Commit;
import proglog.named.v1.Group;
import proglog.security.Action;

/// Stores, returns and deletes the offsets that groups commit. They are kept by the id of the
/// partition, so a topic whose name is used again inherits none. Thread-safe.
record CommitsApi(Topics topics, Coordinator coordinator) {

    private static final Commit NONE = Commit.newBuilder().setOffset(-1).setLeaderEpoch(-1).build();
    private static final short HAS_GROUP_ERROR_FROM = 2;
    private static final short HAS_GROUPS_FROM = 8;
    private static final long BYTES_OF_A_COMMIT = 64; // without metadata
    private static final Duration REFRESH = Duration.ofSeconds(1);

    OffsetCommitResponseData commit(OffsetCommitRequestData asked, short version, Caller caller) {
        GroupsApi.requireForCommits(asked.groupId(), caller);
        asked.topics()
                .forEach(topic ->
                        learnOf(
                                topic.name(),
                                topic.partitions().stream().mapToInt(one -> one.partitionIndex())));
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        Group.Builder change = Group.newBuilder().setName(asked.groupId());
        List<OffsetCommitResponsePartition> known = new ArrayList<>();
        for (var topic : asked.topics()) {
            OffsetCommitResponseTopic ofTopic =
                    new OffsetCommitResponseTopic().setName(topic.name());
            response.topics().add(ofTopic);
            for (var partition : topic.partitions()) {
                var result =
                        new OffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex());
                ApiError error =
                        KafkaErrors.ofGroup(() -> {
                            long id = id(topic.name(), partition.partitionIndex(), caller);
                            known.add(result);
                            change.putCommits(
                                    id,
                                    commit(
                                                    partition.committedOffset(),
                                                    partition.committedLeaderEpoch(),
                                                    partition.committedMetadata())
                                            .setRetentionMillis(
                                                    Math.max(0, asked.retentionTimeMs()))
                                            .build());
                        });
                ofTopic.partitions().add(result.setErrorCode(error.error().code()));
            }
        }
        if (!known.isEmpty()) {
            ApiError error =
                    KafkaErrors.ofGroup(() ->
                            await(coordinator.with(led -> store(led, asked, version, change))));
            if (error.isFailure()) {
                known.forEach(result -> result.setErrorCode(error.error().code()));
            }
        }
        return response;
    }

    /// Refreshes the catalogue if it lacks one of these partitions of `topic`.
    void learnOf(String topic, IntStream partitions) {
        int count = topics.partitions(topic).size();
        if (partitions.anyMatch(index -> index >= count)) {
            var _ = KafkaErrors.ofTopic(() -> topics.refresh(Deadline.after(REFRESH)));
        }
    }

    static Commit.Builder commit(long offset, int leaderEpoch, @Nullable String sent) {
        String metadata = Objects.requireNonNullElse(sent, "");
        if (metadata.length() > Limits.COMMIT_METADATA_CHARACTERS) {
            throw Errors.OFFSET_METADATA_TOO_LARGE.exception(
                    "offset metadata is limited to %s characters; store the rest elsewhere"
                            .formatted(Limits.COMMIT_METADATA_CHARACTERS));
        }
        return Commit.newBuilder()
                .setOffset(offset)
                .setLeaderEpoch(leaderEpoch)
                .setMetadata(metadata);
    }

    private static CompletableFuture<?> store(
            Coordinator.Term led,
            OffsetCommitRequestData asked,
            short version,
            Group.Builder change) {
        int generation = asked.generationIdOrMemberEpoch();
        LongToIntFunction logEpochs =
                new CommitFence(
                                led,
                                asked.groupId(),
                                asked.memberId(),
                                asked.groupInstanceId(),
                                generation)
                        .requireMayCommit(version, change.getCommitsMap().keySet());
        if (change.getCommitsCount() == 0) {
            return CompletableFuture.completedFuture(null);
        }
        Group stored = led.stored(asked.groupId());
        requireRoom(led, stored, change, generation >= 0);
        Map.copyOf(change.getCommitsMap())
                .forEach((partitionId, commit) -> {
                    int epoch =
                            generation >= 0
                                    ? logEpochs.applyAsInt(partitionId)
                                    : epochWithoutMember(
                                            commit,
                                            stored.getCommitsOrDefault(partitionId, NONE),
                                            led.logEpoch(partitionId));
                    change.putCommits(partitionId, commit.toBuilder().setLogEpoch(epoch).build());
                });
        return led.change(change);
    }

    // A consumer that is no member cannot be made to read its commit again. While it has read
    // nothing since a recovery, it repeats the offset that it has committed before.
    private static int epochWithoutMember(Commit commit, Commit before, int present) {
        return commit.getOffset() == before.getOffset() ? History.epochOf(before) : present;
    }

    static void requireRoom(
            Coordinator.Term led, Group stored, Group.Builder change, boolean isOfAMember) {
        long growth =
                change.getCommitsMap().entrySet().stream()
                        .mapToLong(commit ->
                                commit.getValue().getMetadataBytes().size()
                                        - stored.getCommitsOrDefault(commit.getKey(), NONE)
                                                .getMetadataBytes()
                                                .size()
                                        + (stored.containsCommits(commit.getKey())
                                                ? 0
                                                : BYTES_OF_A_COMMIT))
                        .sum();
        if (growth > 0) {
            boolean isBulky = growth > 2 * BYTES_OF_A_COMMIT * change.getCommitsCount();
            Errors error = Errors.INVALID_COMMIT_OFFSET_SIZE;
            led.room()
                    .requireOwn(
                            change.getName(),
                            stored.getSerializedSize() + growth,
                            isOfAMember,
                            error);
            led.room()
                    .requireStored(
                            led.store().bytes() + growth,
                            GroupRoom.Claim.of(stored.getCommitsCount() > 0, isOfAMember, isBulky),
                            error);
        }
    }

    private static void await(CompletableFuture<?> done) {
        var _ = Deadline.after(Limits.PATIENCE).await(done);
    }

    long id(String topic, int partition, Caller caller) {
        caller.requireOnTopic(topic, Action.CONSUME);
        return topics.partition(topic, partition)
                .orElseThrow(() -> KafkaErrors.unknown(topics))
                .getId();
    }

    OffsetFetchResponseData fetch(OffsetFetchRequestData asked, short version, Caller caller) {
        if (version < HAS_GROUPS_FROM) {
            return fetchOne(asked, version, caller);
        }
        Map<String, OffsetFetchResponseGroup> groups = new LinkedHashMap<>();
        for (OffsetFetchRequestGroup group : asked.groups()) {
            groups.computeIfAbsent(
                    group.groupId(), _ -> fetch(group, asked.requireStable(), caller));
        }
        return new OffsetFetchResponseData().setGroups(List.copyOf(groups.values()));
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
        var asked = OffsetFetchRequest.Builder.forTopicNames(alone, false).build(version).data();
        return new OffsetFetchResponse(fetchOne(asked, version, caller), version)
                .group(group.groupId());
    }

    private void requireMember(OffsetFetchRequestGroup asked, Caller caller) {
        caller.requireToSeeGroup(asked.groupId());
        String id = Objects.requireNonNullElse(asked.memberId(), "");
        var _ =
                coordinator.with(led -> {
                    new CommitFence(led, asked.groupId(), id, null, asked.memberEpoch())
                            .requireMayFetch();
                    return asked;
                });
    }

    // A consumer that is told of no commit starts over, so the groups and the topics must be
    // current.
    private OffsetFetchResponseData fetchOne(
            OffsetFetchRequestData asked, short version, Caller caller) {
        Map<Long, Commit> commits = new HashMap<>();
        Set<Long> pending = new HashSet<>();
        Errors error =
                KafkaErrors.ofGroup(
                                () -> {
                                    caller.requireToSeeGroup(asked.groupId());
                                    GroupStore store = coordinator.with(Coordinator.Term::store);
                                    await(store.consensus().barrier());
                                    if (asked.requireStable()) {
                                        pending.addAll(
                                                topics.transactions()
                                                        .pendingOffsets(asked.groupId()));
                                    }
                                    commits.putAll(
                                            store.groups()
                                                    .getOrDefault(
                                                            asked.groupId(),
                                                            Group.getDefaultInstance())
                                                    .getCommitsMap());
                                    KafkaErrors.requireCurrent(topics);
                                })
                        .error();
        OffsetFetchResponseData response = new OffsetFetchResponseData().setErrorCode(error.code());
        if (error != Errors.NONE && version >= HAS_GROUP_ERROR_FROM) {
            return response;
        }
        wanted(asked, commits.keySet(), caller)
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
                                                                        partition.getId(), NONE)))
                                        .orElse(NONE);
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
            OffsetFetchRequestData asked, Set<Long> committed, Caller caller) {
        Map<String, Set<Integer>> wanted = new LinkedHashMap<>();
        if (asked.topics() != null) {
            asked.topics()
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

    OffsetDeleteResponseData delete(OffsetDeleteRequestData asked, Caller caller) {
        OffsetDeleteResponseData response = new OffsetDeleteResponseData();
        ApiError error = KafkaErrors.ofGroup(() -> delete(asked, caller, response));
        return error.isSuccess()
                ? response
                : new OffsetDeleteResponseData().setErrorCode(error.error().code());
    }

    private void delete(
            OffsetDeleteRequestData asked, Caller caller, OffsetDeleteResponseData response) {
        caller.requireOnGroup(asked.groupId(), Action.MANAGE);
        if (asked.groupId().isEmpty()) {
            throw GroupsApi.invalidName();
        }
        topics.refresh(Deadline.never());
        Set<String> inUse =
                coordinator.with(led -> GroupDeletions.subscribed(led, asked.groupId()));
        Map<Long, String> deleted = new HashMap<>();
        for (var topic : asked.topics()) {
            OffsetDeleteResponseTopic ofTopic =
                    new OffsetDeleteResponseTopic().setName(topic.name());
            response.topics().add(ofTopic);
            for (var partition : topic.partitions()) {
                ApiError error =
                        KafkaErrors.ofGroup(() -> {
                            long id = id(topic.name(), partition.partitionIndex(), caller);
                            GroupDeletions.requireUnsubscribed(topic.name(), inUse);
                            deleted.put(id, topic.name());
                        });
                ofTopic.partitions()
                        .add(
                                new OffsetDeleteResponsePartition()
                                        .setPartitionIndex(partition.partitionIndex())
                                        .setErrorCode(error.error().code()));
            }
        }
        new GroupDeletions(coordinator).deleteOffsets(asked.groupId(), deleted);
    }

    /// The topics in `subscriptions`; empty if they are not those of consumers.
    static Optional<Set<String>> subscribed(List<ByteString> subscriptions) {
        try {
            return Optional.of(
                    subscriptions.stream()
                            .map(ByteString::asReadOnlyByteBuffer)
                            .flatMap(bytes ->
                                    ConsumerProtocol.deserializeSubscription(bytes)
                                            .topics()
                                            .stream())
                            .collect(Collectors.toSet()));
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }
}
