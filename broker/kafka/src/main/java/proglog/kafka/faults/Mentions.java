package proglog.kafka.faults;

import static proglog.kafka.protocol.InjectedError.Place.GROUP;
import static proglog.kafka.protocol.InjectedError.Place.SESSION;
import static proglog.kafka.protocol.InjectedError.Place.TOPIC;
import static proglog.kafka.protocol.InjectedError.Place.TRANSACTION;

import io.netty.channel.Channel;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.jspecify.annotations.Nullable;
import proglog.kafka.fetch.FetchSessions;
import proglog.kafka.protocol.InjectedError.Place;
import proglog.kafka.protocol.TopicIds;

/// Lists what a request names, by which a rule chooses it. [Places] says what to expect of each
/// kind of request. Thread-safe.
record Mentions(TopicIds ids) {

    /// @param channel has the session of a fetch
    List<Mention> of(AbstractRequest request, Channel channel) {
        if (request instanceof OffsetFetchRequest fetch) { // its fields have moved in version 8
            return each(
                            fetch.groups(),
                            group ->
                                    Stream.concat(
                                            Mention.of(GROUP, group.groupId()),
                                            each(
                                                    group.topics(),
                                                    one ->
                                                            Mention.of(
                                                                    ids.name(
                                                                            one.name(),
                                                                            one.topicId()),
                                                                    one.partitionIndexes()))))
                    .toList();
        }
        ApiMessage data = request.data();
        return Stream.of(
                        data instanceof FetchRequestData fetch
                                ? ofFetch(fetch, channel)
                                : partitions(data),
                        topics(data),
                        groups(data),
                        transactions(data))
                .flatMap(Function.identity())
                .toList();
    }

    private Stream<Mention> ofFetch(FetchRequestData fetch, Channel channel) {
        Function<FetchRequestData.FetchTopic, Stream<Mention>> partitions =
                topic ->
                        Mention.of(
                                ids.name(topic.topic(), topic.topicId()),
                                topic.partitions(),
                                one -> one.partition());
        List<Mention> forgotten =
                each(
                                fetch.forgottenTopicsData(),
                                one ->
                                        Mention.of(
                                                ids.name(one.topic(), one.topicId()),
                                                one.partitions()))
                        .toList();
        return Stream.of(
                        each(fetch.topics(), partitions),
                        each(FetchSessions.implied(fetch, channel), partitions)
                                .filter(one -> !forgotten.contains(one)),
                        Mention.of(SESSION, FetchSessions.isFull(fetch) ? null : ""))
                .flatMap(Function.identity());
    }

    private Stream<Mention> partitions(ApiMessage request) {
        return switch (request) {
            case ProduceRequestData data ->
                    each(
                            data.topicData(),
                            topic ->
                                    Mention.of(
                                            ids.name(topic.name(), topic.topicId()),
                                            topic.partitionData(),
                                            one -> one.index()));
            case ListOffsetsRequestData data ->
                    each(
                            data.topics(),
                            topic ->
                                    Mention.of(
                                            topic.name(),
                                            topic.partitions(),
                                            one -> one.partitionIndex()));
            case OffsetForLeaderEpochRequestData data ->
                    each(
                            data.topics(),
                            topic ->
                                    Mention.of(
                                            topic.topic(),
                                            topic.partitions(),
                                            one -> one.partition()));
            case OffsetCommitRequestData data ->
                    each(
                            data.topics(),
                            topic ->
                                    Mention.of(
                                            ids.name(topic.name(), topic.topicId()),
                                            topic.partitions(),
                                            one -> one.partitionIndex()));
            case TxnOffsetCommitRequestData data ->
                    each(
                            data.topics(),
                            topic ->
                                    Mention.of(
                                            ids.name(topic.name(), topic.topicId()),
                                            topic.partitions(),
                                            one -> one.partitionIndex()));
            case OffsetDeleteRequestData data ->
                    each(
                            data.topics(),
                            topic ->
                                    Mention.of(
                                            topic.name(),
                                            topic.partitions(),
                                            one -> one.partitionIndex()));
            case DeleteRecordsRequestData data ->
                    each(
                            data.topics(),
                            topic ->
                                    Mention.of(
                                            topic.name(),
                                            topic.partitions(),
                                            one -> one.partitionIndex()));
            case AlterPartitionReassignmentsRequestData data ->
                    each(
                            data.topics(),
                            topic ->
                                    Mention.of(
                                            topic.name(),
                                            topic.partitions(),
                                            one -> one.partitionIndex()));
            case AddPartitionsToTxnRequestData data ->
                    each(data.v3AndBelowTopics(), one -> Mention.of(one.name(), one.partitions()));
            case DescribeProducersRequestData data ->
                    each(data.topics(), one -> Mention.of(one.name(), one.partitionIndexes()));
            case ElectLeadersRequestData data ->
                    each(data.topicPartitions(), one -> Mention.of(one.topic(), one.partitions()));
            case ListPartitionReassignmentsRequestData data ->
                    each(data.topics(), one -> Mention.of(one.name(), one.partitionIndexes()));
            case DescribeLogDirsRequestData data ->
                    each(data.topics(), one -> Mention.of(one.topic(), one.partitions()));
            case AlterReplicaLogDirsRequestData data ->
                    data.dirs().stream()
                            .flatMap(directory -> directory.topics().stream())
                            .flatMap(one -> Mention.of(one.name(), one.partitions()));
            case WriteTxnMarkersRequestData data ->
                    data.markers().stream()
                            .flatMap(marker -> marker.topics().stream())
                            .flatMap(one -> Mention.of(one.name(), one.partitionIndexes()));
            default -> Stream.empty();
        };
    }

