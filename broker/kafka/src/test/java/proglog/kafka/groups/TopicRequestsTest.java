package proglog.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeTopicPartitionsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.kafka.admin.AdminApis;
import proglog.kafka.admin.MetadataApi;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.LoneBroker;
import proglog.kafka.protocol.TopicIds;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;

/// Requests that name topics by their ids, or that describe them in pages. The topics `a`, `b` and
/// `c` have three, one and two partitions.
@Tag("seconds")
final class TopicRequestsTest {

    private static final Caller ANYONE = caller(_ -> true);
    private static final Caller WITHOUT_B = caller(object -> !object.equals("logs/b"));
    private static final short WITH_IDS = 10;

    @AutoClose private static LoneBroker broker;
    @AutoClose private static Coordinator coordinator;

    @BeforeAll
    static void createTopics(@TempDir Path directory) throws IOException {
        broker = LoneBroker.start(directory);
        coordinator = new Coordinator(GroupSource.of(broker.topics()));
        Map.of("a", 3, "b", 1, "c", 2).forEach(TopicRequestsTest::create);
        var _ = broker.topics().groups().coordinator(LoneBroker.deadline());
        LoneBroker.await(() -> broker.topics().groups().led().isPresent());
    }

    private static Caller caller(Predicate<String> isPermitted) {
        Authorizer rules =
                new Authorizer() {
                    @Override
                    public boolean permits(Subject subject, String object, Action action) {
                        return action == Action.CONSUME && isPermitted.test(object);
                    }

                    @Override
                    public long generation() {
                        return 0;
                    }
                };
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        return new Caller(new Subject("ann"), address, Optional.of(rules));
    }

    private static void create(String topic, int partitions) {
        var _ = broker.create(topic, partitions, Map.of());
    }

    private static void delete(String topic) {
        broker.delete(topic);
    }

    private static Uuid id(String topic) {
        return TopicIds.of(broker.metadata().partitions(topic));
    }

    private static Errors commit(String group, Uuid topic, int index, long offset, Caller caller) {
        var partition =
                new OffsetCommitRequestPartition()
                        .setPartitionIndex(index)
                        .setCommittedOffset(offset);
        var request = new OffsetCommitRequestData().setGroupId(group);
        request.topics()
                .add(
                        new OffsetCommitRequestTopic()
                                .setTopicId(topic)
                                .setPartitions(List.of(partition)));
        var result =
                new CommitsApi(broker.metadata(), broker.ids(), coordinator)
                        .commit(request, WITH_IDS, caller)
                        .topics()
                        .getFirst();
        assertThat(result.topicId()).isEqualTo(topic);
        return Errors.forCode(result.partitions().getFirst().errorCode());
    }

    // The result for the first partition of each topic, by the topic's id.
    private static Map<Uuid, String> fetch(String group, @Nullable List<Uuid> ids, Caller caller) {
        var asked = new OffsetFetchRequestGroup().setGroupId(group).setTopics(null);
        if (ids != null) {
            asked.setTopics(
                    ids.stream()
                            .map(id -> new OffsetFetchRequestTopics().setTopicId(id))
                            .map(topic -> topic.setPartitionIndexes(List.of(0)))
                            .toList());
        }
        var data = new OffsetFetchRequestData().setGroups(List.of(asked));
        var request = OffsetFetchRequest.Builder.forTopicIdsOrNames(data, false).build(WITH_IDS);
        return new OffsetFetchApi(
                        broker.metadata(),
                        broker.topics().transactions(),
                        broker.ids(),
                        coordinator)
                .fetch(request, caller).groups().getFirst().topics().stream()
                        .collect(
                                Collectors.toMap(
                                        OffsetFetchResponseTopics::topicId,
                                        TopicRequestsTest::firstOffset,
                                        (first, second) -> first + " and " + second,
                                        LinkedHashMap::new));
    }

    private static String firstOffset(OffsetFetchResponseTopics topic) {
        var first = topic.partitions().getFirst();
        return Errors.forCode(first.errorCode()) + " " + first.committedOffset();
    }

    private static MetadataResponseTopic describe(Uuid id, Caller caller) {
        return new MetadataApi(broker.metadata(), broker.topics().admin(), broker.ids(), 1, "test")
                .describe(
                        MetadataRequest.Builder.forTopicIds(Set.of(id)).build(),
                        caller,
                        LoneBroker.ARRIVAL)
                .topics()
                .iterator()
                .next();
    }

    @Test
    void commitsAndFetchesOffsetsByTheIdsOfTopics() {
        assertThat(commit("billing", id("a"), 0, 7, ANYONE)).isEqualTo(Errors.NONE);
        assertThat(commit("billing", id("a"), 3, 8, ANYONE))
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(commit("billing", id("a"), -1, 8, ANYONE))
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(commit("billing", Uuid.ZERO_UUID, 0, 8, ANYONE))
                .isEqualTo(Errors.UNKNOWN_TOPIC_ID);

        assertThat(fetch("billing", List.of(id("a"), id("b")), ANYONE))
                .isEqualTo(Map.of(id("a"), "NONE 7", id("b"), "NONE -1"));
        assertThat(fetch("billing", null, ANYONE)).isEqualTo(Map.of(id("a"), "NONE 7"));
    }

