package proglog.oracle;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/// Fetches, looks offsets up and trims, at the edges of a partition. For one thread only.
final class ReadSteps {

    private static final int PLENTY = 1 << 20;

    private final Story story;
    private final Dice dice;
    private final ProduceSteps producers;

    ReadSteps(Story story, ProduceSteps producers) {
        this.producers = producers;
        this.story = story;
        this.dice = story.dice;
    }

    void any() {
        dice.<Runnable>of(
                        this::fetch,
                        this::fetch,
                        this::fetch,
                        this::listOffsets,
                        this::listOffsets,
                        this::endOfEpoch)
                .run();
    }

    private long lookUp(TopicPartition partition, long timestamp) {
        var response =
                (ListOffsetsResponseData)
                        story.play(
                                listing(List.of(partition), one -> one.setTimestamp(timestamp)), 1);
        return response.topics().getFirst().partitions().getFirst().offset();
    }

    private static ListOffsetsRequestData listing(
            List<TopicPartition> partitions, UnaryOperator<ListOffsetsPartition> question) {
        var request =
                new ListOffsetsRequestData().setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID);
        for (TopicPartition one : partitions) {
            var asked =
                    question.apply(new ListOffsetsPartition().setPartitionIndex(one.partition()));
            request.topics()
                    .add(new ListOffsetsTopic().setName(one.topic()).setPartitions(List.of(asked)));
        }
        return request;
    }

    private long offset(TopicPartition partition) {
        long first = lookUp(partition, ListOffsetsRequest.EARLIEST_TIMESTAMP);
        long end = lookUp(partition, ListOffsetsRequest.LATEST_TIMESTAMP);
        long inside = first + dice.below((int) (end - first) + 1);
        return dice.of(
                first,
                inside,
                inside,
                dice.of(first - 1, end - 1, end, end + 1, -1L, -2L, Long.MAX_VALUE));
    }

    private int leaderEpoch() {
        return dice.mostly(dice.of(-1, 0), story.differences.include("leader epochs") ? 0 : 1000);
    }

    // No batch has fewer than 61 bytes.
    private int size() {
        return dice.mostly(
                PLENTY, 0, 1, story.differences.include("fetch size") ? 60 : 61 + dice.below(400));
    }

    private void fetch() {
        boolean needsZstd = producers.hasStoredZstd() && story.differences.include("compression");
        int version = Math.max(story.version(ApiKeys.FETCH), needsZstd ? 10 : 0);
        var request =
                new FetchRequestData()
                        .setMaxWaitMs(dice.mostly(0, 5, -1))
                        .setMinBytes(dice.mostly(1, 0, PLENTY))
                        .setMaxBytes(size())
                        .setIsolationLevel((byte) dice.below(2));
        if (version >= 7) {
            request.setSessionEpoch(dice.mostly(-1, 0, 0, 3));
        }
        for (TopicPartition one :
                new LinkedHashSet<>(dice.few(() -> ProduceSteps.partition(story)))) {
            var asked =
                    new FetchPartition()
                            .setPartition(one.partition())
                            .setFetchOffset(offset(one))
                            .setPartitionMaxBytes(size())
                            .setCurrentLeaderEpoch(leaderEpoch());
            Uuid id = version < 13 ? Uuid.ZERO_UUID : CommitSteps.topicId(story, one.topic());
            request.topics()
                    .add(
                            new FetchTopic()
                                    .setTopic(one.topic())
                                    .setTopicId(id)
                                    .setPartitions(List.of(asked)));
        }
        story.play(request, version);
    }

    private void listOffsets() {
        int version = story.version(ApiKeys.LIST_OFFSETS);
        List<TopicPartition> partitions = dice.few(() -> ProduceSteps.partition(story));
        boolean avoidsGreatest =
                story.differences.include("greatest timestamp")
                        && partitions.stream()
                                .anyMatch(one ->
                                        lookUp(one, ListOffsetsRequest.EARLIEST_TIMESTAMP) > 0);
        long greatest = avoidsGreatest ? 0 : ListOffsetsRequest.MAX_TIMESTAMP;
        var request =
                listing(
                        partitions,
                        one ->
                                one.setCurrentLeaderEpoch(leaderEpoch())
                                        .setTimestamp(
                                                dice.of(
                                                        995 + 5L * dice.below(22),
                                                        greatest,
                                                        dice.of(
                                                                -1L,
                                                                -2L,
                                                                -4L,
                                                                -5L,
                                                                -6L,
                                                                -7L,
                                                                -5000L,
                                                                0L,
                                                                Long.MAX_VALUE))));
        story.play(request.setIsolationLevel((byte) (version >= 2 ? dice.below(2) : 0)), version);
    }

    private void endOfEpoch() {
        TopicPartition partition = ProduceSteps.partition(story);
        var asked =
                new OffsetForLeaderPartition()
                        .setPartition(partition.partition())
                        .setCurrentLeaderEpoch(leaderEpoch())
                        .setLeaderEpoch(leaderEpoch());
        var request = new OffsetForLeaderEpochRequestData().setReplicaId(-1);
        request.topics()
                .add(
                        new OffsetForLeaderTopic()
                                .setTopic(partition.topic())
                                .setPartitions(List.of(asked)));
        story.play(request, story.version(ApiKeys.OFFSET_FOR_LEADER_EPOCH));
    }

    void trim() {
        TopicPartition partition = ProduceSteps.partition(story);
        var asked =
                new DeleteRecordsPartition()
                        .setPartitionIndex(partition.partition())
                        .setOffset(offset(partition));
        var topic =
                new DeleteRecordsTopic().setName(partition.topic()).setPartitions(List.of(asked));
        story.play(
                new DeleteRecordsRequestData().setTimeoutMs(60_000).setTopics(List.of(topic)),
                story.version(ApiKeys.DELETE_RECORDS));
    }
}
