package proglog.cli.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Closer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.MetadataRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import proglog.Background;
import proglog.agent.RawKafka;
import proglog.cli.TestCli;
import proglog.cli.terminal.CommandContext;
import proglog.console.Browser;
import proglog.grpc.Parts;
import proglog.grpc.cli.Terminal;

/// The faults of `proglog dev`, request by request, and as a person sees them.
@Tag("seconds")
final class DevFaultsTest {

    private static final int FETCH_VERSION = 12;

    private final Parts parts = new Parts();
    private final Closer clients = Closer.create();
    private final StringWriter printed = new StringWriter();
    private final Map<String, String> environment = new HashMap<>();
    private final int port;

    DevFaultsTest(@TempDir Path scratch) throws IOException {
        port = TestCli.in(scratch).port();
    }

    @AfterEach
    void stop() throws IOException {
        clients.close();
        parts.close();
    }

    private void start(String... options) throws IOException {
        environment.put("PROGLOG_PORT", String.valueOf(port));
        environment.put("KAFKA_LISTENERS", "PLAINTEXT://localhost:" + (port + 5));
        DevCommand dev = new DevCommand(new CommandContext(environment, Terminal.system()));
        PrintWriter out = new PrintWriter(printed);
        new CommandLine(dev).setOut(out).setErr(out).parseArgs(options);
        var _ = dev.start(parts);
        var topics = new MetadataRequest.Builder(List.of("orders", "other"), true).build();
        var _ = client("admin").call(topics.data(), topics.version());
    }