    @Test
    void anIdNeedsThePermissionOnItsTopic() {
        assertThat(commit("audit", id("b"), 0, 7, ANYONE)).isEqualTo(Errors.NONE);

        assertThat(commit("audit", id("b"), 0, 8, WITHOUT_B))
                .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(fetch("audit", List.of(id("b")), WITHOUT_B))
                .isEqualTo(Map.of(id("b"), "TOPIC_AUTHORIZATION_FAILED -1"));
        assertThat(fetch("audit", null, WITHOUT_B)).isEmpty();
        assertThat(describe(id("b"), WITHOUT_B))
                .isEqualTo(failed(id("b"), Errors.TOPIC_AUTHORIZATION_FAILED));
    }

    private static MetadataResponseTopic failed(Uuid id, Errors error) {
        return new MetadataResponseTopic().setName(null).setTopicId(id).setErrorCode(error.code());
    }

    @Test
    void theIdOfADeletedTopicDoesNotReachANewTopicOfItsName() {
        create("again", 1);
        Uuid former = id("again");
        assertThat(commit("shipping", former, 0, 7, ANYONE)).isEqualTo(Errors.NONE);
        delete("again");
        create("again", 1);

        assertThat(commit("shipping", former, 0, 8, ANYONE)).isEqualTo(Errors.UNKNOWN_TOPIC_ID);
        assertThat(fetch("shipping", List.of(former, id("again")), ANYONE))
                .as("the rejected topic comes last, as in Kafka")
                .containsExactly(
                        Map.entry(id("again"), "NONE -1"),
                        Map.entry(former, "UNKNOWN_TOPIC_ID -1"));
        assertThat(describe(former, ANYONE)).isEqualTo(failed(former, Errors.UNKNOWN_TOPIC_ID));
        delete("again");
    }

    @Test
    void norDoesItIfTheTopicIsReplacedDuringTheRequest() {
        create("replaced", 1);
        Uuid former = id("replaced");
        Caller replacing =
                caller(object -> {
                    if (object.equals("logs/replaced") && id("replaced").equals(former)) {
                        delete("replaced");
                        create("replaced", 1);
                    }
                    return true;
                });

        var _ = commit("racing", former, 0, 7, replacing);

        assertThat(id("replaced")).isNotEqualTo(former);
        assertThat(fetch("racing", null, ANYONE)).isEmpty();
        delete("replaced");
    }

    private static String page(String names, @Nullable String from, int limit, Caller caller) {
        var request = new DescribeTopicPartitionsRequestData().setResponsePartitionLimit(limit);
        Stream.of(names.split(" "))
                .filter(name -> !name.isEmpty())
                .forEach(name -> request.topics().add(new TopicRequest().setName(name)));
        if (from != null) {
            String[] parts = from.split(":", 2);
            request.setCursor(
                    new Cursor()
                            .setTopicName(parts[0])
                            .setPartitionIndex(Integer.parseInt(parts[1])));
        }
        var page =
                (DescribeTopicPartitionsResponseData)
                        new AdminApis(broker.topics(), LoneBroker.ARRIVAL.own(), 0, "test")
                                .response(
                                        new DescribeTopicPartitionsRequest(request),
                                        caller,
                                        LoneBroker.ARRIVAL);
        var next = page.nextCursor();
        return page.topics().stream().map(TopicRequestsTest::shown).collect(Collectors.joining(" "))
                + (next == null ? "" : " > " + next.topicName() + ":" + next.partitionIndex());
    }

    private static String shown(DescribeTopicPartitionsResponseTopic topic) {
        return topic.errorCode() == Errors.NONE.code()
                ? topic.partitions().stream()
                        .map(one -> String.valueOf(one.partitionIndex()))
                        .collect(Collectors.joining("", topic.name() + ":", ""))
                : topic.name() + ":" + Errors.forCode(topic.errorCode());
    }

    @ParameterizedTest
    @CsvSource({
        "'', , 2000, a:012 b:0 c:01",
        "'', , 2, a:01 > a:2",
        "'', a:2, 2, a:2 b:0 > c:0",
        "'', aa:1, 9, b:0 c:01",
        "c a a, , 4, a:012 c:0 > c:1",
        "c a, c:1, 1, c:1",
        "a, , -1, a:0 > a:1",
        "a b, a:2147483647, 2147483647, a: b:0",
        "b ab a!, , 1, a!:INVALID_TOPIC_EXCEPTION ab:UNKNOWN_TOPIC_OR_PARTITION b:0"
    })
    void describesPartitionsFromTheCursorUpToTheLimit(
            String names, @Nullable String from, int limit, String expected) {
        assertThat(page(names, from, limit, ANYONE)).isEqualTo(expected);
    }

    @Test
    void aPageShowsOnlyWhatTheClientMaySee() {
        assertThat(page("", null, 3, WITHOUT_B)).isEqualTo("a:012 > c:0");
        assertThat(page("a b c", null, 1, WITHOUT_B))
                .isEqualTo("a:0 b:TOPIC_AUTHORIZATION_FAILED > a:1");
    }

    @ParameterizedTest
    @CsvSource({"b:0", "a:-1"})
    void rejectsACursorOutsideTheTopicsOfItsRequest(String from) {
        assertThatThrownBy(() -> page("a c", from, 9, ANYONE))
                .isInstanceOf(InvalidRequestException.class);
    }
}
