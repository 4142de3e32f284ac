package proglog.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import proglog.Background;
import proglog.cli.dev.DevCommand;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.Parts;
import proglog.grpc.cli.Terminal;

/// The commands on a topic that ends in an aborted and an undecided record. The records have the
/// even offsets, and their markers the odd ones.
@Tag("seconds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TransactionalTopicTest {

    private final Parts parts = new Parts();
    private TestCli cli;
    private String kafka = "";

    @BeforeAll
    void start(@TempDir Path scratch) throws IOException {
        cli = TestCli.in(scratch.resolve("cluster"));
        kafka = "localhost:" + (cli.port() + 5);
        DevCommand dev =
                new DevCommand(
                        new CommandContext(
                                Map.of(
                                        "PROGLOG_PORT", String.valueOf(cli.port()),
                                        "PROGLOG_CLUSTER_DIR", cli.directory().path().toString()),
                                Terminal.system()));
        PrintWriter quiet = new PrintWriter(Writer.nullWriter());
        new CommandLine(dev).setOut(quiet).setErr(quiet).parseArgs("--port=" + (cli.port() + 5));
        var _ = dev.start(parts);
        assertThat(run("topic create orders").exitCode()).isZero();
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        kafka,
                        "transactional.id",
                        "checkout-1",
                        "transaction.timeout.ms",
                        600_000);
        // Closing it would abort its transaction.
        KafkaProducer<String, String> producer =
                parts.add(
                        new KafkaProducer<>(
                                settings, new StringSerializer(), new StringSerializer()),
                        KafkaProducer::close);
        producer.initTransactions();
        for (String value : List.of("no", "pen", "no", "ink", "no", "open")) {
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>("orders", value));
            producer.flush();
            switch (value) {
                case "no" -> producer.abortTransaction();
                case "open" -> {}
                default -> producer.commitTransaction();
            }
        }
    }

    @AfterAll
    void stop() {
        parts.close();
    }

    private TestCli.Result run(String line) {
        return cli.run(line.split(" "));
    }

    private String committed(String options) {
        TestCli.Result result = run("consume " + options);
        assertThat(result.exitCode()).as(result.printed()).isZero();
        return result.records();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--topic orders", "--log orders"})
    void consumePrintsCommittedRecordsFromEveryStartAndEnds(String orders) {
        assertThat(run("consume --isolation-level read_uncommitted " + orders).records())
                .isEqualTo("no\npen\nno\nink\nno\nopen\n");
        assertThat(committed(orders)).isEqualTo("pen\nink\n");
        assertThat(committed(orders + " --since 1h")).isEqualTo("pen\nink\n");
        assertThat(committed(orders + " --tail 2")).isEqualTo("pen\nink\n");
        assertThat(committed(orders + " --tail 1")).isEqualTo("ink\n");
        assertThat(committed(orders + " --from 3")).isEqualTo("ink\n");
        assertThat(committed(orders + " --from 10")).isEmpty();
        assertThat(run("consume --isolation-level read_committed --from 12 " + orders).exitCode())
                .isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--topic", "--log"})
    void aSavedPositionHasNoLagAfterTheLastCommittedRecord(String option) {
        String audit = "%s orders --name audit%s".formatted(option, option);
        assertThat(committed(audit + " --count 1")).isEqualTo("pen\n");
        assertThat(committed(audit)).isEqualTo("ink\n");
        assertThat(run("positions --log orders").printed()).containsPattern(option + " +7 +0");

        assertThat(run("consume --isolation-level read_uncommitted " + audit).records())
                .isEqualTo("no\nopen\n");
        assertThat(committed(audit)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--topic orders", "--log orders", "--log orders --name told"})
    void consumeSaysThatItStopsAtAnOpenTransaction(String orders) {
        assertThat(run("consume " + orders).printed())
                .contains("'orders' has an open transaction at offset 10", "are left out");
        assertThat(run("consume --isolation-level read_uncommitted " + orders).printed())
                .doesNotContain("transaction");
    }

    @Test
    void aCopyHasTheCommittedRecordsWithTheirPartitionsAndTimestamps() throws Exception {
        assertThat(run("topic create prices copy --partitions 3").exitCode()).isZero();
        byte[] binary = {(byte) 0xff, 0, '\n'};
        List<Header> headers = List.of(new RecordHeader("h", binary), new RecordHeader("h", null));
        Map<String, Object> settings =
                Map.of("bootstrap.servers", kafka, "transactional.id", "prices");
        try (var producer =
                new KafkaProducer<>(
                        settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("prices", binary)).get();
            producer.abortTransaction();
            producer.beginTransaction();
            for (int partition = 0; partition < 3; partition++) {
                long millis = 1_000L * partition;
                var _ =
                        producer.send(
                                new ProducerRecord<>(
                                        "prices", partition, millis, binary, null, List.of()));
                var _ =
                        producer.send(
                                new ProducerRecord<>(
                                        "prices", partition, millis + 7, null, binary, headers));
            }
            producer.commitTransaction();
        }
        assertThat(produce("own\n", "--topic", "prices").exitCode()).isZero();
        Background.until(() -> committed("--topic prices -J").lines().count() == 7);

        TestCli.Result copied = produce(committed("--topic prices -J"), "--topic", "copy", "-J");

        assertThat(copied.exitCode()).as(copied.printed()).isZero();
        assertThat(committed("--topic copy -J")).hasLineCount(7);
        assertThat(asKafkaReads("copy", 7))
                .containsExactlyInAnyOrderElementsOf(asKafkaReads("prices", 7));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka))) {
            var last = new TopicPartition("copy", 2);
            var found = admin.listOffsets(Map.of(last, OffsetSpec.forTimestamp(2_001)));
            assertThat(found.partitionResult(last).get().timestamp()).isEqualTo(2_007);
        }
    }

    private TestCli.Result produce(String lines, String... options) {
        return cli.run(
                new ByteArrayInputStream(lines.getBytes(StandardCharsets.ISO_8859_1)),
                Stream.concat(Stream.of("produce"), Stream.of(options)).toArray(String[]::new));
    }

    private List<String> asKafkaReads(String topic, int count) {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        kafka,
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest",
                        "fetch.max.wait.ms",
                        10);
        List<String> records = new ArrayList<>();
        try (var consumer =
                new KafkaConsumer<>(
                        settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(Stream.of(0, 1, 2).map(one -> new TopicPartition(topic, one)).toList());
            Background.until(() -> {
                for (var one : consumer.poll(Duration.ofMillis(50))) {
                    records.add(
                            "%s %s %s %s %s"
                                    .formatted(
                                            one.partition(),
                                            one.timestamp(),
                                            Arrays.toString(one.key()),
                                            Arrays.toString(one.value()),
                                            one.headers()));
                }
                return records.size() >= count;
            });
        }
        return records;
    }

    @Test
    void aGroupHasNoLagAfterTheLastCommittedRecord() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka))) {
            var offsets = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(8));
            admin.alterConsumerGroupOffsets("billing", offsets).all().get();
        }

        assertThat(run("groups billing").printed()).containsPattern("orders +0 +8 +11 +0");
        Background.until(() -> groupLag().equals(List.of("0.0")));
    }

    private List<String> groupLag() {
        var metrics = URI.create("http://127.0.0.1:%s/metrics".formatted(cli.port() + 3));
        try (var page = metrics.toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.matches("proglog_consumer_lag.*group:billing.*"))
                    .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                    .toList();
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--topic", "--log"})
    void aTopicThatEndsWithAMarkerIsReadToItsEndAndTakesKafkasEndOffset(String option)
            throws Exception {
        String topic = "paid" + option;
        String paid = option + " " + topic;
        assertThat(run("topic create " + topic).exitCode()).isZero();
        Map<String, Object> settings =
                Map.of("bootstrap.servers", kafka, "transactional.id", topic);
        try (var producer =
                        new KafkaProducer<>(
                                settings, new StringSerializer(), new StringSerializer());
                Admin admin = Admin.create(Map.of("bootstrap.servers", kafka))) {
            producer.initTransactions();
            for (String value : List.of("pen", "ink")) {
                producer.beginTransaction();
                var _ = producer.send(new ProducerRecord<>(topic, value));
                producer.commitTransaction();
            }
            var offsets = Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(4));
            admin.alterConsumerGroupOffsets(topic, offsets).all().get();
        }
        Background.until(() ->
                run("topic describe --output json " + topic).printed().contains("\"next\":4"));

        for (String level : List.of("read_committed", "read_uncommitted")) {
            String from = "--isolation-level %s %s".formatted(level, paid);
            assertThat(committed(from)).isEqualTo("pen\nink\n");
            assertThat(committed(from + " --tail 1")).isEqualTo("ink\n");
            assertThat(committed(from + " --tail 2")).isEqualTo("pen\nink\n");
            assertThat(committed(from + " --since 0s")).isEmpty();
            assertThat(committed(from + " --from 4")).isEmpty();
            assertThat(run("consume --from 5 " + from).exitCode()).isEqualTo(5);
        }
        assertThat(run("groups " + topic).printed()).containsPattern(topic + " +0 +4 +4 +0");
        assertThat(run("positions audit --reset 4 " + paid).exitCode()).isZero();
        assertThat(committed(paid + " --name audit")).isEmpty();
        assertThat(run("positions " + paid).printed())
                .containsPattern("group:\\S+ +(0 +)?4 +0")
                .doesNotContain("past the end");
        assertThat(run("positions audit --reset next " + paid).printed()).containsPattern("3 +0");
        assertThat(run("topic trim --offset end --yes " + topic).exitCode()).isZero();
        assertThat(produce("new\n", "--topic", topic).exitCode()).isZero();
        assertThat(committed(paid + " --name audit")).isEqualTo("new\n");
    }

    @Test
    void describeNamesTheOpenTransaction() {
        assertThat(run("topic describe orders").printed())
                .containsPattern(
                        "last stable offset +transactional id +open since\\s+0 +10 +checkout-1"
                                + " +20");
        assertThat(run("topic describe orders --output json").printed())
                .contains("\"lastStableOffset\":10,\"transactionalId\":\"checkout-1\"");
    }
}
