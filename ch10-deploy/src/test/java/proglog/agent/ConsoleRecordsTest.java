package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;
import proglog.Background;
import proglog.Bytes;
import proglog.cli.TestCommands;
import proglog.console.Browser;
import proglog.loadbalance.ConsumerOffsets;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.Retention;

/// What the console says about records is true: its URLs, files, appends, searches and marks.
@Tag("seconds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ConsoleRecordsTest {

    private static final String VALUES = "#topic-records td:nth-child(5)";

    // The next append reaches the node, but the page gets no response.
    private static final String LOSE_A_RESPONSE =
            """
            const real = fetch;
            window.fetch = async (url, options) => {
              const response = await real(url, options);
              if (options.method !== 'POST') return response;
              window.fetch = real;
              throw new TypeError('Failed to fetch');
            };
            """;

    private TestAgents agents;
    private Proglog root;
    private Optional<Browser> started = Optional.empty();

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        agents = TestAgents.in(folder);
        TestKafka kafka = new TestKafka(agents, List.of("a"));
        agents.start("a");
        root = agents.connect("root");
        root.logs().create("sales", Retention.getDefaultInstance(), 3);
        try (var producer = kafka.producer("root", "transactional.id", "till")) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("sales", 2, "k", "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("sales", 2, "k", "committed")).get();
            producer.commitTransaction();
        }
        root.log("sales").append(Message.of("x".repeat(100_000)).withHeader("by", "shop"));
        root.log("sales:1").append(Message.of(Bytes.NULL).withKey(Bytes.copyOf((byte) 0xff)));
        Background.until(() -> committedSales().size() == 3);
    }

    @AfterAll
    void stop() {
        started.ifPresent(Browser::close);
        root.close();
        agents.close();
    }

    private List<String> committedSales() {
        return TestCommands.run(
                        agents.agent("a").rpcAddress(),
                        agents.certificates(),
                        "consume",
                        "--topic=sales",
                        "--output=readable",
                        "--isolation-level=read_committed")
                .lines()
                .toList();
    }

    private String address(String scheme, String path) {
        return "%s://127.0.0.1:%s/console%s"
                .formatted(scheme, agents.agent("a").adminAddress().getPort(), path);
    }

    private Browser open(String view) {
        Browser browser = started.orElseGet(Browser::start);
        started = Optional.of(browser);
        browser.become(1280, 1400, false);
        browser.open("data:,"); // a URL that differs only in its fragment would not load again
        browser.open(address("http", "#/" + view));
        return browser;
    }

    private static void await(Browser browser, String css, String... texts) {
        browser.await(
                css + " to be " + List.of(texts), () -> browser.texts(css).equals(List.of(texts)));
    }

    @Test
    void aDownloadHasTheLinesOfConsumeAndNoAbortedRecord() {
        List<String> lines =
                List.of(
                                "sales/download?offset=0",
                                "sales:1/download?offset=0",
                                "sales:2/download?offset=0&offset=2")
                        .stream()
                        .flatMap(path -> agents.admin("a", "/console/logs/" + path).body().lines())
                        .toList();

        assertThat(lines).containsExactlyInAnyOrderElementsOf(committedSales());
        assertThat(lines.getLast()).startsWith("{\"partition\":2,\"offset\":2,");
    }

    @Test
    void consumersThatAreNotListedAreCounted() {
        var positions = new ConsumerOffsets(root.logs().create("popular").values().channel());
        IntStream.range(0, 101).forEach(i -> positions.reset("reader-" + i, 0));

        String listed = agents.admin("a", "/console/topics/popular/positions").body();

        assertThat(listed.split("reader-", -1)).hasSize(100 + 1);
        assertThat(listed).contains("\"count\":101");
    }

    @Test
    void theRetryOfARecordWithoutAKeyIsStoredOnce() throws Exception {
        root.logs().create("retried", Retention.getDefaultInstance(), 3);
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(address("https", "/topics/retried/records?id=4")))
                        .header("content-type", "application/json")
                        .POST(BodyPublishers.ofString("{\"value\":\"pen\"}"))
                        .build();

        try (HttpClient client = PemClient.in(agents.certificates(), Optional.of("root"))) {
            for (int attempt = 0; attempt < 9; attempt++) {
                assertThat(client.send(request, BodyHandlers.ofString()).body())
                        .isEqualTo("{\"partition\":1,\"offset\":0}");
            }
        }
    }

    @Test
    @Tag("external")
    @Tag("slow")
    void aSavedPageSaysWhatItLeavesOut() {
        Browser browser = open("topics/sales");
        browser.awaitText("#searched", "Showing 4 records");

        assertThat(save(browser, "#save-page", "#saved"))
                .containsExactlyInAnyOrderElementsOf(committedSales());
        assertThat(browser.text("#saved"))
                .isEqualTo(
                        "Saved 3 records. Left out 1 whose transaction is aborted or still open.");

        open("topics/sales?count=1").awaitText("#searched", "Showing 1 record");
        assertThat(save(browser, "#save-page", "#saved")).hasSize(1);
        assertThat(browser.text("#saved")).contains("only this page");

        open("nodes?log=sales:2&from=0").awaitText("#consumed", "Read 2 records");
        assertThat(save(browser, "#download", "#downloaded"))
                .hasSize(1)
                .isSubsetOf(committedSales());
        assertThat(browser.text("#downloaded")).contains("Left out 1");
    }

    private static List<String> save(Browser browser, String button, String output) {
        browser.run(
                """
                URL.createObjectURL = (blob) => { window.file = blob; return ''; };
                HTMLAnchorElement.prototype.click = () => {};
                """);
        browser.find(button).click();
        browser.awaitText(output, "Saved");
        return browser.run("return await window.file.text()").toString().lines().toList();
    }

    @ParameterizedTest
    @CsvSource({"now, clock", "{time of day}, zone"})
    @Tag("external")
    @Tag("slow")
    void aUrlNamesTheSameRecordsLaterAndInAnotherZone(String before, String topic) {
        NamedLog log = root.logs().create(topic);
        log.append(Message.of("early"));
        Instant early = log.read(0).appendedAt();
        Background.until(() -> Instant.now().isAfter(early.plusMillis(2)));
        String typed =
                before.replace(
                        "{time of day}",
                        early.plusMillis(1)
                                .atZone(ZoneId.of("Asia/Tokyo"))
                                .toLocalTime()
                                .toString());
        Browser browser = open("");
        browser.travelTo("Asia/Tokyo");
        try {
            open("topics/" + topic).awaitText("#searched", "Showing");
            browser.find("#search [name=before]").sendKeys(typed, Keys.ENTER);
            browser.await(
                    "a fixed time",
                    () -> browser.run("return location.hash").toString().endsWith("%2B09%3A00"));
            await(browser, VALUES, "early");
            String ofTopic = browser.run("return location.hash.slice(2)").toString();
            open("nodes?log=" + topic).awaitText("#tail", "early");
            browser.find("#before").sendKeys(typed, Keys.ENTER);
            await(browser, "#found code", "early");
            String ofPartition = browser.run("return location.hash.slice(2)").toString();

            log.append(Message.of("late"));
            browser.travelTo("Europe/Berlin");

            open(ofTopic).awaitText("#searched", "Showing");
            assertThat(browser.texts(VALUES)).containsExactly("early");
            assertThat(browser.text("#zone")).isEqualTo("Europe/Berlin");
            open(ofPartition).awaitText("#consumed", "Read 1 record. The end offset is 2.");
            assertThat(browser.texts("#found code")).containsExactly("early");
        } finally {
            browser.travelTo("");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "tab, topics/tab/produce, #topic-produce, #topic-produced",
        "panel, nodes?log=panel, #produce, #produced"
    })
    @Tag("external")
    @Tag("slow")
    void oneActionWritesOnceAlsoIfItsResponseIsLost(
            String topic, String view, String form, String output) {
        NamedLog log = root.logs().create(topic);
        Browser browser = open(view);
        browser.awaitText("main", view.startsWith("nodes") ? "none in panel" : "Add a header");
        if (view.startsWith("nodes")) { // this table moves the button down when it arrives
            browser.awaitText("#logs", topic);
        }

        browser.click(form + " .go", 1);
        browser.awaitText(output, "offset 0");
        browser.click(form + " .go", 2);
        browser.run(LOSE_A_RESPONSE);
        browser.find(form + " [name=value]").sendKeys("lost");
        browser.click(form + " .go", 1);
        browser.awaitText(output, "It is not known whether the record was appended.");
        assertThat(log.offsets().next()).isEqualTo(2);
        browser.click(form + " .go", 1);

        browser.awaitText(output, "offset 1");
        assertThat(log.offsets().next()).isEqualTo(2);
        assertThat(log.read(1).message().value()).isEqualTo(Bytes.utf8("lost"));
        browser.await(
                "a further action to write the same record again",
                () -> {
                    browser.click(form + " .go", 1);
                    return log.offsets().next() > 2;
                });
    }

    @Test
    @Tag("external")
    @Tag("slow")
    void searchForThisKeyFindsExactlyThatKey() {
        String most = "k".repeat(9000);
        List<Bytes> keys =
                List.of(
                        Bytes.utf8("order-1"),
                        Bytes.EMPTY,
                        Bytes.copyOf((byte) 0, (byte) 0xff),
                        Bytes.utf8(most),
                        Bytes.utf8(" a+b&c "),
                        Bytes.utf8(most + "order-191 a+b&c "));
        NamedLog log = root.logs().create("keyed");
        log.append(
                IntStream.range(0, keys.size())
                        .mapToObj(i -> Message.of("v" + i).withKey(keys.get(i)))
                        .toList());
        log.append(Message.of("no key"));

        for (int offset = 0; offset < 5; offset++) {
            Browser browser = open("topics/keyed/records/0/" + offset);
            browser.awaitText("#view", "Search for this key");
            browser.find(".same-key").click();
            await(browser, VALUES, "v" + offset);
            browser.find("#search .go").click(); // the form holds the same search
            browser.awaitText("#view", "Showing 1 record,");
            await(browser, VALUES, "v" + offset);
        }
    }

    @Test
    @Tag("external")
    @Tag("slow")
    void omittedHeadersHaveAMark() {
        Message message = Message.of("pen");
        for (int i = 0; i < 23; i++) {
            message = message.withHeader("h" + i, "v");
        }
        root.logs().create("headed").append(message);

        Browser browser = open("topics/headed");
        await(browser, "#topic-records td:nth-child(6) .badge", "23 headers");
        open("nodes?log=headed").awaitText("#tail", "pen");
        browser.find("#tail .offset").click();

        browser.awaitText("#record-headers li:last-child", "and 3 more headers");
    }

    @Test
    @Tag("external")
    @Tag("slow")
    void theViewOfATopicClaimsNothingThatItDoesNotKnow() {
        root.logs().create("brief").append(Message.of("first life"));
        Browser browser = open("topics/brief");
        await(browser, VALUES, "first life");
        String badge = "getComputedStyle(document.querySelector('#view .badge.good')%s)";
        Object green = browser.run("return " + badge.formatted("") + ".color");

        browser.run("window.real = fetch; window.fetch = () => Promise.reject(new TypeError())");
        browser.awaitText("#view", "The node does not respond. This view shows the state of");
        assertThat(browser.run("return " + badge.formatted("") + ".color")).isNotEqualTo(green);
        assertThat(browser.run("return " + badge.formatted(", '::before'") + ".content"))
                .isEqualTo("\"was \"");

        root.logs().delete("brief");
        browser.run("window.fetch = window.real");
        browser.awaitText("#view", "There is no such topic.");
        assertThat(browser.texts("#view :is(dd, .badge, td, form)")).isEmpty();

        root.logs().create("brief").append(Message.of("second life"));
        browser.awaitText("#view", "in sync");
        assertThat(browser.text("#view")).doesNotContain("first life");
    }

    @Test
    @Tag("external")
    @Tag("slow")
    void theFormOfADeletedPartitionDoesNotAppendToTheDefaultLog() {
        root.logs().create("doomed").append(Message.of("pen"));
        Browser browser = open("nodes?log=doomed");
        browser.awaitText("#tail", "pen");

        root.logs().delete("doomed");
        browser.awaitText("#range", "there is no partition doomed");
        browser.find("#value").sendKeys("ink", Keys.ENTER);

        browser.awaitText("#produced", "Nothing was appended: there is no such log");
        assertThat(browser.texts("#tail li")).isEmpty();
        assertThat(root.log().offsets().isEmpty()).isTrue();
    }

    @Test
    @Tag("external")
    @Tag("slow")
    void aTablesPageSurvivesAReload() {
        root.logs().create("wide", Retention.getDefaultInstance(), 101);
        Browser browser = open("topics/wide/partitions");
        browser.awaitText("#view", "1 to 100 of 101");

        browser.find(".pages button:last-child").click();
        browser.reload();

        browser.awaitText("#view", "101 to 101 of 101");
        root.logs().delete("wide");
    }
}
