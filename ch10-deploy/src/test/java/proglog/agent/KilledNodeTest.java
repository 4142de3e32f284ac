package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Deadline;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;

/// What topics and groups keep when a node gets no chance to hand anything over. The node `a` is a
/// process of its own. It has the first replica of every log, and is therefore the preferred
/// leader.
@Tag("cluster")
@Timeout(300)
@DisabledOnOs(OS.WINDOWS)
final class KilledNodeTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Optional<String> ROOT = Optional.of("root");

    @TempDir private Path folder;
    private TestAgents agents;
    private TestKafka kafka;
    private ServeProcess process;

    @BeforeEach
    void start(TestInfo test) throws IOException {
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, List.of("a", "b", "c"));
        // A node whose setting differed from the others' would not stay the preferred leader.
        List.of("a", "b", "c", "d")
                .forEach(node -> agents.settings(node).put(Setting.KAFKA_AUTO_CREATE, "1"));
        if (test.getTags().contains("slow")) { // only that test waits for a replacement
            List.of("a", "b", "c", "d")
                    .forEach(node -> agents.settings(node).put(Setting.REPLACE_AFTER, "1m"));
        }
        process = ServeProcess.start(folder, List.of(), agents.settings("a"));
    }

    @AfterEach
    void stop() throws InterruptedException {
        process.close();
        agents.close();
    }

    @Test
    @Tag("long")
    void aGroupKeepsItsMemberAndItsCommitWhenItsCoordinatorIsKilled() throws Exception {
        try (var producer = kafka.producer("root");
                var consumer =
                        kafka.consumer(
                                "root",
                                "group.id",
                                "billing",
                                "enable.auto.commit",
                                false,
                                "metadata.max.age.ms",
                                200)) {
            producer.send(new ProducerRecord<>("orders", "before")).get();
            consumer.subscribe(List.of("orders"));
            assertThat(TestKafka.take(consumer, 1)).hasSize(1);
            ConsumerGroupMetadata member = consumer.groupMetadata();
            try (Proglog client = join("b", "c")) {
                TestPartitions.awaitLedBy(client, "orders", "a");
                TestPartitions.awaitLedBy(client, "kafka:groups", "a");
                consumer.commitSync();
                // A consumer that knows no other broker bootstraps again, and may then rejoin.
                Background.until(() -> {
                    consumer.poll(Duration.ZERO);
                    return Stream.of(consumer.partitionsFor("orders").getFirst().replicas())
                                    .filter(broker -> !broker.isEmpty())
                                    .count()
                            == 3;
                });

                process.close();

                assertThat(consumer.committed(Set.of(ORDERS)).values())
                        .map(OffsetAndMetadata::offset)
                        .containsExactly(1L);
                Background.until(
                        () -> acceptsHeartbeat("b", member) || acceptsHeartbeat("c", member));
                producer.send(new ProducerRecord<>("orders", "after")).get();
                assertThat(TestKafka.take(consumer, 1))
                        .map(ConsumerRecord::value)
                        .containsExactly("after");
                consumer.commitSync();
                assertThat(consumer.groupMetadata()).as("no rebalance").isEqualTo(member);
            }
        }
    }

    private boolean acceptsHeartbeat(String node, ConsumerGroupMetadata member) {
        var heartbeat =
                new HeartbeatRequestData()
                        .setGroupId(member.groupId())
                        .setGenerationId(member.generationId())
                        .setMemberId(member.memberId());
        try (RawKafka raw = kafka.raw(node, ROOT)) {
            return ((HeartbeatResponse) raw.call(heartbeat, 4)).error() == Errors.NONE;
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }

    // The requests wait in the sockets of the paused process, which reads them before it has heard
    // of the new leader. Each request races with that news, so there are several.
    @Test
    @Tag("long")
    void aLeaderThatWasPausedListsNoEndOffsetThatIsStale() throws Exception {
        append("before");
        List<RawKafka> callers =
                List.of(kafka.raw("a", ROOT), kafka.raw("a", ROOT), kafka.raw("a", ROOT));
        try (Proglog client = join("b", "c")) {
            TestPartitions.awaitLedBy(client, "orders", "a");
            for (RawKafka caller : callers) {
                Background.until(() -> endOffset(ask(caller)).equals("1"));
            }

            process.signal("STOP");
            assertThat(client.log("orders").append(Message.of("meanwhile"))).isOne();
            callers.forEach(KilledNodeTest::ask);
            process.signal("CONT");

            assertThat(callers).map(KilledNodeTest::endOffset).doesNotContain("1");
        } finally {
            for (RawKafka caller : callers) {
                caller.close();
            }
        }
    }

    private static RawKafka ask(RawKafka caller) {
        var latest = new ListOffsetsPartition().setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP);
        var topic = new ListOffsetsTopic().setName("orders").setPartitions(List.of(latest));
        try {
            caller.send(new ListOffsetsRequestData().setReplicaId(-1).setTopics(List.of(topic)), 7);
            return caller;
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    // The offset in the next response, or the name of its error.
    private static String endOffset(RawKafka caller) {
        try {
            var response = (ListOffsetsResponseData) caller.receive().data();
            var result = response.topics().getFirst().partitions().getFirst();
            return result.errorCode() == 0
                    ? String.valueOf(result.offset())
                    : Errors.forCode(result.errorCode()).name();
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    @Test
    @Timeout(600)
    @Tag("slow") // quick: ReassignmentsTest, with a shorter timer
    void theReplicaOfAKilledNodeIsReplacedByTheTimer() throws Exception {
        append("kept");
        try (Proglog client = join("b", "c")) {
            TestPartitions.awaitLedBy(client, "orders", "a");
            agents.start("d");
            Background.until(() -> agents.isReady("d"));

            process.close();

            var hasMoved =
                    Deadline.after(Duration.ofMinutes(4))
                            .poll(
                                    Duration.ofSeconds(1),
                                    () ->
                                            !TestPartitions.nodes(client.logs().describe("orders"))
                                                    .contains("a"));
            assertThat(hasMoved).isTrue();
            assertThat(TestPartitions.nodes(TestPartitions.awaitWhole(client, "orders", 3)))
                    .containsExactlyInAnyOrder("b", "c", "d");
            assertThat(TestPartitions.values(client.log("orders"))).containsExactly("kept");
        }
    }

    private void append(String value) throws Exception {
        try (var producer = kafka.producer("root")) {
            producer.send(new ProducerRecord<>("orders", value)).get();
        }
    }

    // Returns a client of these nodes.
    private Proglog join(String... nodes) throws IOException {
        for (String node : nodes) {
            agents.start(node);
        }
        return agents.connect("root");
    }
}
