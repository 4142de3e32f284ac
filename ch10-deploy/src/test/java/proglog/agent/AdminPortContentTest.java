package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.LogCursor;
import proglog.OffsetOutOfRangeException;
import proglog.ReferencePage;
import proglog.background.BackgroundFailures;
import proglog.loadbalance.Message;
import proglog.loadbalance.MessageConsumer;
import proglog.loadbalance.Proglog;

/// Chapter 6's alerts, and whatever was written for the last release, find on a node as it is
/// deployed what they ask for.
///
/// What the JVM itself reports depends on its collector: `ShippedSeriesTest` looks for what is
/// used.
final class AdminPortContentTest {

    private static final Path RELEASED = Path.of("src/test/resources/released/series.txt");
    private static final Path RULES =
            Path.of("..", "ch06-observability", "prometheus", "proglog.rules.yml");
    private static final Path DASHBOARD =
            Path.of("..", "ch06-observability", "grafana", "proglog.json");
    private static final Pattern OF_NAMED_LOGS =
            Pattern.compile("proglog_(logs|consumer|kafka|node)_[a-z_]+(?=\\{)");
    private static final Pattern IN_A_RULE = Pattern.compile("([a-z_]+)\\{job=");
    private static final Pattern SERIES = Pattern.compile("([a-zA-Z_]\\w*)(?:\\{(.*)})? .*");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");

    @TempDir private static Path folder;
    private static TestAgents agents;
    private static Agent node;
    private static HttpClient client;

    @BeforeAll
    static void start() throws Exception {
        client = HttpClient.newHttpClient();
        agents = TestAgents.in(folder);
        TestKafka kafka = new TestKafka(agents, List.of("a"));
        node = agents.start("a");
        agents.withClient(
                node,
                log -> {
                    log.append(Bytes.utf8("a record"));
                    follow(log);
                    return isRefused(() -> log.read(7)); // a failure has a series once it happened
                });
        try (Proglog root = agents.connect("root");
                MessageConsumer billing = root.logs().create("orders").consumer("billing")) {
            root.log("orders").append(Message.of("an order"));
            billing.next();
            billing.save();
            assertThat(isRefused(() -> root.log("orders").read(7))).isTrue();
            root.logs().create("clicks");
        }
        useKafka(kafka);
    }

    private static void useKafka(TestKafka kafka) throws Exception {
        TopicPartition clicks = new TopicPartition("clicks", 0);
        try (var producer = kafka.producer("root");
                var consumer = kafka.consumer("root", "group.id", "a\033[2Jb");
                var stranger = kafka.admin("nobody")) {
            var _ = producer.send(new ProducerRecord<>("clicks", "one"));
            producer.send(new ProducerRecord<>("clicks", "two")).get();
            consumer.assign(List.of(clicks));
            TestKafka.take(consumer, 2);
            consumer.commitSync();
            assertThatThrownBy(stranger.deleteTopics(List.of("clicks")).all()::get)
                    .hasMessageContaining("Authorization");
        }
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        agents.close();
    }

    @Test
    void countsTheFailuresOfBackgroundTasks() {
        BackgroundFailures.report("shown", new ArithmeticException());

        assertThat(get("/metrics").body())
                .contains("proglog_background_failures_total{task=\"shown\"} 1")
                .contains("proglog_background_failures_total{task=\"logs-disk\"}");
    }

    @Test
    void theManualHasEverySeries() throws IOException, ReflectiveOperationException {
        SeriesTables tables = SeriesTables.of(node.meter());

        tables.requireIn(ReferencePage.called("metrics"));
        assertThat(get("/metrics").body().lines())
                .filteredOn(line -> line.matches("# TYPE (proglog|rpc)_.*"))
                .map(line -> line.split(" ", -1)[2])
                .isNotEmpty()
                .isSubsetOf(tables.byName().keySet());
    }

    @Test
    void hasEverySeriesThatTheAlertsName() throws IOException {
        List<String> named =
                IN_A_RULE
                        .matcher(Files.readString(RULES))
                        .results()
                        .map(found -> found.group(1))
                        .filter(name -> !name.equals("up")) // Prometheus' own
                        .filter(name -> !name.endsWith("_holder")) // see AlertsTest
                        .distinct()
                        .toList();

        assertThat(named).hasSizeGreaterThan(5);
        Background.until(() -> {
            System.gc(); // a collection has a series once it happened
            return series().stream()
                    .map(one -> one.replaceFirst(" .*", ""))
                    .toList()
                    .containsAll(named);
        });
    }

    @Test
    void hasEverySeriesOfNamedLogsThatTheDashboardShows() throws IOException {
        List<String> shown =
                OF_NAMED_LOGS
                        .matcher(Files.readString(DASHBOARD))
                        .results()
                        .map(found -> found.group())
                        .toList();

        assertThat(shown).isNotEmpty();
        assertThat(series().stream().map(one -> one.replaceFirst(" .*", ""))).containsAll(shown);
    }

