package proglog.kafka.fetch;

import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import proglog.Deadline;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.kafka.network.RequestParts;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.Repeats;
import proglog.topics.LocalReplicas;
import proglog.topics.MetadataCache;
import proglog.topics.access.Need;
import proglog.topics.catalogue.History;
import proglog.topics.partition.Partition;

/// Finds the beginning and the end of a partition, the first record from a time on, and where a
/// consumer must go on after a recovery. Thread-safe.
public record OffsetsApi(MetadataCache metadata, LocalReplicas replicas) {

    private static final short HAS_EPOCH_FROM = 4;

    // A negative time is a code. This has the first version of each.
    private static final Map<Long, Integer> CODES =
            Map.of(
                    ListOffsetsRequest.LATEST_TIMESTAMP, 1,
                    ListOffsetsRequest.EARLIEST_TIMESTAMP, 1,
                    ListOffsetsRequest.MAX_TIMESTAMP, 7,
                    ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP, 8,
                    ListOffsetsRequest.LATEST_TIERED_TIMESTAMP, 9,
                    ListOffsetsRequest.EARLIEST_PENDING_UPLOAD_TIMESTAMP, 11);

    static OffsetRange confirmed(Partition partition) {
        return partition.confirmedOffsets(Deadline.after(Limits.PATIENCE));
    }

    /// Rejects a client whose leader epoch is from before the last recovery of `partition`. It then
    /// refreshes its metadata, and validates its position with [#endOfEpoch].
    static Partition requireEpoch(Partition partition, int clients) {
        if (clients >= 0 && clients < partition.history().epoch()) {
            throw Errors.FENCED_LEADER_EPOCH.exception();
        }
        return partition;
    }

    public OffsetForLeaderEpochResponseData endOfEpoch(
            OffsetForLeaderEpochRequestData request, Caller caller) {
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        Deadline deadline = Deadline.after(Limits.PATIENCE);
        RequestParts parts = new RequestParts(KafkaErrors::ofPartition);
        for (OffsetForLeaderTopic topic : request.topics()) {
            var ofTopic = new OffsetForLeaderTopicResult().setTopic(topic.topic());
            response.topics().add(ofTopic);
            for (OffsetForLeaderPartition wanted : topic.partitions()) {
                EpochEndOffset result = new EpochEndOffset().setPartition(wanted.partition());
                parts.add(
                        () -> {
                            caller.require(Need.SEE_EPOCHS, topic.topic());
                            caller.meet(topic.topic(), wanted.partition());
                            endOfEpoch(
                                    KafkaErrors.led(
                                            metadata, replicas, topic.topic(), wanted.partition()),
                                    wanted,
                                    deadline,
                                    result);
                        },
                        error -> result.setErrorCode(error.error().code()));
                ofTopic.partitions().add(result);
            }
        }
        parts.run();
        return response;
    }

    private static void endOfEpoch(
            Partition partition,
            OffsetForLeaderPartition wanted,
            Deadline deadline,
            EpochEndOffset result) {
        History history = requireEpoch(partition, wanted.currentLeaderEpoch()).history();
        if (wanted.leaderEpoch() >= 0) {
            result.setEndOffset(
                            history.divergence(wanted.leaderEpoch())
                                    .orElseGet(() -> partition.confirmedOffsets(deadline).next()))
                    .setLeaderEpoch(wanted.leaderEpoch());
        }
    }

    public ListOffsetsResponseData list(
            ListOffsetsRequestData request, short version, Caller caller) {
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        boolean readsCommitted = request.isolationLevel() == IsolationLevel.READ_COMMITTED.id();
        var repeats =
                new Repeats<>(
                        "partition",
                        request.topics().stream()
                                .flatMap(topic ->
                                        topic.partitions().stream()
                                                .map(one ->
                                                        new TopicPartition(
                                                                topic.name(),
                                                                one.partitionIndex()))));
        Deadline deadline = Deadline.after(Limits.PATIENCE);
        RequestParts parts = new RequestParts(KafkaErrors::ofPartition);
        for (ListOffsetsTopic topic : request.topics()) {
            ListOffsetsTopicResponse ofTopic = new ListOffsetsTopicResponse().setName(topic.name());
            response.topics().add(ofTopic);
            for (ListOffsetsPartition wanted : topic.partitions()) {
                ListOffsetsPartitionResponse result =
                        new ListOffsetsPartitionResponse()
                                .setPartitionIndex(wanted.partitionIndex());
                parts.addInTwoSteps(
                        () -> {
                            caller.requireToSee(topic.name());
                            caller.meet(topic.name(), wanted.partitionIndex());
                            repeats.requireOnce(
                                    new TopicPartition(topic.name(), wanted.partitionIndex()));
                            requireKnown(wanted.timestamp(), version);
                            Partition partition =
                                    requireEpoch(
                                            KafkaErrors.led(
                                                    metadata,
                                                    replicas,
                                                    topic.name(),
                                                    wanted.partitionIndex()),
                                            wanted.currentLeaderEpoch());
                            OffsetRange all = partition.confirmedOffsets(deadline);
                            return () -> {
                                find(partition, all, wanted.timestamp(), readsCommitted, result);
                                if (version >= HAS_EPOCH_FROM && result.offset() >= 0) {
                                    result.setLeaderEpoch(partition.history().epoch());
                                }
                            };
                        },
                        error -> result.setErrorCode(error.error().code()));
                ofTopic.partitions().add(result);
            }
        }
        parts.run();
        return response;
    }

    private static void requireKnown(long time, short version) {
        if (time < 0 && version < CODES.getOrDefault(time, Integer.MAX_VALUE)) {
            throw Errors.UNSUPPORTED_VERSION.exception(
                    "ask for the earliest offset, the latest offset, the offset of a time, or, with"
                            + " a client for Kafka 3 or later, that of the greatest timestamp");
        }
    }

    private static void find(
            Partition partition,
            OffsetRange all,
            long time,
            boolean readsCommitted,
            ListOffsetsPartitionResponse result) {
        OffsetRange held =
                readsCommitted
                        ? new OffsetRange(all.first(), partition.transactions().stableOffset(all))
                        : all;
        // All records are local, so the other codes of tiered storage find no offset.
        if (time == ListOffsetsRequest.EARLIEST_TIMESTAMP
                || time == ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP) {
            result.setOffset(held.first());
        } else if (time == ListOffsetsRequest.LATEST_TIMESTAMP) {
            result.setOffset(held.next());
        } else if (time >= 0 || time == ListOffsetsRequest.MAX_TIMESTAMP) {
            search(partition, held, time)
                    .ifPresent(record ->
                            result.setOffset(record.offset())
                                    .setTimestamp(Envelopes.timestamp(record)));
        }
    }

    private static Optional<LogRecord> search(Partition partition, OffsetRange held, long time) {
        try {
            if (time == ListOffsetsRequest.MAX_TIMESTAMP) {
                return GreatestTimestamp.find(
                        partition::find,
                        held,
                        partition.timestampBounds(),
                        Deadline.after(Limits.PATIENCE));
            }
            return partition.spansFrom(time).stream()
                    .filter(span -> span.next() > held.first() && span.first() < held.next())
                    .map(span ->
                            new OffsetRange(
                                    Math.max(span.first(), held.first()),
                                    Math.min(span.next(), held.next())))
                    .flatMap(span ->
                            partition
                                    .find(span, record -> Envelopes.timestamp(record) >= time)
                                    .stream())
                    .findFirst();
        } catch (OffsetOutOfRangeException _) {
            throw Errors.LEADER_NOT_AVAILABLE.exception(
                    "records were deleted during the search; retry");
        }
    }
}
