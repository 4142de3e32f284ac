package proglog.kafka.groups;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntToLongFunction;
import java.util.function.LongToIntFunction;
import java.util.function.Predicate;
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
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.OffsetCommitResponse;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.RequestedTopic;
import proglog.kafka.protocol.TopicIds;
import proglog.topics.MetadataCache;
import proglog.topics.access.Need;
import proglog.topics.catalogue.History;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.Holdings.Claim;
import proglog.topics.v1.Commit;
import proglog.topics.v1.Group;
import proglog.topics.v1.PartitionEntry;

/// Stores and deletes the offsets that groups commit. They are kept by the id of the partition, so
/// a topic whose name is used again inherits none. Thread-safe.
public record CommitsApi(MetadataCache metadata, TopicIds ids, Coordinator coordinator) {

    static final Commit NONE = Commit.newBuilder().setOffset(-1).setLeaderEpoch(-1).build();
    private static final long BYTES_OF_A_COMMIT = 64; // without metadata
    private static final Duration REFRESH = Duration.ofSeconds(1);

    public OffsetCommitResponseData commit(
            OffsetCommitRequestData request, short version, Caller caller) {
        GroupsApi.requireForCommits(request.groupId(), caller);
        boolean isById = OffsetCommitResponse.useTopicIds(version);
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        Group.Builder change = Group.newBuilder().setName(request.groupId());
        List<OffsetCommitResponsePartition> known = new ArrayList<>();
        for (var topic : request.topics()) {
            OffsetCommitResponseTopic ofTopic =
                    new OffsetCommitResponseTopic()
                            .setName(topic.name())
                            .setTopicId(topic.topicId());
            response.topics().add(ofTopic);
            IntToLongFunction partitionIds =
                    partitionIds(
                            RequestedTopic.of(topic.name(), topic.topicId(), isById),
                            topic.partitions().stream().mapToInt(one -> one.partitionIndex()),
                            caller);
            for (var partition : topic.partitions()) {
                var result =
                        new OffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex());
                ApiError error =
                        KafkaErrors.ofGroup(() -> {
                            long id = partitionIds.applyAsLong(partition.partitionIndex());
                            known.add(result);
                            change.putCommits(
                                    id,
                                    commit(
                                                    partition.committedOffset(),
                                                    partition.committedLeaderEpoch(),
                                                    partition.committedMetadata(),
                                                    caller)
                                            .setRetentionMillis(
                                                    Math.max(0, request.retentionTimeMs()))
                                            .build());
                        });
                ofTopic.partitions().add(result.setErrorCode(error.error().code()));
            }
        }
        if (!known.isEmpty()) {
            ApiError error =
                    KafkaErrors.ofGroup(() ->
                            await(coordinator.with(led -> store(led, request, version, change))));
            if (error.isFailure()) {
                known.forEach(result -> result.setErrorCode(error.error().code()));
            }
        }
        return response;
    }

    /// Returns the id of each partition of `topic`, by its index, or fails for that partition.
    /// Refreshes the catalogue if it lacks one of the `wanted` indexes.
    public IntToLongFunction partitionIds(RequestedTopic topic, IntStream wanted, Caller caller) {
        if (topic.id().isEmpty()) {
            learnOf(metadata.partitions(topic.name()), wanted);
            return index -> id(topic.name(), index, caller);
        }
        learnOf(ids.partitions(topic.id().get()), wanted);
        List<PartitionEntry> partitions = ids.partitions(topic.id().get());
        return index -> {
            if (partitions.isEmpty()) {
                throw KafkaErrors.unknown(metadata, Errors.UNKNOWN_TOPIC_ID);
            }
            caller.require(Need.CONSUME, partitions.getFirst().getName());
            caller.meet(partitions.getFirst().getName(), index);
            if (index < 0 || index >= partitions.size()) {
                throw KafkaErrors.unknown(metadata);
            }
            return partitions.get(index).getId();
        };
    }

    private void learnOf(List<PartitionEntry> known, IntStream wanted) {
        if (wanted.anyMatch(index -> index >= known.size())) {
            var _ = KafkaErrors.ofTopic(() -> metadata.refresh(Deadline.after(REFRESH)));
        }
    }

    public static Commit.Builder commit(
            long offset, int leaderEpoch, @Nullable String sent, Caller caller) {
        String text = Objects.requireNonNullElse(sent, "");
        if (text.length() > Limits.COMMIT_METADATA_CHARACTERS) {
            throw Errors.OFFSET_METADATA_TOO_LARGE.exception(
                    "offset metadata is limited to %s characters; store the rest elsewhere"
                            .formatted(Limits.COMMIT_METADATA_CHARACTERS));
        }
        return Commit.newBuilder()
                .setOffset(offset)
                .setLeaderEpoch(leaderEpoch)
                .setMetadata(text)
                .setCommitter(Holder.key(caller.principal()));
    }

    private static CompletableFuture<?> store(
            Coordinator.Term led,
            OffsetCommitRequestData request,
            short version,
            Group.Builder change) {
        int generation = request.generationIdOrMemberEpoch();
        LongToIntFunction logEpochs =
                new CommitFence(
                                led,
                                request.groupId(),
                                request.memberId(),
                                request.groupInstanceId(),
                                generation)
                        .requireMayCommit(version, change.getCommitsMap().keySet());
        if (change.getCommitsCount() == 0) {
            return CompletableFuture.completedFuture(null);
        }
        Group stored = led.stored(request.groupId());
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

    public static void requireRoom(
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
            int committer = change.getCommitsMap().values().iterator().next().getCommitter();
            led.room()
                    .requireOwn(
                            change.getName(),
                            stored.getSerializedSize() + growth,
                            isOfAMember,
                            Errors.INVALID_COMMIT_OFFSET_SIZE);
            led.room()
                    .requireStored(
                            led.store(),
                            Holder.of(committer, change.getName()),
                            change.getName(),
                            growth,
                            stored.getCommitsCount() > 0 && !isBulky ? Claim.RUNNING : Claim.NEW);
        }
    }

    static void await(CompletableFuture<?> done) {
        var _ = Deadline.after(Limits.PATIENCE).await(done);
    }

    private long id(String topic, int partition, Caller caller) {
        caller.require(Need.CONSUME, topic);
        caller.meet(topic, partition);
        return metadata.partition(topic, partition)
                .orElseThrow(() -> KafkaErrors.unknown(metadata))
                .getId();
    }

    public OffsetDeleteResponseData delete(OffsetDeleteRequestData request, Caller caller) {
        OffsetDeleteResponseData response = new OffsetDeleteResponseData();
        ApiError error = KafkaErrors.ofGroup(() -> delete(request, caller, response));
        return error.isSuccess()
                ? response
                : new OffsetDeleteResponseData().setErrorCode(error.error().code());
    }

    private void delete(
            OffsetDeleteRequestData request, Caller caller, OffsetDeleteResponseData response) {
        caller.require(Need.DELETE_GROUP, request.groupId());
        if (request.groupId().isEmpty()) {
            throw GroupsApi.invalidName();
        }
        metadata.refresh(Deadline.never());
        GroupDeletions deletions = new GroupDeletions(coordinator);
        Predicate<String> inUse =
                coordinator.with(led -> deletions.subscribed(led, request.groupId()));
        Map<Long, String> deleted = new HashMap<>();
        for (var topic : request.topics()) {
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
        deletions.deleteOffsets(request.groupId(), deleted);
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
