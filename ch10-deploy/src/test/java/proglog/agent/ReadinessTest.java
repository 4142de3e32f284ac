package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.Deadline;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.storage.SegmentedLog;
import proglog.storage.SegmentedLogConfig;

/// What a node says before its catalogue is current and its replicas have caught up.
@Tag("cluster")
@Timeout(300)
final class ReadinessTest {

    @TempDir private Path folder;

    @Test
    @Tag("long")
    void aNodeThatStartsAloneSaysNothingAboutTopics() throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a"));
            agents.settings("a").put(Setting.BOOTSTRAP, "false");
            agents.settings("a")
                    .put(
                            Setting.START_JOIN_ADDRS,
                            "127.0.0.1:" + agents.settings("b").get(Setting.GOSSIP_PORT));
            agents.launch("a");

            assertThat(agents.admin("a", "/health/ready").body())
                    .contains("this node has not loaded the catalogue yet");
            assertThat(agents.admin("a", "/console/logs").body()).contains("\"isKnown\":false");
            try (RawKafka raw = kafka.raw("a", Optional.of("root"))) {
                assertThatIOException()
                        .isThrownBy(() -> raw.call(new MetadataRequestData().setTopics(null), 12));
            }
        }
    }

    @Test
    void aNodeIsNotReadyOnTheFilesOfALaterVersion() throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            agents.start("a");
            Path files;
            try (Proglog client = agents.connect("root")) {
                client.logs().create("orders").append(Message.of("kept"));
                files = agents.replicaLog("a", client.logs().describe("orders").getId());
            }
            agents.stop("a");
            try (SegmentedLog entries = SegmentedLog.open(files, SegmentedLogConfig.defaults())) {
                byte[] entry = entries.read(entries.offsets().next() - 1).value().toByteArray();
                entry[38] = 99; // the first byte after the entry's header is the command's kind
                entries.append(Bytes.wrap(entry));
            }

            agents.start("a");

            Background.until(() ->
                    agents.admin("a", "/health/ready")
                            .body()
                            .contains("orders: a later version has written it; upgrade this node"));
            assertThat(agents.isReady("a")).isFalse();
            Background.until(
                    () -> agents.admin("a", "/console/notes").body().contains("not_ready"));
        }
    }

    @Tag("slow")
    @Test
    void aTopicStaysUsableWithoutTheCatalogueUntilItsNodeIsAlone() throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a", "b", "c", "d", "e"));
            agents.startThree();
            try (Proglog client = agents.connect("root");
                    Admin admin = kafka.admin("root")) {
                client.logs().create("orders");
                admin.alterConsumerGroupOffsets(
                                "billing",
                                Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)))
                        .all()
                        .get();
                TestPartitions.awaitWhole(client, "kafka:groups", 3);
            }
            agents.start("d");
            agents.start("e");
            Background.until(() -> agents.isReady("d") && agents.isReady("e"));
            List.of("c", "d", "e").forEach(agents::stop);

            try (var producer = kafka.producer("root");
                    var consumer = kafka.consumer("root", "group.id", "billing")) {
                producer.send(new ProducerRecord<>("orders", "kept")).get();
                consumer.subscribe(List.of("orders"));
                assertThat(TestKafka.take(consumer, 1)).hasSize(1);
            }
            agents.stop("b");

            var asked =
                    new MetadataRequestData()
                            .setTopics(List.of(new MetadataRequestTopic().setName("orders")));
            try (RawKafka raw = kafka.raw("a", Optional.of("root"))) {
                Deadline deadline = Deadline.after(Duration.ofMinutes(1));
                assertThatExceptionOfType(EOFException.class)
                        .isThrownBy(() -> {
                            while (!deadline.hasPassed()) { // until b has missed a report
                                assertThat(((MetadataResponse) raw.call(asked, 12)).errors())
                                        .isEmpty();
                            }
                        });
            }
        }
    }

    @Tag("slow")
    @Test
    void aFounderThatHasLostAPartOfItsFilesRejoinsAndAStrandedLogIsNamed() throws IOException {
        try (TestAgents agents = TestAgents.in(folder)) {
            agents.startThree();
            try (Proglog client = agents.connect("root")) {
                for (String name : List.of("log", "vote", "stranded")) {
                    client.logs().create(name).append(Message.of("kept"));
                    TestPartitions.awaitWhole(client, name, 3);
                }
                LogInfo stranded = client.logs().describe("stranded");
                Path lostLog = TestPartitions.directory(agents, "c", client.logs().describe("log"));
                Path lostVote =
                        TestPartitions.directory(agents, "c", client.logs().describe("vote"));
                List<String> ticket = TestPartitions.tickets(lostLog);
                List.of("b", "c").forEach(agents::stop);
                Files.move(lostLog.resolve("log"), folder.resolve("lost-log"));
                Files.delete(lostVote.resolve("vote"));
                for (String node : List.of("b", "c")) {
                    Files.move(
                            TestPartitions.directory(agents, node, stranded), folder.resolve(node));
                    agents.launch(node);
                }

                for (String node : List.of("a", "b", "c")) {
                    Background.until(() -> {
                        var answer = agents.admin(node, "/health/ready");
                        return answer.statusCode() == 200 && answer.body().contains("): stranded");
                    });
                }

                assertThat(TestPartitions.tickets(lostLog)).hasSize(1).isNotEqualTo(ticket);
                assertThat(Path.of(lostVote + ".damaged")).exists();
                for (String name : List.of("log", "vote")) {
                    CopyInfo own = TestPartitions.copy(client.logs().describe(name), "c");
                    assertThat(own.getRole()).isEqualTo(CopyInfo.Role.ROLE_VOTER);
                    assertThat(own.getNext()).isEqualTo(1);
                }
            }
        }
    }
}
