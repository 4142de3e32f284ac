package proglog.oracle;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.protocol.ApiKeys;
import proglog.oracle.GroupSteps.Sender;

/// Commits, fetches and deletes the offsets of a group.
record CommitSteps(Story story, GroupSteps group) {

    void any() {
        story.dice.<Runnable>of(this::commit, this::commit, this::commit, this::delete).run();
        fetch();
        group.describe();
    }

    /// Mostly the id of `topic`, and sometimes that of the first topic which has had its name.
    static Uuid topicId(Story story, String topic) {
        var request =
                new MetadataRequestData()
                        .setTopics(List.of(new MetadataRequestTopic().setName(topic)));
        Uuid id = ((MetadataResponseData) story.play(request, 12)).topics().find(topic).topicId();
        return id.equals(Uuid.ZERO_UUID) || story.dice.oneIn(6) ? Side.topicAlias(topic, 1) : id;
    }

    private List<TopicPartition> partitions() {
        return story.dice.few(() -> ProduceSteps.partition(story)).stream().distinct().toList();
    }

    private Map<String, List<Integer>> byTopic() {
        return partitions().stream()
                .collect(
                        Collectors.groupingBy(
                                TopicPartition::topic,
                                TreeMap::new,
                                Collectors.mapping(
                                        TopicPartition::partition, Collectors.toList())));
    }

    private void commit() {
        Dice dice = story.dice;
        Sender sender = dice.oneIn(3) ? new Sender("", null, -1) : group.sender();
        var request =
                new OffsetCommitRequestData()
                        .setGroupId(group.name())
                        .setMemberId(sender.memberId())
                        .setGroupInstanceId(sender.instance())
                        .setGenerationIdOrMemberEpoch(sender.generation());
        if (request.groupId().isEmpty()) { // all stories share that group, and it has no members
            request.setGenerationIdOrMemberEpoch(-1);
        }
        boolean mayFail =
                group.exists(request.groupId()) || !story.differences.include("empty groups");
        byTopic()
                .forEach((topic, partitions) ->
                        request.topics()
                                .add(
                                        new OffsetCommitRequestTopic()
                                                .setName(topic)
                                                .setTopicId(topicId(story, topic))
                                                .setPartitions(
                                                        partitions.stream()
                                                                .map(one -> offset(one, mayFail))
                                                                .toList())));
        story.play(
                request,
                Math.max(story.version(ApiKeys.OFFSET_COMMIT), sender.instance() == null ? 0 : 7));
    }

    private OffsetCommitRequestPartition offset(int partition, boolean mayFail) {
        Dice dice = story.dice;
        return new OffsetCommitRequestPartition()
                .setPartitionIndex(partition)
                .setCommittedOffset(dice.mostly((long) dice.below(100), -1L, -7L, Long.MAX_VALUE))
                .setCommittedLeaderEpoch(dice.mostly(-1, 0, 5, -3))
                .setCommittedMetadata(
                        dice.oneIn(10)
                                ? null
                                : dice.mostly(
                                        "",
                                        "note",
                                        "é".repeat(4096),
                                        "x".repeat(mayFail ? 4097 : 1)));
    }

    private void fetch() {
        int version = story.version(ApiKeys.OFFSET_FETCH);
        Predicate<String> asksForAll =
                name -> version >= 2 && !name.isEmpty() && story.dice.oneIn(2);
        var request =
                new OffsetFetchRequestData().setRequireStable(version >= 7 && story.dice.oneIn(2));
        if (version < 8) {
            request.setGroupId(group.name())
                    .setTopics(
                            asksForAll.test(request.groupId())
                                    ? null
                                    : topics((name, all) ->
                                            new OffsetFetchRequestTopic()
                                                    .setName(name)
                                                    .setPartitionIndexes(all)));
        } else {
            for (String name : new LinkedHashSet<>(story.dice.few(group::name))) {
                request.groups()
                        .add(
                                new OffsetFetchRequestGroup()
                                        .setGroupId(name)
                                        .setTopics(
                                                asksForAll.test(name)
                                                        ? null
                                                        : topics((topic, all) ->
                                                                new OffsetFetchRequestTopics()
                                                                        .setName(topic)
                                                                        .setTopicId(
                                                                                topicId(
                                                                                        story,
                                                                                        topic))
                                                                        .setPartitionIndexes(
                                                                                all))));
            }
        }
        story.play(request, version);
    }

    private <T> List<T> topics(BiFunction<String, List<Integer>, T> topic) {
        return byTopic().entrySet().stream()
                .map(one -> topic.apply(one.getKey(), one.getValue()))
                .toList();
    }

    private void delete() {
        if (group.isPreparing() && story.differences.include("deleting offsets")) {
            return;
        }
        var request = new OffsetDeleteRequestData().setGroupId(group.name());
        request.topics()
                .addAll(
                        topics((name, all) ->
                                new OffsetDeleteRequestTopic()
                                        .setName(name)
                                        .setPartitions(
                                                all.stream()
                                                        .map(one ->
                                                                new OffsetDeleteRequestPartition()
                                                                        .setPartitionIndex(one))
                                                        .toList())));
        story.play(request, 0);
    }
}
