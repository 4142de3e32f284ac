package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import proglog.Background;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.agent.v1.AgentGrpc;
import proglog.agent.v1.BackupRequest;
import proglog.console.Browser;
import proglog.grpc.LogReplacedException;
import proglog.grpc.NotPermittedException;
import proglog.loadbalance.Message;
import proglog.loadbalance.MessageConsumer;
import proglog.loadbalance.MessageProducer;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.loadbalance.UnexpectedEndException;
import proglog.logs.v1.AppendIfRequest;
import proglog.logs.v1.AppendIfResponse;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.Retention;
import proglog.security.cli.CertsCommand;

/// Partitions in one cluster of three nodes.
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class NamedLogsTest {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final int MAX_COPIES = 3;
    private static final String HELLO = "{\"record\":{\"value\":\"aGk=\"}}";

    private TestAgents agents;
    private Proglog root;

    // `nobody` has all that a policy of an earlier version can give.
    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        agents = TestAgents.in(folder);
        CertsCommand.commandLine()
                .execute("client", "shop", "--dir", agents.certificates().toString());
        Path policy = folder.resolve("policy.csv");
        Files.writeString(
                policy,
                Files.readString(Path.of("../broker/topics/acl/policy.csv"))
                        + """
                        p, nobody, *, produce
                        p, nobody, *, consume
                        p, nobody, *, inspect
                        p, shop, logs/shop-*, produce
                        p, shop, logs/shop-*, consume
                        """);
        for (String node : NODES) {
            agents.settings(node).put(Setting.ACL_POLICY_FILE, policy.toString());
            agents.settings(node).put(Setting.MAX_LOG_COPIES, String.valueOf(MAX_COPIES));
            agents.settings(node).put(Setting.SEGMENT_BYTES, "64KiB");
        }
        agents.startThree();
        root = agents.connect("root");
    }

    @AfterEach
    void deleteLogs() {
        root.logs().list().getLogsList().forEach(log -> root.logs().delete(log.getName()));
    }

    @AfterAll
    void stop() {
        root.close();
        agents.close();
    }

    @Test
    void eachLogHasItsOwnRecordsWithKeysAndHeaders() {
        Message order =
                Message.of("2 pencils")
                        .withKey("4711")
                        .withHeader("by", "shop")
                        .withHeader("by", "");
        long inDefault = root.log().offsets().next();
        NamedLog orders = root.logs().create("orders");
        NamedLog payments = root.logs().create("payments");

        assertThat(orders.append(order)).isZero();
        try (MessageProducer producer = payments.producer()) {
            assertThat(
                            producer.sendAll(List.of(Message.of(""), Message.of("x").withKey("")))
                                    .join())
                    .isEqualTo(new OffsetRange(0, 2));
        }

        assertThat(root.log("orders").read(0).message()).isEqualTo(order);
        assertThat(payments.read(0).message().key()).isEmpty();
        assertThat(payments.read(1).message().key()).contains(Bytes.EMPTY);
        assertThat(orders.offsets()).isEqualTo(new OffsetRange(0, 1));
        assertThat(root.log().offsets().next()).isEqualTo(inDefault);
    }

    @Test
    void aNameThatIsUsedAgainInheritsNothing() throws Exception {
        NamedLog first = root.logs().create("again");
        first.append(Message.of("old"));
        try (MessageConsumer billing = first.consumer("billing")) {
            billing.next();
            billing.save();
        }
        Path files = TestPartitions.directory(agents, "a", root.logs().describe("again"));

        try (Proglog other = agents.connect("root")) {
            other.logs().delete("again");
            NamedLog second = other.logs().create("again");

            assertThatThrownBy(() -> first.append(Message.of("late")))
                    .isInstanceOf(LogReplacedException.class);
            assertThat(second.offsets()).isEqualTo(new OffsetRange(0, 0));
            try (MessageConsumer billing = second.consumer("billing")) {
                assertThat(billing.position()).isZero();
            }
        }
        Background.until(() -> Files.notExists(files));
    }

    @Test
    void theHandleOfALogThatItsOwnClientHasDeletedSaysSo() {
        NamedLog first = root.logs().create("own");
        try (MessageProducer producer = first.producer()) {
            producer.send(Message.of("early")).join();

            root.logs().delete("own");
            NamedLog second = root.logs().create("own");

            assertThatThrownBy(() -> first.append(Message.of("late")))
                    .isInstanceOf(LogReplacedException.class);
            assertThatThrownBy(first::offsets).isInstanceOf(LogReplacedException.class);
            assertThatThrownBy(() -> producer.send(Message.of("late")).join())
                    .rootCause()
                    .hasMessageContaining("was deleted");
            assertThat(second.append(Message.of("new"))).isZero();
        }
    }

    @Test
    void aClientReadsAsValuesWhatItHasAppendedAsMessages() {
        NamedLog log = root.logs().create("mine");
        for (long end = 0; end < 40; end += 2) {
            log.append(Message.of("plain"));
            assertThat(log.values().log().read(end).value()).isEqualTo(Bytes.utf8("plain"));
            log.appendIfEndsAt(end + 1, List.of(Message.of("conditional")));
            assertThat(log.values().log().offsets().next()).isEqualTo(end + 2);
        }
    }

    @Test
    void aClientReadsWhatAnotherClientHasJustAppended() throws IOException {
        NamedLog written = root.logs().create("theirs");
        try (Proglog other = agents.connect("root")) {
            NamedLog read = other.log("theirs");
            for (long end = 0; end < 40; end += 2) {
                written.append(Message.of("read"));
                assertThat(read.read(end).message()).isEqualTo(Message.of("read"));
                written.append(Message.of("counted"));
                assertThat(read.offsets().next()).isEqualTo(end + 2);
            }
        }
    }

    @Test
    void refusesLogsThatItCannotHave() {
        IntStream.range(0, MAX_COPIES).forEach(i -> root.logs().create("log-" + i));

        assertThatIllegalStateException()
                .isThrownBy(() -> root.logs().create("more"))
                .withMessageContaining("max-log-copies");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> root.logs().create("log-0"))
                .withMessageContaining("already");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> root.logs().create("../x"))
                .withMessageContaining("not a valid topic name");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> root.log("more"))
                .withMessageContaining("no topic 'more'");
        Background.until(() ->
                root.logs().list().getLogsList().stream()
                        .map(LogInfo::getLeader)
                        .sorted()
                        .toList()
                        .equals(NODES));
    }

    @Test
    void createsAllPartitionsOrNone() {
        Retention usual = Retention.getDefaultInstance();
        assertThatIllegalStateException()
                .isThrownBy(() -> root.logs().create("orders", usual, MAX_COPIES + 1))
                .withMessageContaining("max-log-copies");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> root.logs().create("orders:1", usual, Integer.MAX_VALUE))
                .withMessageContaining("at most");
        assertThat(root.logs().list().getLogsList()).isEmpty();

        root.logs().create("orders", usual, 2);

        assertThat(root.logs().list().getLogsList())
                .map(LogInfo::getName)
                .containsExactly("orders", "orders:1");
        root.logs().delete("orders");
    }

    @Test
    void aConsumerContinuesAndItsLagIsAMetric() throws InterruptedException {
        NamedLog log = root.logs().create("read");
        log.append(Stream.of("0", "1", "2").map(Message::of).toList());
        try (MessageConsumer billing = log.consumer("billing")) {
            billing.next();
            billing.save();
        }

        try (MessageConsumer billing = log.consumer("billing")) {
            assertThat(billing.next().message()).isEqualTo(Message.of("1"));
        }
        String lag =
                "proglog_consumer_lag{proglog_consumer=\"billing\",proglog_log=\"read\",proglog_owner=\"root\"}"
                    + " 2.0";
        Background.until(() ->
                NODES.stream()
                        .anyMatch(node -> agents.admin(node, "/metrics").body().contains(lag)));

        root.logs().deletePosition(Optional.of("read"), "billing");
        try (MessageConsumer billing = log.consumer("billing")) {
            assertThat(billing.position()).isZero();
        }
    }

    @Test
    void aNewRetentionDeletesOldRecords() {
        NamedLog log = root.logs().create("clicks");
        for (int i = 0; i < 12; i++) {
            log.append(Message.of("x".repeat(40_000)));
        }

        root.logs().configure("clicks", Retention.newBuilder().setBytes(128 * 1024).build());

        Background.until(() -> log.offsets().first() > 0);
        assertThat(log.append(Message.of("more"))).isEqualTo(12);
    }

    @Test
    void refusesAnAppendWithTheRealEnd() {
        NamedLog log = root.logs().create("once");
        List<Message> two = List.of(Message.of("a").withKey("k"), Message.of("b"));

        assertThat(log.appendIfEndsAt(0, two)).isEqualTo(new OffsetRange(0, 2));

        for (long wrong : new long[] {0, 1, 3}) {
            assertThatThrownBy(() -> log.appendIfEndsAt(wrong, two))
                    .isInstanceOfSatisfying(
                            UnexpectedEndException.class,
                            refused -> assertThat(refused.end()).isEqualTo(2));
        }
        assertThat(log.read(0).message()).isEqualTo(two.getFirst());
        assertThat(log.offsets().next()).isEqualTo(2);
    }

    @Test
    void aConditionalAppendGetsItsOffsetOrNoneAmongOtherAppends() throws InterruptedException {
        NamedLog log = root.logs().create("race");
        List<Background<Integer>> writers = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            writers.add(Background.start(() -> appendOwnOffsets(log, 15)));
        }
        for (int i = 0; i < 30; i++) {
            log.append(Message.of("any"));
        }

        for (Background<Integer> writer : writers) {
            assertThat(writer.result()).isEqualTo(15);
        }
        assertThat(log.offsets().next()).isEqualTo(90);
        assertThat(
                        IntStream.range(0, 90)
                                .filter(at ->
                                        log.read(at).message().equals(Message.of("at " + at))))
                .hasSize(60);
    }

    private static int appendOwnOffsets(NamedLog log, int count) {
        int appended = 0;
        for (long end = 0; appended < count; ) {
            try {
                end = log.appendIfEndsAt(end, List.of(Message.of("at " + end))).next();
                appended++;
            } catch (UnexpectedEndException refused) {
                end = refused.end();
            }
        }
        return appended;
    }

    @Test
    void everyNodeKnowsARepeatedConditionalAppend() throws IOException {
        NamedLog log = root.logs().create("repeated");
        var request =
                AppendIfRequest.newBuilder()
                        .setRequestId(7)
                        .addValues(ByteString.copyFromUtf8("pay"));
        Metadata name = new Metadata();
        name.put(Metadata.Key.of("proglog-log", Metadata.ASCII_STRING_MARSHALLER), "repeated");
        assertThat(log.offsets().next()).isZero();

        for (String node : NODES) {
            ManagedChannel channel = channel(node, "root");
            try {
                assertThat(
                                LogsGrpc.newBlockingStub(channel)
                                        .withInterceptors(
                                                MetadataUtils.newAttachHeadersInterceptor(name))
                                        .appendIf(request.build()))
                        .isEqualTo(
                                AppendIfResponse.newBuilder()
                                        .setIsAppended(true)
                                        .setEnd(1)
                                        .build());
            } finally {
                channel.shutdownNow();
            }
        }

        assertThat(log.offsets().next()).isEqualTo(1);
        assertThat(log.read(0).message()).isEqualTo(Message.of("pay"));
    }

    private ManagedChannel channel(String node, String client) throws IOException {
        return Grpc.newChannelBuilder(
                        "127.0.0.1:" + agents.agent(node).rpcAddress().getPort(),
                        agents.credentials(client))
                .build();
    }

    @Test
    void anOldPolicyGrantsNothingNew() throws Exception {
        root.logs().create("secret").append(Message.of("x"));

        try (Proglog old = agents.connect("nobody")) {
            old.log().append(Bytes.utf8("as ever"));
            assertThatThrownBy(() -> old.log("secret")).isInstanceOf(NotPermittedException.class);
            assertThatThrownBy(() -> old.logs().create("own"))
                    .isInstanceOf(NotPermittedException.class);
            assertThat(old.logs().list().getLogsList()).isEmpty();
            assertThatThrownBy(() -> Backup.write(old.channel(), OutputStream.nullOutputStream()))
                    .hasMessageContaining("not permitted to consume every topic");
        }
        assertThat(https("nobody", "/logs/secret/records/0").statusCode()).isEqualTo(403);
        assertThat(https("nobody", "/console/logs/secret/value?offset=0").statusCode())
                .isEqualTo(403);
        assertThat(https("nobody", "/console/logs").body()).contains("\"logs\":[]");
    }

    @Test
    void aClientMayHaveRightsOnSomeLogsAlone() throws Exception {
        root.logs().create("shop-orders");
        root.logs().create("secret");

        try (Proglog shop = agents.connect("shop")) {
            assertThat(shop.log("shop-orders").append(Message.of("x"))).isZero();

            assertThat(shop.logs().list().getLogsList())
                    .extracting(LogInfo::getName)
                    .containsExactly("shop-orders");
            assertThatThrownBy(() -> shop.log("secret")).isInstanceOf(NotPermittedException.class);
            assertThatThrownBy(() -> shop.logs().delete("shop-orders"))
                    .isInstanceOf(NotPermittedException.class);
            assertThatThrownBy(() -> shop.log().append(Bytes.EMPTY))
                    .isInstanceOf(NotPermittedException.class);
        }
        assertThat(https("shop", "/logs/shop-orders?offset=0").statusCode()).isEqualTo(200);
        assertThat(https("shop", "/records/0").statusCode()).isEqualTo(403);
    }

    private HttpResponse<String> https(String client, String path) throws Exception {
        try (HttpClient tls = PemClient.in(agents.certificates(), Optional.of(client))) {
            return tls.send(request("https", "a", path).build(), BodyHandlers.ofString());
        }
    }

    private HttpRequest.Builder request(String scheme, String node, String path) {
        return HttpRequest.newBuilder(
                URI.create(
                        "%s://127.0.0.1:%s%s"
                                .formatted(
                                        scheme,
                                        agents.agent(node).adminAddress().getPort(),
                                        path)));
    }

    private HttpResponse<String> post(HttpRequest.Builder request, String body) throws Exception {
        try (HttpClient plain = HttpClient.newHttpClient()) {
            return plain.send(
                    request.POST(BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
        }
    }

    @Test
    void everyNodeHasTheRoutesOfChapter1() throws Exception {
        assertThat(root.logs().create("curl").offsets().next()).isZero();

        for (String node : NODES) {
            for (String log : List.of("", "/logs/curl")) {
                String offset =
                        post(request("http", node, log + "/"), HELLO).body().replaceAll("\\D", "");

                assertThat(agents.admin(node, log + "/records/" + offset).body())
                        .isEqualTo(agents.admin(node, log + "/?offset=" + offset).body())
                        .isEqualTo(
                                "{\"record\":{\"value\":\"aGk=\",\"offset\":%s}}"
                                        .formatted(offset));
                assertThat(agents.admin(node, log + "/records/99999").statusCode()).isEqualTo(404);
            }
        }
        assertThat(root.log("curl").read(2).message()).isEqualTo(Message.of("hi"));
        assertThat(agents.admin("a", "/logs/none/records/0").statusCode()).isEqualTo(404);
        assertThat(agents.admin("a", "/").headers().firstValue("location")).contains("/console");
    }

    @Test
    void aWebPageCannotAppendWithTheBrowsersCertificate() throws Exception {
        try (HttpClient browser = PemClient.in(agents.certificates(), Optional.of("root"))) {
            var form =
                    request("https", "a", "/")
                            .header("origin", "https://example.com")
                            .POST(BodyPublishers.ofString(HELLO));

            assertThat(browser.send(form.build(), BodyHandlers.ofString()).statusCode())
                    .isEqualTo(403);
        }
    }

    @Test
    void theConsoleShowsTheRecordsOfAnyLog() throws Exception {
        root.logs()
                .create("shown")
                .append(Message.of("pen").withKey("4711").withHeader("by", "shop"));
        var append =
                request("http", "b", "/console/logs/shown/records")
                        .header("content-type", "application/json");

        assertThat(post(append, "{\"value\":\"ink\"}").body()).contains("\"first\":1");

        assertThat(agents.admin("b", "/console/logs").body()).contains("\"name\":\"shown\"");
        assertThat(
                        agents.admin(
                                        "b",
                                        "/console/logs/shown/records?from=0&count=9&fresh=true&contains=4711")
                                .body())
                .contains("\"value\":\"pen\"", "\"key\":\"4711\"", "\"headers\":[\"by: shop\"]")
                .doesNotContain("ink");
        assertThat(agents.admin("b", "/console/logs/shown/value?offset=1").body()).isEqualTo("ink");
        assertThat(agents.admin("b", "/console/logs/shown/download?offset=0").body())
                .contains("\"key\":\"4711\"");
    }

    @Test
    @Tag("external")
    @Tag("slow")
    void aBrowserChoosesALogAndSeesItsKeys() {
        root.logs()
                .create("orders")
                .append(Message.of("2 pencils").withKey("4711").withHeader("source", "shop"));
        root.logs().create("payments");
        try (Browser browser = Browser.start()) {
            browser.become(1280, 1100, false);
            browser.open(request("http", "c", "/console").build().uri() + "#/nodes?log=payments");
            browser.await("the logs", () -> browser.texts("#logs button").contains("orders"));

            browser.run("document.querySelector('[data-log=orders]').click()");
            browser.find("#value").sendKeys("ink", Keys.ENTER);

            browser.await(
                    "its records",
                    () -> browser.texts("#tail code").equals(List.of("ink", "47112 pencils")));
            browser.find("#tail li:last-child .offset").click();
            browser.await("the value", () -> browser.texts("#record-value").contains("2 pencils"));
            assertThat(browser.texts("#record-headers li"))
                    .containsExactly("key: 4711", "source: shop");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    @Tag("external")
    @Tag("slow")
    void theFirstPageShowsThePartitionsThatLackAReplica() throws IOException {
        try (Browser browser = Browser.start()) {
            browser.become(1280, 800, false);
            browser.open(request("http", "c", "/console").build().uri().toString());
            browser.awaitText("#busiest-note", "proglog topic create orders");
            root.logs().create("orders", Retention.getDefaultInstance(), 2);
            browser.awaitText("#busiest", "orders\nin sync 2");

            agents.stop("a");
            try {
                browser.awaitText("#health", "a is down");
                browser.awaitText("#findings", "2 partitions lack a replica");
                browser.awaitText("#lacking", "orders\n1 2 of 3\na: the node is down");
                browser.awaitText("#warnings", "a is down, so one more failure");
                browser.awaitText("#shares", "a down\n2 0");
            } finally {
                agents.start("a");
            }

            browser.awaitHealthy();
            assertThat(browser.text("#lacking-note")).isEqualTo("No partition lacks a replica.");
            root.logs().delete("orders"); // with both partitions
        }
    }

    @Test
    void anEarlierClientGetsNoBackupThatLacksLogs() throws IOException {
        root.logs().create("kept");
        ManagedChannel channel = channel("a", "root");
        try {
            assertThatThrownBy(() ->
                            AgentGrpc.newBlockingStub(channel)
                                    .backup(BackupRequest.getDefaultInstance())
                                    .next())
                    .hasMessageContaining("has topics");
        } finally {
            channel.shutdownNow();
        }
    }
}