    private RawKafka client(String id) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), port + 5);
        return clients.register(new RawKafka(socket, id));
    }

    private String console() {
        return "http://127.0.0.1:" + (port + DevPlan.ADMIN_OFFSET);
    }

    // The status, a space and the body.
    private String http(String method, String path, byte[] body) {
        var request =
                HttpRequest.newBuilder(URI.create(console() + path))
                        .method(method, BodyPublishers.ofByteArray(body));
        try (HttpClient client =
                HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
            var response = client.sendAsync(request.build(), BodyHandlers.ofString()).join();
            return response.statusCode() + " " + response.body();
        }
    }

    private String get(String path) {
        return http("GET", path, new byte[0]);
    }

    private void add(String rule) {
        assertThat(http("POST", "/faults", rule.replace('\'', '"').getBytes(UTF_8)))
                .startsWith("201");
    }

    private static MemoryRecords record(int bytes) {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[bytes]));
    }

    private static FetchRequestData fetch(String topic) {
        var first = new FetchRequestData.FetchPartition().setPartitionMaxBytes(1 << 20);
        var wanted =
                new FetchRequestData.FetchTopic().setTopic(topic).setPartitions(List.of(first));
        return new FetchRequestData().setMaxBytes(1 << 20).setTopics(List.of(wanted));
    }

    private static FetchResponseData call(RawKafka client, FetchRequestData fetch)
            throws IOException {
        return (FetchResponseData) client.call(fetch, FETCH_VERSION).data();
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, '', 201", "UTF-8, \uFEFF, 201", "UTF-16LE, \uFEFF, 201", "Cp1252, '', 400"})
    void readsARuleAsWindowsSavesIt(String encoding, String mark, String status)
            throws IOException {
        start();
        String rule = mark + "{\"clientId\":\"Jörg\",\"action\":\"disconnect\"}\r\n";

        assertThat(http("POST", "/faults", rule.getBytes(Charset.forName(encoding))))
                .startsWith(status)
                .contains(status.equals("201") ? "Jörg" : "UTF-8");
    }

    @Test
    void aParameterRemovesNoRule() throws IOException {
        start();
        add("{'action':'disconnect'}");

        assertThat(http("DELETE", "/faults?id=1", new byte[0])).startsWith("400");
        assertThat(get("/faults/1")).startsWith("200");
    }

    // Their responses together would be larger than the node's memory for responses.
    @Test
    void delayedFetchesHoldNoMemoryAndEndWithTheirClients() throws IOException {
        start();
        RawKafka other = client("other");
        other.produce("orders", record(900_000));
        assertThat(other.produced()).isEqualTo("0");
        add(
                "{'request':'Fetch','clientId':'slow','times':'always','action':'delay','delayMs':600000}");

        try (Closer slow = Closer.create()) {
            for (int i = 0; i < 100; i++) {
                slow.register(client("slow")).send(fetch("orders"), FETCH_VERSION);
            }
            Background.until(() -> get("/faults/1").contains("\"hits\":100"));

            assertThat(other.fetch("orders", 0, 1, FETCH_VERSION)).hasSize(1);
        }
        Background.until(() -> get("/metrics").matches("(?s).*kafka_connections\\S* 2.0.*"));
    }

    @Test
    void theDelaysOfPipelinedWritesOverlap() throws IOException {
        start();
        add("{'request':'Produce','times':'always','action':'delay','delayMs':600000}");
        RawKafka producer = client("shop");

        for (int i = 0; i < 3; i++) {
            producer.produce("orders", record(1));
        }

        Background.until(() -> get("/console/topics/orders").contains("\"appended\":3"));
        assertThat(http("DELETE", "/faults/1", new byte[0])).contains("\"hits\":3");
        assertThat(List.of(producer.produced(), producer.produced(), producer.produced()))
                .containsExactly("0", "1", "2");
    }

    @Test
    void aConnectionLosesOnlyOneResponse() throws IOException {
        start();
        add("{'request':'Metadata','action':'delay','delayMs':600000}");
        add("{'request':'Produce','times':3,'action':'lose-response'}");
        RawKafka producer = client("shop");
        producer.send(MetadataRequest.Builder.allTopics().build((short) 12).data(), 12);
        for (int i = 0; i < 3; i++) {
            producer.produce("orders", record(1));
        }
        Background.until(() -> get("/faults/1").contains("\"hits\":1"));

        assertThat(http("DELETE", "/faults/1", new byte[0])).startsWith("200");

        assertThat(producer.receive().errorCounts()).containsOnlyKeys(Errors.NONE);
        assertThatThrownBy(producer::produced).isInstanceOf(IOException.class);
        assertThat(get("/faults/2")).contains("\"hits\":1");
    }

    @Test
    void aRuleReachesAnIdlePartitionOfASessionAndEndsNoSession() throws IOException {
        start();
        RawKafka chosen = client("one");
        RawKafka other = client("two");
        int ofChosen = call(chosen, fetch("orders").setSessionEpoch(0)).sessionId();
        int ofOther = call(other, fetch("other").setSessionEpoch(0)).sessionId();

        add("{'request':'Fetch','topic':'orders','action':'error','error':'KAFKA_STORAGE_ERROR'}");

        assertThat(call(other, new FetchRequestData().setSessionId(ofOther).setSessionEpoch(1)))
                .isEqualTo(new FetchResponseData().setSessionId(ofOther));
        var failed = call(chosen, new FetchRequestData().setSessionId(ofChosen).setSessionEpoch(1));
        assertThat(failed.sessionId()).isEqualTo(ofChosen);
        assertThat(failed.responses())
                .flatMap(topic -> topic.partitions())
                .map(partition -> Errors.forCode(partition.errorCode()))
                .containsExactly(Errors.KAFKA_STORAGE_ERROR);
    }

    private void rejectTwoWrites() throws IOException {
        add(
                "{'request':'Produce','topic':'orders','times':5,'action':'error','error':'NOT_ENOUGH_REPLICAS'}");
        RawKafka producer = client("<b>shop");
        for (int i = 0; i < 2; i++) {
            producer.produce("orders", record(1));
            assertThat(producer.produced()).isEqualTo("NOT_ENOUGH_REPLICAS");
        }
    }

    @Test
    void printsARulesFirstHitAndShowsTheOthersToTheConsole() throws IOException {
        start();

        rejectTwoWrites();

        assertThat(printed.toString())
                .containsOnlyOnce(
                        "proglog: fault rule 1 has struck: error NOT_ENOUGH_REPLICAS on Produce for"
                                + " orders");
        assertThat(get("/console/clients?topic=orders"))
                .contains("\"hits\":2", "\"clientId\":\"<b>shop\"", "\"count\":2");
        assertThat(get("/console/clients?topic=other"))
                .isEqualTo("200 {\"faults\":[],\"rejections\":[]}");
    }

    @Test
    @Tag("external")
    @Tag("slow")
    void theOverviewAndTheTopicsPageShowTheRuleAndItsRejections() throws IOException {
        start();
        rejectTwoWrites();

        try (Browser browser = Browser.start()) {
            for (String view : List.of("", "topics/orders")) {
                browser.open(console() + "/console#/" + view);
                browser.awaitText("#faults", "2 of 5");
                browser.awaitText("#rejections", "<b>shop");
                browser.awaitText("#view", view.isEmpty() ? "1 fault is live" : "cleanup policy");
            }
            assertThat(http("DELETE", "/faults", new byte[0])).startsWith("200");
            browser.await("no fault", () -> !browser.find("#faults").isDisplayed());
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"''", "all"})
    void theFlagOrTheVariableDrawsFaults(String variable) throws IOException {
        environment.put("PROGLOG_FAULTS", variable);
        start(variable.isEmpty() ? new String[] {"--faults"} : new String[0]);
        RawKafka producer = client("shop");

        producer.produce("orders", record(1));

        assertThat(producer.produced()).isEqualTo("REQUEST_TIMED_OUT");
        assertThat(printed.toString())
                .containsPattern("faults    --faults=all,seed=\\d+ repeats them")
                .contains("lost-ack: a write of 'shop' to 'orders' was stored", "twice");
        assertThat(get("/console/clients")).containsPattern("\"lost-ack\"[^}]*\"hits\":1");
    }
}
