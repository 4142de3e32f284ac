package proglog.oracle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.CompressionType;
import proglog.oracle.Batch.Flaw;

/// Sends valid and invalid batches, with gaps, retries and new epochs. For one thread only.
final class ProduceSteps {

    private static final long YEAR_2100 = 4_102_444_800_000L;

    private final Story story;
    private final Dice dice;
    private final boolean sendsOldRecords;
    private final Map<TopicPartition, List<Batch>> accepted = new HashMap<>();

    ProduceSteps(Story story, boolean sendsOldRecords) {
        this.sendsOldRecords = sendsOldRecords;
        this.story = story;
        this.dice = story.dice;
    }

    /// Mostly the first partition of the usual topic; sometimes one that does not exist.
    static TopicPartition partition(Story story) {
        Dice dice = story.dice;
        return new TopicPartition(
                story.name(dice.oneIn(25) ? "missing" : "a"), dice.mostly(0, 1, 1, 1, 2, -1));
    }

    boolean hasStoredZstd() {
        return accepted.values().stream()
                .flatMap(List::stream)
                .anyMatch(batch -> batch.codec() == CompressionType.ZSTD);
    }

    void produce() {
        boolean isFaulty = dice.oneIn(6);
        boolean hasOneFault = isFaulty && story.differences.include("several faults");
        TopicPartition partition =
                hasOneFault ? new TopicPartition(story.name("a"), 0) : partition(story);
        List<Batch> earlier = accepted.computeIfAbsent(partition, _ -> new ArrayList<>());
        if (isFaulty) {
            sendFaulty(partition, next(earlier));
        } else if (!earlier.isEmpty() && dice.oneIn(6)) {
            Batch retried = dice.of(earlier.getLast(), dice.among(earlier));
            send(
                    partition,
                    retried.isBefore1970() ? next(earlier) : retried,
                    -1,
                    story.version(ApiKeys.PRODUCE));
        } else {
            Batch batch = sendsOldRecords && dice.oneIn(10) ? before1970(earlier) : next(earlier);
            send(partition, batch, dice.of(-1, 1), story.version(ApiKeys.PRODUCE));
        }
    }

    private void sendFaulty(TopicPartition partition, Batch next) {
        boolean corrects = story.differences.include("malformed batches");
        Flaw flaw =
                dice.among(
                        Stream.of(Flaw.values())
                                .filter(one ->
                                        !corrects
                                                || (one != Flaw.BASE_OFFSET
                                                        && one != Flaw.APPEND_TIME))
                                .toList());
        var codec = corrects && flaw == Flaw.GARBAGE ? CompressionType.NONE : next.codec();
        int acks = flaw == Flaw.NONE ? 2 : -1;
        send(
                partition,
                new Batch(
                        next.producer(),
                        next.epoch(),
                        next.sequence(),
                        codec,
                        next.timestamps(),
                        -1,
                        5,
                        flaw),
                acks,
                Math.max(7, story.version(ApiKeys.PRODUCE)));
    }

    private void send(TopicPartition partition, Batch batch, int acks, int version) {
        List<Batch> earlier = accepted.getOrDefault(partition, new ArrayList<>());
        var request = new ProduceRequestData().setTimeoutMs(60_000).setAcks((short) acks);
        var data =
                new PartitionProduceData()
                        .setIndex(partition.partition())
                        .setRecords(batch.encode());
        Uuid id = version < 13 ? Uuid.ZERO_UUID : CommitSteps.topicId(story, partition.topic());
        request.topicData()
                .add(
                        new TopicProduceData()
                                .setName(partition.topic())
                                .setTopicId(id)
                                .setPartitionData(List.of(data)));

        boolean isRetry = earlier.stream().anyMatch(batch::repeats);
        ApiMessage response =
                isRetry && story.differences.include("producers")
                        ? story.play(request, version, " " + batch, "logAppendTimeMs")
                        : story.play(request, version, " " + batch);
        if (Facts.isSuccess(response) && !isRetry) {
            earlier.add(batch);
        }
    }

    // Mostly in sequence; sometimes after a gap, overlapping, or in another epoch.
    private Batch next(List<Batch> earlier) {
        long producer = dice.of(-1L, 1L, 1L, 1L, 2L);
        Optional<Batch> last =
                earlier.reversed().stream().filter(one -> one.producer() == producer).findFirst();
        int epoch = last.map(Batch::epoch).orElse(0);
        int sequence = last.map(one -> one.sequence() + one.timestamps().size()).orElse(0);
        switch (dice.below(14)) {
            case 0 -> sequence = dice.of(sequence + 1, sequence - 1, 0, Integer.MAX_VALUE);
            case 1 -> epoch = Math.max(0, epoch + dice.of(-1, 1));
            case 2 -> {
                epoch++;
                sequence = 0;
            }
            default -> {}
        }
        List<Long> timestamps = dice.few(this::timestamp);
        return new Batch(
                producer,
                producer < 0 ? -1 : epoch,
                producer < 0 ? -1 : sequence & Integer.MAX_VALUE,
                dice.of(CompressionType.NONE, dice.of(CompressionType.values())),
                timestamps,
                dice.mostly(-1, 0, timestamps.size() - 1),
                dice.mostly(5, -1, 0, 300),
                Flaw.NONE);
    }

    // Such records are fetched in new batches, which look like the sent one only if that was plain,
    // and if no other such batch is next to it.
    private Batch before1970(List<Batch> earlier) {
        Batch next = next(earlier);
        if (!story.differences.include("batches")) {
            return new Batch(
                    next.producer(),
                    next.epoch(),
                    next.sequence(),
                    next.codec(),
                    List.of(-5000L, 1000L),
                    -1,
                    5,
                    Flaw.NONE);
        }
        return !earlier.isEmpty() && earlier.getLast().isBefore1970()
                ? next
                : new Batch(-1, -1, -1, CompressionType.NONE, List.of(-5000L), -1, 5, Flaw.NONE);
    }

    private long timestamp() {
        long ahead = story.differences.include("future timestamps") ? 0 : YEAR_2100;
        return dice.oneIn(15) ? dice.of(0L, -1L, ahead) : 1000 + 10L * dice.below(10);
    }

    void newProducer() {
        int version = story.version(ApiKeys.INIT_PRODUCER_ID);
        var request = new InitProducerIdRequestData().setTransactionalId(dice.oneIn(6) ? "" : null);
        if (version >= 3 && dice.oneIn(2)) {
            request.setProducerId(dice.mostly(1L, -1L))
                    .setProducerEpoch(dice.mostly(0, -1).shortValue());
        }
        story.play(request, version);
    }

    void describeProducers() {
        TopicPartition partition = partition(story);
        var topic =
                new TopicRequest()
                        .setName(partition.topic())
                        .setPartitionIndexes(List.of(partition.partition()));
        var request = new DescribeProducersRequestData();
        request.topics().add(topic);
        story.play(request, 0);
    }
}
