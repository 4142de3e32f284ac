package proglog.oracle;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.utils.Utils;

/// Reads one broker's partition. For one thread only.
final class StoryPartition {

    private final Connection connection;
    private final String topic;
    private final int index;

    StoryPartition(Connection connection, String topic, int index) {
        this.connection = connection;
        this.topic = topic;
        this.index = index;
    }

    static Uuid topicId(Connection connection, String topic) {
        var request = new MetadataRequest.Builder(List.of(topic), false).build().data();
        return ((MetadataResponseData) connection.call(request, 12)).topics().find(topic).topicId();
    }

    /// The offset after the last record or marker.
    long end() {
        return fetch(0, IsolationLevel.READ_UNCOMMITTED, 1, 12).highWatermark();
    }

    /// What a consumer gets from `offset` on, and where it stands afterwards.
    String read(long offset, IsolationLevel isolation, int maxBytes, int version) {
        List<String> values = new ArrayList<>();
        long position = offset;
        while (true) {
            PartitionData data = fetch(position, isolation, maxBytes, version);
            long next = collect(data, position, isolation, values);
            if (next == position) {
                return "%s %s, position %s, stable %s, end %s"
                        .formatted(
                                Errors.forCode(data.errorCode()),
                                values,
                                position,
                                data.lastStableOffset(),
                                data.highWatermark());
            }
            position = next;
        }
    }

    private PartitionData fetch(
            long position, IsolationLevel isolation, int maxBytes, int version) {
        var asked =
                new FetchPartition()
                        .setPartition(index)
                        .setFetchOffset(position)
                        .setPartitionMaxBytes(maxBytes);
        var request = new FetchRequestData().setIsolationLevel(isolation.id());
        request.topics()
                .add(
                        new FetchTopic()
                                .setTopic(topic)
                                .setTopicId(topicId(connection, topic))
                                .setPartitions(List.of(asked)));
        return ((FetchResponseData) connection.call(request, version))
                .responses()
                .getFirst()
                .partitions()
                .getFirst();
    }

    // A consumer drops a producer's batches from the first offset of an aborted transaction up to
    // that producer's next marker. Returns the next position.
    private long collect(
            PartitionData data, long position, IsolationLevel isolation, List<String> values) {
        List<AbortedTransaction> ahead =
                new ArrayList<>(Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
        Set<Long> dropped = new HashSet<>();
        long next = position;
        for (RecordBatch batch : FetchResponse.recordsOrFail(data).batches()) {
            var begun =
                    ahead.stream().filter(one -> one.firstOffset() <= batch.lastOffset()).toList();
            begun.forEach(one -> dropped.add(one.producerId()));
            ahead.removeAll(begun);
            if (batch.isControlBatch()) {
                dropped.remove(batch.producerId());
                if (isolation == IsolationLevel.READ_UNCOMMITTED) {
                    var type = ControlRecordType.parse(batch.iterator().next().key());
                    values.add(batch.baseOffset() + "=" + type);
                }
            } else if (!dropped.contains(batch.producerId())) {
                String kind = batch.isTransactional() ? " in epoch " + batch.producerEpoch() : "";
                batch.forEach(record ->
                        values.add(record.offset() + "=" + Utils.utf8(record.value()) + kind));
            }
            next = batch.nextOffset();
        }
        return next;
    }

    String lookUp(long timestamp, IsolationLevel isolation, int version) {
        var asked = new ListOffsetsPartition().setPartitionIndex(index).setTimestamp(timestamp);
        var request =
                new ListOffsetsRequestData().setReplicaId(-1).setIsolationLevel(isolation.id());
        request.topics().add(new ListOffsetsTopic().setName(topic).setPartitions(List.of(asked)));
        var found =
                ((ListOffsetsResponseData) connection.call(request, version))
                        .topics()
                        .getFirst()
                        .partitions()
                        .getFirst();
        return Errors.forCode(found.errorCode()) + " " + found.offset();
    }

    /// The offset at which the open transaction of `producerId` begins, or -1.
    String start(long producerId) {
        var request = new DescribeProducersRequestData();
        request.topics().add(new TopicRequest().setName(topic).setPartitionIndexes(List.of(index)));
        return ((DescribeProducersResponseData) connection.call(request, 0))
                .topics().getFirst().partitions().getFirst().activeProducers().stream()
                        .filter(one -> one.producerId() == producerId)
                        .map(one -> String.valueOf(one.currentTxnStartOffset()))
                        .findAny()
                        .orElse("-1");
    }
}
