package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.FreePorts;
import proglog.console.Browser;

/// On three processes with many partitions, each cause fires one alert in a real Prometheus, and
/// its cure ends that alert. `proglog.causes.test.yml` has more causes, with made-up series.
@Tag("cluster")
@Tag("external")
@Tag("minutes")
@Tag("slow")
@Timeout(300)
@EnabledOnOs(value = OS.LINUX, disabledReason = "small disks are made by Linux")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class AlertsTest {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final int TOPICS = 20;
    private static final int PARTITIONS = 12;
    private static final List<TopicPartition> USED =
            IntStream.range(0, 5 * PARTITIONS)
                    .mapToObj(i -> new TopicPartition("t" + i / PARTITIONS, i % PARTITIONS))
                    .toList();

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private Path folder;
    private Path disk; // of the node c
    private TestAgents agents;
    private TestKafka kafka;
    private ServeProcess nodeC;
    private Admin admin;
    private FastPrometheus prometheus;
    private Instant since;

    @BeforeAll
    @Timeout(300)
    void start(@TempDir Path directory) throws Exception {
        assumeTrue(
                "true".equals(System.getenv("REQUIRE_PROMETHEUS"))
                        || ServeProcess.run("sh", "-c", "command -v prometheus") == 0,
                "prometheus is installed");
        folder = directory;
        disk = Files.createDirectory(folder.resolve("disk"));
        assumeTrue(
                ServeProcess.run(
                                "mount", "-t", "tmpfs", "-o", "size=256m", "tmpfs", disk.toString())
                        == 0,
                "a small disk can be mounted");
        started.push(() -> ServeProcess.run("umount", "--lazy", disk.toString()));
        agents = keep(TestAgents.in(folder));
        kafka = new TestKafka(agents, NODES);
        agents.settings("c").put(Setting.DATA_DIR, disk.resolve("data").toString());
        for (String node : NODES) {
            agents.settings(node).put(Setting.ADMIN_PORT, String.valueOf(FreePorts.any()));
            agents.settings(node).put(Setting.ELECTION_TIMEOUT, "1s");
        }
        serve("a");
        serve("b");
        nodeC = serve("c");
        prometheus =
                keep(FastPrometheus.start(folder, NODES.stream().map(this::instance).toList()));
        awaitQuiet();
        admin = keep(kafka.admin("root"));
        admin.createTopics(
                        IntStream.range(0, TOPICS)
                                .mapToObj(i -> TestKafka.topic("t" + i, PARTITIONS))
                                .toList())
                .all()
                .get();
        commitTheEnds();
        await("min(proglog_logs_copies) == 241");
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable one : started) {
            one.close();
        }
    }

    @BeforeEach
    void awaitQuiet() {
        await(
                "sum(min by (instance) (proglog_health_holds)) == 3 and"
                        + " sum(proglog_node_replicas_missing) == 0 unless on () ALERTS");
        assertThat(prometheus.printed())
                .doesNotContain("Evaluating rule failed", "template failed");
        since = Instant.now().plusSeconds(1); // after the evaluation in progress
    }

    @Test
    void aKilledNode() throws Exception {
        nodeC.close();
        try {
            await("count(proglog_node_replicas_missing{proglog_node='c'} == 241) == 2");
            await("min(proglog_logs_has_leader) == 1");
            awaitOnly(
                    "ProglogDown",
                    instance("c") + " does not respond on its admin port: c, with 241 replicas");
        } finally {
            nodeC = serve("c");
        }
        awaitQuiet();
    }

    // First, because the records of the other tests would rightly predict that a small disk fills.
    @Test
    @Order(1)
    void aDiskThatFillsAndThenIsFull() throws Exception {
        Path filler = disk.resolve("filler");
        try (OutputStream out = Files.newOutputStream(filler)) {
            fill(out, 25);
            awaitOnly("ProglogDiskFilling", "the disk of " + instance("c") + " has 1");

            fill(out, 7);
            await(
                    "ALERTS{alertname='ProglogDiskFull', alertstate='firing'} and on ()"
                            + " count(ALERTS) == 1");
            assertThat(prometheus.fired(since))
                    .containsExactlyInAnyOrder("ProglogDiskFilling", "ProglogDiskFull");
            try (Browser browser = Browser.start()) {
                browser.open("http://%s/console".formatted(instance("a")));
                browser.awaitText("#health", "c has a full disk");
                browser.awaitText("#warnings", "c has a full disk, and rejects appends; enlarge");
            }
        } finally {
            Files.delete(filler);
            assertThat(ServeProcess.run("mount", "-o", "remount,size=64g", disk.toString()))
                    .isZero();
        }
        awaitQuiet();
    }

    @Test
    void aStoppedGroup() throws Exception {
        try (var producer = kafka.producer("root")) {
            write(producer);
            awaitOnly(
                    "ProglogConsumerStuck",
                    "partitions in which group:billing does not advance: 60, such as t0");
        } finally {
            commitTheEnds();
        }
        awaitQuiet();
    }

    @Test
    void aHungTransactionThatStallsAGroup() throws Exception {
        try (var hung =
                        kafka.producer(
                                "root",
                                "transactional.id",
                                "hung",
                                "transaction.timeout.ms",
                                600_000);
                var other = kafka.producer("root")) {
            hung.initTransactions();
            hung.beginTransaction();
            write(hung);
            write(other);
            // By then the group has lagged for long enough to be pending.
            await("count(proglog_consumer_lag offset 36s > 0 and proglog_consumer_lag > 0) == 60");
            awaitOnly(
                    "ProglogTransactionOpen",
                    "partitions that a transaction has held back for ten minutes: 60, such as t0");
            assertThat(
                            prometheus.finds(
                                    "proglog_node_limit_usage{proglog_limit='open_transactions'} >"
                                            + " 0"))
                    .isTrue();
            hung.abortTransaction();
        } finally {
            commitTheEnds();
        }
        awaitQuiet();
    }

    // No other alert is even pending, so none would fire later.
    private void awaitOnly(String alert, String summary) {
        await(
                "ALERTS{alertname='%s', alertstate='firing'} and on () count(ALERTS) == 1"
                        .formatted(alert));
        assertThat(prometheus.alerts())
                .filteredOn(one -> one.startsWith("firing"))
                .singleElement()
                .asString()
                .startsWith("firing %s: %s".formatted(alert, summary));
        assertThat(prometheus.fired(since)).containsExactly(alert);
    }

    private void await(String promQl) {
        try {
            Background.until(() -> prometheus.finds(promQl));
        } catch (AssertionError late) {
            throw new AssertionError(
                    "%s is empty, with the alerts %s".formatted(promQl, prometheus.alerts()), late);
        }
    }

    private void fill(OutputStream filler, long freeMebibytes) throws IOException {
        while (disk.toFile().getUsableSpace() > freeMebibytes << 20) {
            filler.write(new byte[1 << 20]);
        }
    }

    private static void write(KafkaProducer<String, String> producer) throws Exception {
        for (var sent :
                USED.stream()
                        .map(to ->
                                producer.send(
                                        new ProducerRecord<>(
                                                to.topic(), to.partition(), "key", "value")))
                        .toList()) {
            sent.get();
        }
    }

    private void commitTheEnds() throws Exception {
        Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
        admin.listOffsets(
                        USED.stream()
                                .collect(Collectors.toMap(one -> one, _ -> OffsetSpec.latest())))
                .all()
                .get()
                .forEach((partition, end) ->
                        ends.put(partition, new OffsetAndMetadata(end.offset())));
        admin.alterConsumerGroupOffsets("billing", ends).all().get();
    }

    private ServeProcess serve(String node) throws IOException {
        return keep(ServeProcess.start(folder, List.of(), agents.settings(node)));
    }

    private String instance(String node) {
        return "127.0.0.1:" + agents.settings(node).get(Setting.ADMIN_PORT);
    }

    private <T extends AutoCloseable> T keep(T one) {
        started.push(one);
        return one;
    }
}
