package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;
import proglog.Background;
import proglog.Bytes;
import proglog.console.Browser;
import proglog.loadbalance.ConsumerOffsets;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.Retention;

/// The console's topics and groups on one node, over HTTP and in a browser.
@Tag("seconds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TopicConsoleTest {

    private static final String MARKUP = "<img src=x>";
    private static final String GROUP = MARKUP + "/ü?&#%";
    private static final String ROWS = "#topic-records tbody";

    private TestAgents agents;
    private TestKafka kafka;
    private Proglog root;
    private Optional<Browser> started = Optional.empty();

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, List.of("a"));
        String rules =
                """
                p, nobody, *, consume
                p, nobody, *, produce
                p, nobody, logs/orders, consume
                p, nobody, groups/billing, consume
                """;
        Path policy =
                Files.writeString(
                        folder.resolve("policy.csv"),
                        Files.readString(Path.of("../broker/topics/acl/policy.csv")) + rules);
        agents.settings("a").put(Setting.ACL_POLICY_FILE, policy.toString());
        agents.start("a");
        root = agents.connect("root");
        root.logs().create("orders", Retention.newBuilder().setAgeMillis(7_200_000).build(), 2);
        root.logs().create("secret", Retention.getDefaultInstance(), 3);
        for (int i = 0; i < 30; i++) {
            root.log(i % 2 == 0 ? "orders" : "orders:1")
                    .append(Message.of("v" + i).withKey("k" + i));
        }
        try (Admin admin = kafka.admin("root")) {
            var offsets =
                    Map.of(
                            new TopicPartition("orders", 0), new OffsetAndMetadata(10),
                            new TopicPartition("orders", 1), new OffsetAndMetadata(13),
                            new TopicPartition("secret", 0), new OffsetAndMetadata(0));
            admin.alterConsumerGroupOffsets("billing", offsets).all().get();
            admin.alterConsumerGroupOffsets("secret-readers", offsets).all().get();
        }
    }

    @AfterAll
    void stop() {
        started.ifPresent(Browser::close);
        root.close();
        agents.close();
    }

    private String address(String scheme, String path) {
        return "%s://127.0.0.1:%s/console%s"
                .formatted(scheme, agents.agent("a").adminAddress().getPort(), path);
    }

    private HttpRequest.Builder get(String path) {
        return HttpRequest.newBuilder(URI.create(address("https", path)));
    }

    private HttpRequest.Builder produce(String topic, String json) {
        return get("/topics/" + topic + "/records")
                .header("content-type", "application/json")
                .POST(BodyPublishers.ofString(json));
    }

    // The status, a space and the body.
    private String send(String user, HttpRequest.Builder request) throws Exception {
        try (HttpClient client = PemClient.in(agents.certificates(), Optional.of(user))) {
            HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        }
    }

    private Browser open(String view) {
        Browser browser = started.orElseGet(Browser::start);
        started = Optional.of(browser);
        browser.become(1280, 800, false);
        browser.open(address("http", "#/" + view));
        return browser;
    }

    @Test
    void onlyAViewerThatMayInspectTheNodeSeesRejectedRequests() throws Exception {
        try (RawKafka raw = kafka.raw("a", Optional.of("nobody"))) {
            raw.produce("secret", RawKafka.batch(1, 0, 1));
            assertThat(raw.produced()).isEqualTo("TOPIC_AUTHORIZATION_FAILED");
        }

        assertThat(send("root", get("/clients"))).contains("\"topic\":\"secret\"");
        assertThat(send("nobody", get("/clients")))
                .isEqualTo("200 {\"faults\":[],\"rejections\":[]}");
    }

    @Test
    @Tag("external")
    @Tag("slow")
    void aNodesCardCountsTheRecordsOfItsReplicas() {
        long records =
                root.log().offsets().next()
                        + root.logs().list().getLogsList().stream()
                                .mapToLong(log -> log.getNext() - log.getFirst())
                                .sum();
        Browser browser = open("nodes");

        assertThat(records).isGreaterThanOrEqualTo(30);
        browser.await(
                records + " records",
                () ->
                        String.join("", browser.texts("#nodes .n"))
                                .replace(",", "")
                                .equals(String.valueOf(records)));
    }

    @Test
    void showsOnlyWhatTheAclPermits() throws Exception {
        for (String path : List.of("/topics", "/topics/orders", "/groups", "/group?name=billing")) {
            assertThat(send("nobody", get(path))).contains("orders").doesNotContain("secret");
        }
        for (String route : List.of("", "/records", "/record?partition=0&offset=0", "/positions")) {
            assertThat(send("nobody", get("/topics/secret" + route))).startsWith("403");
        }
        assertThat(send("nobody", get("/group?name=secret-readers"))).startsWith("403");
        assertThat(send("nobody", get("/topics"))).contains("\"a\":{\"replicas\":2,\"leaders\":2}");
        assertThat(send("nobody", get("/groups"))).contains("\"lag\":7");
        assertThat(send("nobody", produce("orders", "{\"value\":\"\"}"))).startsWith("403");
    }

    @Test
    void rejectsThePagesOfOtherSites() throws Exception {
        HttpRequest.Builder form = produce("orders", "{\"value\":\"\"}");

        assertThat(send("root", form.copy().setHeader("content-type", "text/plain")))
                .startsWith("415");
        for (var request :
                List.of(form, get("/topics"), get("/groups"), get("/group?name=billing"))) {
            assertThat(send("root", request.header("origin", "https://other.example")))
                    .startsWith("403");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "nothing, 404, no such topic",
        "kafka:groups/records, 404, no such topic",
        "orders/records?partition=2, 400, from 0 to 1",
        "orders/records?count=101, 400, from 1 to 100",
        "orders/records?before=5, 400, choose a partition",
        "orders/records?cursor=x, 400, cursor is invalid",
        "orders/record?partition=0&offset=99, 404, end offset is 15"
    })
    void explainsAnInvalidRequest(String path, String status, String reason) throws Exception {
        assertThat(send("root", get("/topics/" + path))).startsWith(status).contains(reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{'value':1}",
                "{'value':{'hex':'f'}}",
                "{'value':'','kye':''}",
                "{'value':'','partition':0.5}",
                "{'value':'','headers':[1]}"
            })
    void rejectsAnInvalidRecord(String json) throws Exception {
        assertThat(send("root", produce("orders", json.replace('\'', '"'))))
                .startsWith("400")
                .contains("must be");
    }

    @Test
    void producesAKeyToThePartitionThatKafkaChooses() throws Exception {
        try (var producer = kafka.producer("root")) {
            for (String key : List.of("a", "b", "4711", "grüße")) {
                RecordMetadata sent = producer.send(new ProducerRecord<>("secret", key, "")).get();

                assertThat(
                                send(
                                        "root",
                                        produce(
                                                "secret",
                                                "{\"key\":\"%s\",\"value\":null}".formatted(key))))
                        .contains(
                                "{\"partition\":%s,\"offset\":%s}"
                                        .formatted(sent.partition(), sent.offset() + 1));
            }
        }
    }

    @Test
    void everyRouteReadsAcrossTheGapsOfACompactedTopic() throws Exception {
        var settings = Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "1");
        NamedLog log = root.logs().create("table", Retention.getDefaultInstance(), 2, settings);
        List<Message> updates = Collections.nCopies(50_000, Message.of("new").withKey("busy"));
        log.append(updates);
        log.append(Message.of("old").withKey("quiet"));
        root.log("table:1").append(Message.of("between").withKey("other"));
        log.append(updates);
        Background.until(() -> agents.admin("a", "/logs/table/records/99999").statusCode() == 404);

        assertThat(offsets("topics/table/records")).containsExactly(100_000, 0, 50_000);
        String page = agents.admin("a", "/console/topics/table/records?count=2").body();
        String cursor = page.replaceAll("(?s).*\"cursor\":\"([-\\d]+).*", "$1");
        assertThat(offsets("topics/table/records?cursor=" + cursor)).containsExactly(50_000);
        assertThat(offsets("logs/table/latest")).containsExactly(100_000, 50_000);
        assertThat(offsets("logs/table/records?from=first&count=9&fresh=true"))
                .containsExactly(50_000, 100_000);
        assertThat(offsets("logs/table/records?from=7&before=60000&count=9"))
                .containsExactly(50_000);
        assertThat(offsets("logs/table/records?from=1h&count=9&contains=new"))
                .containsExactly(100_000);
        assertThat(offsets("logs/table/download?offset=50000")).containsExactly(50_000);
        assertThat(send("root", get("/topics/table/record?partition=0&offset=7")))
                .contains("compacted away", "50000");
        HttpRequest.Builder keyless = produce("table", "{\"value\":\"\"}");
        assertThat(send("root", keyless)).startsWith("400").contains("key");
        assertThat(send("root", keyless.uri(URI.create(address("https", "/logs/table/records")))))
                .startsWith("400");
    }

    private List<Integer> offsets(String path) {
        return Pattern.compile("\"offset\":(\\d+)")
                .matcher(agents.admin("a", "/console/" + path).body())
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .toList();
    }

    @Test
    void sumsTheLagOfSavedPositions() throws Exception {
        new ConsumerOffsets(root.log("orders").values().channel()).reset("audit", 5);
        new ConsumerOffsets(root.log("orders:1").values().channel()).reset("audit", 14);

        assertThat(send("root", get("/topics/orders/positions")))
                .contains("[{\"name\":\"audit\",\"partitions\":2,\"lag\":11,\"owner\":\"root\"}]");
    }

    @Test
    @Tag("external")
    @Tag("slow")
    void theFirstPageRanksTopicsByRateAndGroupsByLag() throws Exception {
        NamedLog visits = root.logs().create("visits");
        visits.append(Collections.nCopies(9, Message.of("")));
        try (Admin admin = kafka.admin("root")) {
            TopicPartition partition = new TopicPartition("visits", 0);
            admin.alterConsumerGroupOffsets("slow", Map.of(partition, new OffsetAndMetadata(0)))
                    .all()
                    .get();
            admin.alterConsumerGroupOffsets(
                            "ahead", Map.of(partition, new OffsetAndMetadata(1L << 40)))
                    .all()
                    .get();
        }
        Browser browser = open("");

        browser.awaitHealthy();
        browser.await(
                "the topic that grows, and the group that does not read it",
                () -> {
                    visits.append(Message.of(""));
                    return browser.text("#busiest tbody").startsWith("visits")
                            && browser.text("#lagging tbody").startsWith("slow");
                });
        assertThat(browser.texts("#busiest a")).endsWith("the default log");
        assertThat(browser.texts("#lagging a")).contains("billing").doesNotContain("ahead");
        assertThat(browser.text("#lacking-note")).isEqualTo("No partition lacks a replica.");
        browser.become(390, 844, true);
        assertThat(browser.run("return document.documentElement.scrollWidth")).isEqualTo(390L);
        browser.find("#lagging a").sendKeys(Keys.ENTER);
        browser.awaitText("#view h2", "slow");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Tag("external")
    @Tag("slow")
    void everyViewSurvivesAReloadAndTheBackButton() {
        Browser browser = open("topics");
        browser.awaitText("#topics", "secret");
        browser.find("[name=filter]").sendKeys("ORD");
        browser.reload();
        browser.await("one topic", () -> browser.texts("#topics a").equals(List.of("orders")));
        browser.find("#topics a").click();
        awaitValues(browser, 29, 0);
        browser.find("#search [name=count] option").click();
        awaitValues(browser, 29, 10);
        browser.find(".older").click();
        awaitValues(browser, 9, 0);
        browser.reload();
        awaitValues(browser, 9, 0);
        browser.find("#search [name=key]").sendKeys("k17", Keys.ENTER);
        awaitValues(browser, 17, 17);
        browser.find(ROWS + " code").click();
        browser.awaitText("#view pre", "v17");
        browser.reload();
        browser.awaitText("#view h2", "Partition 1, offset 8");
        browser.run("history.go(-2)");
        awaitValues(browser, 9, 0);
        open("topics/orders/partitions").awaitText("#partitions tr:nth-child(2)", "0 15 15");
        open("topics/orders/settings").awaitText("#topic-settings tbody tr", "2 h");
        open("topics/orders/consumers").awaitText("#groups", "Empty 0 2 7");
        open("%").awaitText("#view", "no view at this address");
        assertThat(browser.complaints()).isEmpty();
    }

    private static void awaitValues(Browser browser, int newest, int oldest) {
        List<String> values =
                IntStream.rangeClosed(oldest, newest).mapToObj(i -> "v" + i).toList().reversed();
        String script =
                "return [...document.querySelectorAll('%s td:nth-child(5)')].map(one => one.textContent)"
                        .formatted(ROWS);
        browser.await(values.toString(), () -> browser.run(script).equals(values));
    }

    @Test
    @Tag("external")
    @Tag("slow")
    void producesATombstoneAndShowsMarkupAsText() {
        NamedLog log = root.logs().create("notes");
        Browser browser = open("topics/notes/produce");
        browser.awaitText("#topic-produce", "Key");
        browser.find("#view [name=key]").sendKeys(MARKUP);
        browser.find("[name=value-format] [value=null]").click();
        browser.find("#add-header").click();
        browser.find("[name=header-name]").sendKeys(MARKUP);
        browser.find("[name=header-value-format] [value=hex]").click();
        browser.find("[name=header-value]").sendKeys("00 ff", Keys.ENTER);
        browser.awaitText("#topic-produced", "partition 0 at offset 0");

        assertThat(log.read(0).message())
                .isEqualTo(
                        Message.of(Bytes.NULL)
                                .withKey(MARKUP)
                                .withHeader(MARKUP, Bytes.copyOf((byte) 0, (byte) -1)));
        browser.find(".submit a").click();
        browser.awaitText("#headers", MARKUP + " binary 00 ff");
        browser.find("h1").click(); // a live list pauses under the pointer
        open("topics/notes?live=1").awaitText(ROWS, MARKUP + " null (tombstone)");
        log.append(Message.of(MARKUP));
        browser.awaitText(ROWS + " tr", "null " + MARKUP);
        assertThat(browser.texts("main img")).isEmpty();
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Tag("external")
    @Tag("slow")
    void showsTheMembersAndTheLagOfAGroup() throws IOException {
        try (var consumer =
                kafka.consumer(
                        "root",
                        "group.id",
                        GROUP,
                        "client.id",
                        MARKUP,
                        "enable.auto.commit",
                        false)) {
            consumer.subscribe(List.of("orders"));
            TestKafka.take(consumer, 30);
            consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(4)));

            Browser browser = open("groups?filter=stable");
            browser.awaitText("#groups a", GROUP);
            browser.find("#groups a").click();
            browser.reload();

            browser.awaitText("#members", "orders: 0–1");
            assertThat(browser.texts("#view dd")).containsExactly("Stable", "1", "1", "2", "26");
            assertThat(browser.texts("#offsets td"))
                    .containsExactly(
                            "orders", "0", MARKUP, "4", "15", "11", "orders", "1", MARKUP, "–",
                            "15", "15");
            browser.become(390, 844, true);
            assertThat(browser.run("return document.documentElement.scrollWidth")).isEqualTo(390L);
            assertThat(browser.complaints()).isEmpty();
        }
    }
}