    @Test
    void countsNamedLogsAndTopicsApartFromTheDefaultLog() {
        assertThat(get("/metrics").body().lines())
                .contains(
                        "proglog_log_appended_records_total 1.0",
                        "proglog_log_append_duration_seconds_count 1",
                        "proglog_logs_appended_records_total{proglog_log=\"orders\"} 1.0",
                        "proglog_logs_appended_records_total{proglog_log=\"clicks\"} 2.0",
                        "proglog_logs_read_records_total{proglog_log=\"clicks\"} 2.0")
                .anyMatch(line ->
                        line.matches("proglog_kafka_errors_total.*_AUTHORIZATION_FAILED.*"));
    }

    @Test
    void measuresExactlyTheLimitsThatTheManualNames() throws IOException {
        String table =
                Files.readString(Path.of("../docs/reference/limits.md"))
                        .split("## What frees a limit|## How large a share is", -1)[1];
        List<String> named =
                table.lines()
                        .filter(row -> row.startsWith("| "))
                        .flatMap(row ->
                                Pattern.compile("`(\\w+)`")
                                        .matcher(row.split("\\|", -1)[2])
                                        .results())
                        .map(found -> found.group(1))
                        .filter(name ->
                                OS.LINUX.isCurrentOs()
                                        || !name.matches("open_files|memory_mappings"))
                        .toList();
        String page = awaitPage("/metrics", "proglog_limit=\"all_groups\"");

        assertThat(
                        Pattern.compile("proglog_limit=\"(\\w+)")
                                .matcher(page)
                                .results()
                                .map(found -> found.group(1)))
                .containsExactlyInAnyOrderElementsOf(named);
    }

    @Test
    void passesNoEscapeCharacterOfAGroupsName() {
        Background.until(() -> get("/metrics").body().contains("group:a"));

        assertThat(get("/metrics").body()).contains("group:a\\\\u{1b}[2Jb").doesNotContain("\033");
    }

    @Test
    void hasEverySeriesAndLabelThatWasReleased() throws IOException {
        List<String> released = Files.readAllLines(RELEASED);

        // The server may count a call after its client has the answer.
        Background.until(() -> get("/metrics").body().contains("OUT_OF_RANGE"));
        Background.until(() -> series().contains("proglog_node_disk_size_bytes")); // once measured
        assertThat(series()).containsAll(released);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/console",
                "/console/records?from=0&count=1",
                "/console/state",
                "/health/live",
                "/health/ready",
                "/metrics",
                "/traces"
            })
    void hasEveryRouteThatWasReleased(String path) {
        assertThat(get(path).statusCode()).isIn(200, 303);
    }

    @Test
    void showsItsTopicsGroupsAndFiles() {
        assertThat(awaitPage("/console/topics", "\"isStale\":false"))
                .contains("\"name\":\"clicks\",\"partitions\":1", "\"name\":\"orders\"")
                .doesNotContain("kafka:groups");
        awaitPage("/console/topics", "\"groupsLackReplica\":false");
        awaitPage("/console/logs", "\"name\":\"orders\"");
        awaitPage("/console/groups", "\"topics\":[\"clicks\"]");
        assertThat(get("/console/state").body())
                .contains("\"reigns\":[{", "\"segments\":[{", "\"disk\":{");
        assertThat(get("/metrics").body().lines())
                .anyMatch(line -> line.matches("proglog_files_newest.*access list.* 1.0"))
                .anyMatch(line -> line.matches("proglog_files_newest.*users file.*"))
                .anyMatch(line -> line.matches("proglog_certificate_expiry.*peer certificate.*"));
    }

    /// A page gives up on a node that is slow, so it may take several requests.
    private static String awaitPage(String path, String part) {
        String[] page = {""};
        Background.until(() -> {
            page[0] = get(path).body();
            return page[0].contains(part);
        });
        return page[0];
    }

    private static void follow(CommitLog log) {
        try (LogCursor records = log.follow(0)) {
            records.next();
        } catch (InterruptedException interrupt) {
            throw new AssertionError(interrupt);
        }
    }

    private static boolean isRefused(Runnable read) {
        try {
            read.run();
            return false;
        } catch (OffsetOutOfRangeException _) {
            return true;
        }
    }

    /// Each series' name, with the names of its labels.
    private static Set<String> series() {
        Set<String> series = new TreeSet<>();
        get("/metrics")
                .body()
                .lines()
                .map(SERIES::matcher)
                .filter(Matcher::matches)
                .forEach(line -> {
                    List<String> labels =
                            LABEL.matcher(line.group(2) == null ? "" : line.group(2))
                                    .results()
                                    .map(label -> label.group(1))
                                    .sorted()
                                    .toList();
                    series.add(
                            line.group(1)
                                    + (labels.isEmpty()
                                            ? ""
                                            : " {" + String.join(", ", labels) + "}"));
                });
        return series;
    }

    private static HttpResponse<String> get(String path) {
        URI uri =
                URI.create("http://127.0.0.1:%s%s".formatted(node.adminAddress().getPort(), path));
        try {
            return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
        } catch (IOException failure) {
            throw new AssertionError(failure);
        } catch (InterruptedException interrupt) {
            throw new AssertionError(interrupt);
        }
    }
}
