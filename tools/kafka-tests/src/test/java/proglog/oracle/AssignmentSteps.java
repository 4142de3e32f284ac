package proglog.oracle;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/// Names brokers: assigns and reassigns replicas, and reads a broker's settings. For one thread
/// only.
final class AssignmentSteps {

    private static final byte BROKER = ConfigResource.Type.BROKER.id();
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int UNKNOWN = 77;

    private final Story story;
    private final Dice dice;

    AssignmentSteps(Story story) {
        this.story = story;
        this.dice = story.dice;
    }

    void all() {
        create();
        grow();
        reassign();
        dice.<Runnable>of(this::describeBroker, this::deleteThrottle).run();
    }

    private String name() {
        return story.name(dice.of("a", "b.c"));
    }

    private List<Integer> brokers() {
        int own = Side.BROKER;
        return dice.mostly(
                List.of(own),
                List.of(),
                List.of(own, own),
                List.of(UNKNOWN),
                List.of(own, UNKNOWN),
                List.of(-1));
    }

    private void create() {
        var topic =
                new CreatableTopic()
                        .setName(dice.oneIn(10) ? "__cluster_metadata" : name())
                        .setNumPartitions(dice.mostly(-1, 1))
                        .setReplicationFactor(dice.mostly(-1, 1).shortValue());
        for (int index :
                dice.mostly(List.of(1, 0), List.of(0), List.of(1), List.of(0, 0), List.of(0, 2))) {
            topic.assignments()
                    .add(
                            new CreatableReplicaAssignment()
                                    .setPartitionIndex(index)
                                    .setBrokerIds(brokers()));
        }
        if (topic.name().startsWith("__") && story.differences.include("several faults")) {
            topic.assignments().clear();
        }
        var request =
                new CreateTopicsRequestData()
                        .setTimeoutMs(TIMEOUT_MILLIS)
                        .setValidateOnly(dice.oneIn(3));
        request.topics().add(topic);
        story.play(request, story.version(ApiKeys.CREATE_TOPICS));
    }

    private void grow() {
        var request =
                new CreatePartitionsRequestData()
                        .setTimeoutMs(TIMEOUT_MILLIS)
                        .setValidateOnly(dice.oneIn(3));
        request.topics()
                .add(
                        new CreatePartitionsTopic()
                                .setName(name())
                                .setCount(dice.of(2, 3, 3))
                                .setAssignments(
                                        Stream.generate(() ->
                                                        new CreatePartitionsAssignment()
                                                                .setBrokerIds(brokers()))
                                                .limit(dice.of(1, 1, 2))
                                                .toList()));
        story.play(request, story.version(ApiKeys.CREATE_PARTITIONS));
    }

    private void reassign() {
        var partition =
                new ReassignablePartition()
                        .setPartitionIndex(dice.mostly(0, 1, 9, -1))
                        .setReplicas(dice.oneIn(4) ? null : brokers());
        story.play(
                new AlterPartitionReassignmentsRequestData()
                        .setTopics(
                                List.of(
                                        new ReassignableTopic()
                                                .setName(name())
                                                .setPartitions(List.of(partition)))),
                story.version(ApiKeys.ALTER_PARTITION_REASSIGNMENTS));
        story.play(new ListPartitionReassignmentsRequestData(), 0);
    }

    private void describeBroker() {
        var resource =
                new DescribeConfigsResource()
                        .setResourceType(BROKER)
                        .setResourceName(
                                dice.mostly(
                                        String.valueOf(Side.BROKER),
                                        String.valueOf(UNKNOWN),
                                        "one"))
                        .setConfigurationKeys(Settings.BROKER_NAMES);
        story.play(
                new DescribeConfigsRequestData()
                        .setResources(List.of(resource))
                        .setIncludeSynonyms(dice.oneIn(2)),
                story.version(ApiKeys.DESCRIBE_CONFIGS),
                "",
                story.differences.include("settings of brokers")
                        ? new String[] {"readOnly"}
                        : new String[0]);
    }

    private void deleteThrottle() {
        var resource =
                new AlterConfigsResource()
                        .setResourceType(BROKER)
                        .setResourceName(String.valueOf(Side.BROKER));
        resource.configs()
                .add(
                        new AlterableConfig()
                                .setName("leader.replication.throttled.rate")
                                .setValue(null)
                                .setConfigOperation(OpType.DELETE.id()));
        var request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        story.play(request, story.version(ApiKeys.INCREMENTAL_ALTER_CONFIGS));
    }
}
