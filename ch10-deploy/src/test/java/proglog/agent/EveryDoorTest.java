package proglog.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Bytes;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.DeleteLogRequest;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.Retention;

/// What must hold whichever way a client takes to a node: Java, gRPC, HTTP, the console or Kafka.
@Tag("seconds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class EveryDoorTest {

    private static final String GROUPS = "kafka:groups";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String HI = "{\"record\":{\"value\":\"aGk=\"}}";

    private TestAgents agents;
    private TestKafka kafka;
    private Proglog root;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, List.of("a"));
        Path policy = folder.resolve("policy.csv");
        Files.writeString(
                policy,
                Files.readString(Path.of("../broker/topics/acl/policy.csv"))
                        + "p, root, */*, produce\n");
        agents.settings("a").put(Setting.ACL_POLICY_FILE, policy.toString());
        agents.settings("a").put(Setting.MAX_LOG_COPIES, "256");
        agents.start("a");
        root = agents.connect("root");
        root.logs().create("orders");
        admin = kafka.admin("root");
    }

    @AfterAll
    void stop() {
        admin.close();
        root.close();
        agents.close();
    }

    private void commit(String group, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(group, Map.of(ORDERS, new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    private Map<TopicPartition, OffsetAndMetadata> committed(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
    }

    private String get(String path) {
        return agents.admin("a", path).body();
    }

    private HttpResponse<String> post(String path, byte[] body) throws Exception {
        URI uri =
                URI.create("http://127.0.0.1:" + agents.agent("a").adminAddress().getPort() + path);
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                    HttpRequest.newBuilder(uri)
                            .header("content-type", "application/json")
                            .POST(BodyPublishers.ofByteArray(body))
                            .build(),
                    BodyHandlers.ofString());
        }
    }

    @Test
    void theLogOfTheGroupsCannotBeHarmedByAccident() throws Exception {
        commit("billing", 0);
        NamedLog groups = root.log(GROUPS);
        List<Message> one = List.of(Message.of("x"));
        Metadata name = new Metadata();
        name.put(Metadata.Key.of("proglog-log", Metadata.ASCII_STRING_MARSHALLER), GROUPS);
        var earlierClient =
                LogsGrpc.newBlockingStub(root.channel())
                        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(name));
        var shorter =
                new AlterConfigOp(new ConfigEntry("retention.ms", "1"), AlterConfigOp.OpType.SET);

        assertThatThrownBy(() -> earlierClient.deleteLog(DeleteLogRequest.getDefaultInstance()))
                .hasMessageContainingAll("INVALID_ARGUMENT", "--discard-group-offsets");
        for (Runnable call :
                List.<Runnable>of(
                        () -> root.logs().delete(GROUPS),
                        () ->
                                root.logs()
                                        .configure(
                                                GROUPS, Retention.newBuilder().setBytes(0).build()),
                        () -> groups.append(one),
                        () -> groups.appendIfEndsAt(0, one))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(call::run)
                    .withMessageContaining("is internal");
        }
        try (var producer = groups.producer()) {
            assertThatThrownBy(() -> producer.sendAll(one).join())
                    .hasMessageContaining("is internal");
        }
        assertThat(post("/logs/kafka%3Agroups", HI.getBytes(UTF_8)).body()).contains("is internal");
        assertThat(
                        post(
                                        "/console/logs/kafka:groups/records",
                                        "{\"value\":\"x\"}".getBytes(UTF_8))
                                .body())
                .contains("is internal");
        assertThatThrownBy(admin.deleteTopics(List.of(GROUPS)).all()::get)
                .hasCauseInstanceOf(ApiException.class);
        assertThatThrownBy(
                        admin.incrementalAlterConfigs(
                                                Map.of(
                                                        new ConfigResource(
                                                                ConfigResource.Type.TOPIC, GROUPS),
                                                        List.of(shorter)))
                                        .all()
                                ::get)
                .hasCauseInstanceOf(ApiException.class);

        assertThat(groups.offsets().next()).isZero();
        assertThat(committed("billing")).containsKey(ORDERS);
    }

    @Test
    void anOperatorCanDiscardTheLogOfTheGroups() throws Exception {
        commit("lost", 0);

        root.logs().discardGroupOffsets();

        commit("new", 0);
        assertThat(committed("lost")).isEmpty();
        assertThat(committed("new")).containsKey(ORDERS);
    }

    @Test
    void aNullValueIsNotAnEmptyOne() throws Exception {
        NamedLog log = root.logs().create("nulls");
        List<Header> headers =
                List.of(new RecordHeader("a", null), new RecordHeader("b", new byte[0]));
        try (var producer = kafka.producer("root")) {
            producer.send(new ProducerRecord<>("nulls", 0, "k", null, headers)).get();
            producer.send(new ProducerRecord<>("nulls", 0, "", "")).get();
        }

        assertThat(log.read(0).message())
                .isEqualTo(
                        Message.of(Bytes.NULL)
                                .withKey("k")
                                .withHeader("a", Bytes.NULL)
                                .withHeader("b", ""));
        assertThat(log.read(1).message()).isEqualTo(Message.of("").withKey(""));
        assertThat(get("/logs/nulls/records/0"))
                .isEqualTo("{\"record\":{\"value\":null,\"offset\":0}}");
        assertThat(get("/logs/nulls/records/1"))
                .isEqualTo("{\"record\":{\"value\":\"\",\"offset\":1}}");
        assertThat(get("/console/logs/nulls/records?from=0&count=1"))
                .contains("\"isNull\":true", "[\"a (null)\",\"b: \"]");
        assertThat(get("/console/logs/nulls/records?from=1&count=1"))
                .contains("\"key\":\"\"")
                .doesNotContain("isNull");
        assertThat(agents.admin("a", "/console/logs/nulls/value?offset=0").statusCode())
                .isEqualTo(204);
        assertThat(agents.admin("a", "/console/logs/nulls/value?offset=1").statusCode())
                .isEqualTo(200);
        assertThat(get("/console/logs/nulls/download?offset=0"))
                .contains("{\"name\":\"a\",\"text\":null}", "],\"text\":null}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aBodyMayHaveAByteOrderMark(Charset charset) throws Exception {
        NamedLog log = root.log("orders");
        long end = log.offsets().next();

        post("/logs/orders", ("\uFEFF" + HI + "\r\n").getBytes(charset));
        post("/console/logs/orders/records", "\uFEFF{\"value\":\"Grüße\"}\r\n".getBytes(charset));

        assertThat(log.read(end).message()).isEqualTo(Message.of("hi"));
        assertThat(log.read(end + 1).message()).isEqualTo(Message.of("Grüße"));
    }

    @Test
    void aRefusalNamesTheLimitAndTheWayOut() {
        int free = 256 - root.logs().list().getLogsCount();

        assertThatIllegalStateException()
                .isThrownBy(() -> root.logs().create("many", Retention.getDefaultInstance(), 1000))
                .withMessageContainingAll(
                        "only %s of 1000 partitions fit".formatted(free),
                        "256 on a",
                        "raise max-log-copies");
    }
}
