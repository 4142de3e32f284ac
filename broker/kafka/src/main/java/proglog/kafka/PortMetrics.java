package proglog.kafka;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.api.metrics.Meter;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import proglog.named.Topics;

/// The metrics of the port: requests, the errors in their responses, fetched records, and bytes on
/// the wire, which it sees as the first handler of each connection. Thread-safe.
@ChannelHandler.Sharable
final class PortMetrics extends ChannelDuplexHandler {

    private static final AttributeKey<String> API = AttributeKey.stringKey("proglog.kafka.api");
    private static final AttributeKey<String> ERROR = AttributeKey.stringKey("error.type");

    private final Topics topics;
    private final LongCounter requests;
    private final LongCounter errors;
    private final LongCounter received;
    private final LongCounter sent;

    PortMetrics(Topics topics, Meter meter) {
        this.topics = topics;
        requests = counter(meter, "requests", "{request}", "Requests of Kafka's clients");
        errors =
                counter(meter, "errors", "{request}", "Responses to Kafka's clients with an error");
        received = counter(meter, "received", "By", "Bytes from Kafka's clients, on the wire");
        sent = counter(meter, "sent", "By", "Bytes to Kafka's clients, on the wire");
    }

    private static LongCounter counter(Meter meter, String name, String unit, String description) {
        return meter.counterBuilder("proglog.kafka." + name)
                .setUnit(unit)
                .setDescription(description)
                .build();
    }

    void requested(ApiKeys api) {
        requests.add(1, Attributes.of(API, api.name));
    }

    /// Counts each error of `response` once, however many of its partitions have it.
    void responded(ApiKeys api, ApiMessage response) {
        codes(response)
                .filter(code -> code != 0)
                .distinct()
                .forEach(code ->
                        errors.add(
                                1,
                                Attributes.of(API, api.name, ERROR, Errors.forCode(code).name())));
        if (response instanceof FetchResponseData fetched) {
            fetched.responses()
                    .forEach(topic ->
                            topic.partitions().forEach(one -> countRead(topic.topic(), one)));
        }
    }

    private void countRead(String topic, FetchResponseData.PartitionData fetched) {
        if (fetched.records() instanceof FetchedRecords records && records.sizeInBytes() > 0) {
            topics.partition(topic, fetched.partitionIndex())
                    .flatMap(topics::led)
                    .ifPresent(partition ->
                            partition.countRead(records.records(), records.sizeInBytes()));
        }
    }

    private static Stream<Short> codes(ApiMessage response) {
        return switch (response) {
            case ProduceResponseData data ->
                    data.responses().stream()
                            .flatMap(topic -> topic.partitionResponses().stream())
                            .map(one -> one.errorCode());
            case FetchResponseData data ->
                    data.responses().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .map(one -> one.errorCode());
            case ListOffsetsResponseData data ->
                    data.topics().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .map(one -> one.errorCode());
            case OffsetCommitResponseData data ->
                    data.topics().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .map(one -> one.errorCode());
            case OffsetFetchResponseData data ->
                    Stream.concat(
                            Stream.of(data.errorCode()),
                            data.groups().stream().map(one -> one.errorCode()));
            case MetadataResponseData data -> data.topics().stream().map(one -> one.errorCode());
            case CreateTopicsResponseData data ->
                    data.topics().stream().map(one -> one.errorCode());
            case DeleteTopicsResponseData data ->
                    data.responses().stream().map(one -> one.errorCode());
            case DescribeGroupsResponseData data ->
                    data.groups().stream().map(one -> one.errorCode());
            case CreatePartitionsResponseData data ->
                    data.results().stream().map(one -> one.errorCode());
            case DeleteGroupsResponseData data ->
                    data.results().stream().map(one -> one.errorCode());
            case DescribeConfigsResponseData data ->
                    data.results().stream().map(one -> one.errorCode());
            case AlterConfigsResponseData data ->
                    data.responses().stream().map(one -> one.errorCode());
            case IncrementalAlterConfigsResponseData data ->
                    data.responses().stream().map(one -> one.errorCode());
            case FindCoordinatorResponseData data -> Stream.of(data.errorCode());
            case InitProducerIdResponseData data -> Stream.of(data.errorCode());
            case JoinGroupResponseData data -> Stream.of(data.errorCode());
            case SyncGroupResponseData data -> Stream.of(data.errorCode());
            case HeartbeatResponseData data -> Stream.of(data.errorCode());
            case ConsumerGroupHeartbeatResponseData data -> Stream.of(data.errorCode());
            case ShareGroupHeartbeatResponseData data -> Stream.of(data.errorCode());
            case StreamsGroupHeartbeatResponseData data -> Stream.of(data.errorCode());
            case ConsumerGroupDescribeResponseData data ->
                    data.groups().stream().map(one -> one.errorCode());
            case LeaveGroupResponseData data -> Stream.of(data.errorCode());
            case ListGroupsResponseData data -> Stream.of(data.errorCode());
            case OffsetDeleteResponseData data -> Stream.of(data.errorCode());
            case DescribeAclsResponseData data -> Stream.of(data.errorCode());
            case DescribeClusterResponseData data -> Stream.of(data.errorCode());
            case DescribeLogDirsResponseData data -> Stream.of(data.errorCode());
            case DescribeQuorumResponseData data -> Stream.of(data.errorCode());
            case ListPartitionReassignmentsResponseData data -> Stream.of(data.errorCode());
            case AlterPartitionReassignmentsResponseData data -> Stream.of(data.errorCode());
            case CreateAclsResponseData data -> data.results().stream().map(one -> one.errorCode());
            case DeleteAclsResponseData data ->
                    data.filterResults().stream().map(one -> one.errorCode());
            case DescribeProducersResponseData data ->
                    data.topics().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .map(one -> one.errorCode());
            case ElectLeadersResponseData data ->
                    data.replicaElectionResults().stream()
                            .flatMap(topic -> topic.partitionResult().stream())
                            .map(one -> one.errorCode());
            default -> Stream.empty();
        };
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes) {
            received.add(bytes.readableBytes());
        }
        context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf bytes) {
            sent.add(bytes.readableBytes());
        }
        var _ = context.write(message, promise);
    }
}
