package proglog.oracle;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import proglog.oracle.Settings.Setting;

/// Creates, grows, configures, describes and deletes topics. For one thread only.
final class TopicSteps {

    static final byte TOPIC = ConfigResource.Type.TOPIC.id();

    private static final int TIMEOUT_MILLIS = 60_000;

    private final Story story;
    private final Dice dice;
    private final Set<String> present = new HashSet<>();
    private final List<Uuid> ids = new ArrayList<>(List.of(new Uuid(7, 7))); // also of deleted ones

    TopicSteps(Story story) {
        this.story = story;
        this.dice = story.dice;
    }

    void any() {
        dice.<Runnable>of(
                        this::create,
                        this::create,
                        new AssignmentSteps(story)::all,
                        new AssignmentSteps(story)::all,
                        this::grow,
                        this::delete,
                        this::alter,
                        this::alter,
                        this::replace)
                .run();
        describe();
        describePage();
        describeDirectories();
        describeSettings();
    }

    /// Creates the topic that the other steps mostly use, with two partitions.
    void createUsual() {
        var request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MILLIS);
        request.topics()
                .add(
                        new CreatableTopic()
                                .setName(story.name("a"))
                                .setNumPartitions(2)
                                .setReplicationFactor((short) 1));
        story.play(request, 7);
        present.add(story.name("a"));
    }

    void recreateUsual() {
        delete(List.of(story.name("a")), story.version(ApiKeys.DELETE_TOPICS));
        createUsual();
    }

    void configureUsual(Setting setting) {
        var request = new IncrementalAlterConfigsRequestData();
        var resource =
                new AlterConfigsResource().setResourceType(TOPIC).setResourceName(story.name("a"));
        resource.configs().add(change(setting, OpType.SET.id()));
        request.resources().add(resource);
        story.play(request, 1);
    }

    /// Frees the node's replicas for other stories.
    void deleteAll() {
        delete(validNames(), 5);
    }

    private List<String> validNames() {
        return Stream.of("a", "b.c", "b_c", "x".repeat(249 - story.name("").length()))
                .map(story::name)
                .toList();
    }

    private String name() {
        List<String> valid = validNames();
        String collides = story.differences.include("topic names") ? valid.get(1) : valid.get(2);
        return dice.mostly(
                dice.of(valid.get(0), valid.get(0), valid.get(1)),
                collides,
                valid.get(3),
                valid.get(3) + "x",
                story.name("a:1"),
                story.name("ä b"),
                "",
                ".",
                "..");
    }

    // Settings may be invalid, so they go only into a request that has no other fault.
    private List<Setting> settings(boolean hasOtherFault) {
        return hasOtherFault && story.differences.include("several faults")
                ? List.of(Settings.ofRecords(dice, true))
                : dice.few(() -> Settings.any(dice, story.differences));
    }

    private void create() {
        var request =
                new CreateTopicsRequestData()
                        .setTimeoutMs(TIMEOUT_MILLIS)
                        .setValidateOnly(dice.oneIn(4));
        for (String name : dice.few(this::name)) {
            var topic =
                    new CreatableTopic()
                            .setName(name)
                            .setNumPartitions(dice.of(1, 1, 2, -1))
                            .setReplicationFactor(dice.of(1, -1).shortValue());
            int fault = dice.below(12);
            if (fault == 0) {
                topic.setNumPartitions(dice.of(0, -2));
            } else if (fault == 1) {
                topic.setReplicationFactor(dice.of(0, 2, -2).shortValue());
            }
            if (dice.oneIn(2)) {
                settings(fault < 2)
                        .forEach(one ->
                                topic.configs()
                                        .add(
                                                new CreatableTopicConfig()
                                                        .setName(one.name())
                                                        .setValue(one.value())));
            }
            request.topics().add(topic);
        }
        story.play(request, story.version(ApiKeys.CREATE_TOPICS));
    }

    private void grow() {
        var request =
                new CreatePartitionsRequestData()
                        .setTimeoutMs(TIMEOUT_MILLIS)
                        .setValidateOnly(dice.oneIn(4));
        for (String name : dice.few(this::name)) {
            request.topics()
                    .add(
                            new CreatePartitionsTopic()
                                    .setName(name)
                                    .setCount(dice.below(5) - 1)
                                    .setAssignments(null));
        }
        story.play(request, story.version(ApiKeys.CREATE_PARTITIONS));
    }

    private void delete() {
        int version = story.version(ApiKeys.DELETE_TOPICS);
        if (version < 6) {
            delete(dice.few(this::name), version);
            return;
        }
        var request = new DeleteTopicsRequestData().setTimeoutMs(TIMEOUT_MILLIS);
        boolean isById = dice.oneIn(2);
        story.play(request.setTopics(dice.few(() -> toDelete(isById))), version);
    }

    private DeleteTopicState toDelete(boolean isById) {
        var topic = new DeleteTopicState();
        boolean isAmbiguous = dice.oneIn(8); // with both a name and an id, or with neither
        if (isById) {
            topic.setTopicId(dice.among(ids));
        }
        return isById == isAmbiguous ? topic.setName(name()) : topic;
    }

    private void delete(List<String> names, int version) {
        var request = new DeleteTopicsRequestData().setTimeoutMs(TIMEOUT_MILLIS);
        story.play(
                version < 6
                        ? request.setTopicNames(names)
                        : request.setTopics(
                                names.stream()
                                        .map(name -> new DeleteTopicState().setName(name))
                                        .toList()),
                version);
    }

    private void alter() {
        var request = new IncrementalAlterConfigsRequestData().setValidateOnly(dice.oneIn(5));
        for (String name : dice.few(this::name)) {
            var resource = new AlterConfigsResource().setResourceType(TOPIC).setResourceName(name);
            for (Setting setting : settings(!present.contains(name))) {
                OpType operation =
                        dice.of(
                                OpType.SET,
                                OpType.SET,
                                OpType.SET,
                                OpType.DELETE,
                                dice.of(OpType.APPEND, OpType.SUBTRACT));
                resource.configs()
                        .add(
                                change(
                                        setting,
                                        (present.contains(name) ? operation : OpType.SET).id()));
            }
            request.resources().add(resource);
        }
        story.play(request, story.version(ApiKeys.INCREMENTAL_ALTER_CONFIGS));
    }

    private static AlterableConfig change(Setting setting, byte operation) {
        return new AlterableConfig()
                .setName(setting.name())
                .setValue(setting.value())
                .setConfigOperation(operation);
    }

    private void replace() {
        var request = new AlterConfigsRequestData().setValidateOnly(dice.oneIn(5));
        // Kafka never responds to this request if it names a topic twice.
        for (String name : new LinkedHashSet<>(dice.few(this::name))) {
            var resource =
                    new AlterConfigsRequestData.AlterConfigsResource()
                            .setResourceType(TOPIC)
                            .setResourceName(name);
            settings(!present.contains(name))
                    .forEach(one ->
                            resource.configs()
                                    .add(
                                            new AlterConfigsRequestData.AlterableConfig()
                                                    .setName(one.name())
                                                    .setValue(one.value())));
            request.resources().add(resource);
        }
        story.play(request, story.version(ApiKeys.ALTER_CONFIGS));
    }

    // The list of all topics comes first, so that the story knows their ids.
    private void describe() {
        var all = (MetadataResponseData) story.play(new MetadataRequestData().setTopics(null), 12);
        present.clear();
        for (String name : validNames()) {
            Optional.ofNullable(all.topics().find(name))
                    .ifPresent(topic -> {
                        present.add(name);
                        ids.add(topic.topicId());
                    });
        }
        int version = story.version(ApiKeys.METADATA);
        boolean isById = version >= 12 && dice.oneIn(2);
        var request =
                new MetadataRequestData()
                        .setIncludeTopicAuthorizedOperations(version >= 8 && dice.oneIn(2))
                        .setTopics(
                                dice.few(() ->
                                        isById
                                                ? new MetadataRequestTopic()
                                                        .setName(null)
                                                        .setTopicId(dice.among(ids))
                                                : new MetadataRequestTopic().setName(name())));
        story.play(request, version);
    }

    // A request for all topics would page through those of other stories.
    private void describePage() {
        List<String> names = Stream.generate(this::name).limit(1 + dice.below(4)).toList();
        var request =
                new DescribeTopicPartitionsRequestData()
                        .setTopics(
                                names.stream()
                                        .map(name -> new TopicRequest().setName(name))
                                        .toList())
                        .setResponsePartitionLimit(dice.mostly(1 + dice.below(3), -1, 0, 5000));
        // Kafka fails with a NullPointerException for an empty name without a cursor.
        if (names.contains("") || dice.oneIn(2)) {
            request.setCursor(
                    new Cursor()
                            .setTopicName(dice.mostly(dice.among(names), name()))
                            .setPartitionIndex(dice.mostly(dice.below(3), -1, 9)));
        }
        story.play(request, story.version(ApiKeys.DESCRIBE_TOPIC_PARTITIONS));
    }

    private void describeDirectories() {
        story.play(
                new DescribeLogDirsRequestData(),
                story.version(ApiKeys.DESCRIBE_LOG_DIRS),
                "",
                ".logDir",
                ".totalBytes",
                ".usableBytes");
    }

    private void describeSettings() {
        var resource =
                new DescribeConfigsResource()
                        .setResourceType(TOPIC)
                        .setResourceName(name())
                        .setConfigurationKeys(
                                dice.oneIn(4) ? dice.few(() -> dice.among(Settings.NAMES)) : null);
        var request =
                new DescribeConfigsRequestData()
                        .setResources(List.of(resource))
                        .setIncludeSynonyms(dice.oneIn(3));
        story.play(request, story.version(ApiKeys.DESCRIBE_CONFIGS));
    }
}
