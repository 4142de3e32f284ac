package proglog.kafka.admin;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import proglog.Deadline;
import proglog.kafka.network.Arrival;
import proglog.kafka.network.Brokers;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.Operations;
import proglog.topics.MetadataCache;

/// Serves DescribeTopicPartitions: the partitions of topics in the order of their names, one page
/// for each request. Thread-safe.
record TopicPagesApi(MetadataCache metadata) {

    DescribeTopicPartitionsResponseData describe(
            DescribeTopicPartitionsRequestData request, Caller caller, Arrival arrival) {
        requireValidCursor(request);
        Cursor from = Objects.requireNonNullElseGet(request.cursor(), Cursor::new);
        TopicView view = TopicView.refresh(metadata, caller);
        boolean isAll = request.topics().isEmpty();
        Map<Boolean, List<String>> byPermission =
                (isAll ? view.names().stream() : request.topics().stream().map(TopicRequest::name))
                        .filter(name -> name.compareTo(from.topicName()) >= 0)
                        .sorted()
                        .distinct()
                        .collect(Collectors.partitioningBy(caller::sees));
        List<String> seen = byPermission.getOrDefault(true, List.of());
        view.awaitFirstLeaders(seen, Deadline.after(TopicView.FIRST_LEADER));
        Brokers brokers = Brokers.of(metadata, arrival);
        var response = new DescribeTopicPartitionsResponseData();
        int room = Math.clamp(request.responsePartitionLimit(), 1, Limits.PAGE_PARTITIONS);
        for (String name : seen) {
            if (room == 0) {
                response.setNextCursor(cursor(name, 0));
                break;
            }
            MetadataResponseTopic topic = view.describe(name, brokers);
            if (isAll && topic.errorCode() != Errors.NONE.code()) {
                continue; // it has been deleted meanwhile
            }
            int size = topic.partitions().size();
            int first = name.equals(from.topicName()) ? Math.min(from.partitionIndex(), size) : 0;
            int end = Math.min(size, first + room);
            response.topics()
                    .add(
                            converted(topic, topic.partitions().subList(first, end))
                                    .setTopicAuthorizedOperations(
                                            Operations.onTopic(caller, name)));
            if (end < size) {
                response.setNextCursor(cursor(name, end));
                break;
            }
            room -= end - first;
        }
        // As in Kafka, a page ends with all further topics that the client may not see.
        for (String name : byPermission.getOrDefault(false, List.of())) {
            if (!isAll) {
                response.topics().add(converted(view.describe(name, brokers), List.of()));
            }
        }
        return response;
    }

    private static void requireValidCursor(DescribeTopicPartitionsRequestData request) {
        Cursor cursor = request.cursor();
        if (cursor == null) {
            return;
        }
        boolean isAmongTopics =
                request.topics().isEmpty()
                        || request.topics().stream()
                                .anyMatch(topic -> topic.name().equals(cursor.topicName()));
        if (!isAmongTopics || cursor.partitionIndex() < 0) {
            throw Errors.INVALID_REQUEST.exception(
                    "let the cursor name one of the request's topics, and a partition from 0 on");
        }
    }

    private static DescribeTopicPartitionsResponseData.Cursor cursor(String topic, int partition) {
        return new DescribeTopicPartitionsResponseData.Cursor()
                .setTopicName(topic)
                .setPartitionIndex(partition);
    }

    private static DescribeTopicPartitionsResponseTopic converted(
            MetadataResponseTopic topic, List<MetadataResponsePartition> partitions) {
        return new DescribeTopicPartitionsResponseTopic()
                .setErrorCode(topic.errorCode())
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(partitions.stream().map(TopicPagesApi::converted).toList());
    }

    // As in Kafka, a partition without a leader has no error here. Raft needs no list of eligible
    // leaders, but Java's client fails without one.
    private static DescribeTopicPartitionsResponsePartition converted(
            MetadataResponsePartition partition) {
        return new DescribeTopicPartitionsResponsePartition()
                .setPartitionIndex(partition.partitionIndex())
                .setLeaderId(partition.leaderId())
                .setLeaderEpoch(partition.leaderEpoch())
                .setReplicaNodes(partition.replicaNodes())
                .setIsrNodes(partition.isrNodes())
                .setOfflineReplicas(partition.offlineReplicas())
                .setEligibleLeaderReplicas(List.of())
                .setLastKnownElr(List.of());
    }
}