    private Stream<Mention> topics(ApiMessage request) {
        return switch (request) {
            case MetadataRequestData data ->
                    named(TOPIC, data.topics(), one -> ids.name(one.name(), one.topicId()));
            case DescribeTopicPartitionsRequestData data ->
                    named(TOPIC, data.topics(), one -> one.name());
            case CreateTopicsRequestData data -> named(TOPIC, data.topics(), one -> one.name());
            case CreatePartitionsRequestData data -> named(TOPIC, data.topics(), one -> one.name());
            case DeleteTopicsRequestData data ->
                    Stream.concat(
                            named(TOPIC, data.topicNames(), one -> one),
                            named(
                                    TOPIC,
                                    data.topics(),
                                    one -> ids.name(one.name(), one.topicId())));
            case ConsumerGroupHeartbeatRequestData data ->
                    named(TOPIC, data.subscribedTopicNames(), one -> one);
            case DescribeConfigsRequestData data ->
                    each(data.resources(), one -> resource(one.resourceType(), one.resourceName()));
            case AlterConfigsRequestData data ->
                    each(data.resources(), one -> resource(one.resourceType(), one.resourceName()));
            case IncrementalAlterConfigsRequestData data ->
                    each(data.resources(), one -> resource(one.resourceType(), one.resourceName()));
            default -> Stream.empty();
        };
    }

    private static Stream<Mention> resource(byte type, String name) {
        return switch (ConfigResource.Type.forId(type)) {
            case TOPIC -> Mention.of(TOPIC, name);
            case GROUP -> Mention.of(GROUP, name);
            default -> Stream.empty();
        };
    }

    private static Stream<Mention> groups(ApiMessage request) {
        return switch (request) {
            case JoinGroupRequestData data -> Mention.of(GROUP, data.groupId());
            case SyncGroupRequestData data -> Mention.of(GROUP, data.groupId());
            case HeartbeatRequestData data -> Mention.of(GROUP, data.groupId());
            case LeaveGroupRequestData data -> Mention.of(GROUP, data.groupId());
            case ConsumerGroupHeartbeatRequestData data -> Mention.of(GROUP, data.groupId());
            case OffsetCommitRequestData data -> Mention.of(GROUP, data.groupId());
            case OffsetDeleteRequestData data -> Mention.of(GROUP, data.groupId());
            case AddOffsetsToTxnRequestData data -> Mention.of(GROUP, data.groupId());
            case TxnOffsetCommitRequestData data -> Mention.of(GROUP, data.groupId());
            case DescribeGroupsRequestData data -> named(GROUP, data.groups(), one -> one);
            case ConsumerGroupDescribeRequestData data -> named(GROUP, data.groupIds(), one -> one);
            case DeleteGroupsRequestData data -> named(GROUP, data.groupsNames(), one -> one);
            case FindCoordinatorRequestData data ->
                    named(
                            data.keyType() == CoordinatorType.GROUP.id() ? GROUP : TRANSACTION,
                            data.coordinatorKeys().isEmpty()
                                    ? List.of(data.key())
                                    : data.coordinatorKeys(),
                            one -> one);
            default -> Stream.empty();
        };
    }

    private static Stream<Mention> transactions(ApiMessage request) {
        return switch (request) {
            case ProduceRequestData data -> Mention.of(TRANSACTION, data.transactionalId());
            case InitProducerIdRequestData data -> Mention.of(TRANSACTION, data.transactionalId());
            case AddPartitionsToTxnRequestData data ->
                    Mention.of(TRANSACTION, data.v3AndBelowTransactionalId());
            case AddOffsetsToTxnRequestData data -> Mention.of(TRANSACTION, data.transactionalId());
            case TxnOffsetCommitRequestData data -> Mention.of(TRANSACTION, data.transactionalId());
            case EndTxnRequestData data -> Mention.of(TRANSACTION, data.transactionalId());
            case DescribeTransactionsRequestData data ->
                    named(TRANSACTION, data.transactionalIds(), one -> one);
            default -> Stream.empty();
        };
    }

    // In some requests, a list that is null stands for everything.
    private static <T> Stream<Mention> each(
            @Nullable Collection<T> items, Function<T, Stream<Mention>> mentions) {
        return items == null ? Stream.empty() : items.stream().flatMap(mentions);
    }

    private static <T> Stream<Mention> named(
            Place place, @Nullable Collection<T> items, Function<T, String> name) {
        return each(items, item -> Mention.of(place, name.apply(item)));
    }
}
