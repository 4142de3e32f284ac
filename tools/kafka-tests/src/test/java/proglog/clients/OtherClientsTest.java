package proglog.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.clients.LocalCluster.PROGLOG;
import static proglog.clients.Program.java;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Background;

/// Clients that others have written, against one cluster. A client that is not installed is
/// skipped; with `REQUIRE_KAFKA_CLIENTS=true` in the environment its test fails instead.
@Tag("external")
@Tag("cluster")
@Tag("minutes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class OtherClientsTest {

    private static final String PYTHON = "/usr/bin/python3"; // which has Debian's packages
    private static final String TOOLS = "org.apache.kafka.tools.";
    private static final String PROGRAMS = "src/test/programs/";

    private Path folder;
    private LocalCluster cluster;
    private String printedByUp;
    private String properties;
    private String kcatFile;
    private String servers;

    @BeforeAll
    void up(@TempDir Path scratch) throws Exception {
        folder = scratch;
        cluster = new LocalCluster(folder);
        printedByUp = run(PROGLOG, "up");
        properties = cluster.file("client.properties").toString();
        kcatFile = cluster.file("kcat.conf").toString();
        servers = Files.readAllLines(Path.of(kcatFile)).get(1).replace("bootstrap.servers=", "");
    }

    @AfterAll
    void down() throws Exception {
        run(PROGLOG, "down");
    }

    private Program start(String input, List<String> command) throws IOException {
        return cluster.start(input, command);
    }

    private String run(String... command) throws Exception {
        return start("", List.of(command)).result();
    }

    private Program tool(String input, String name, String words) throws IOException {
        List<String> command =
                java(
                        "",
                        TOOLS + name,
                        "--bootstrap-server",
                        servers,
                        "--command-config",
                        properties);
        command.addAll(List.of(words.split(" ")));
        return start(input, command);
    }

    private String tool(String name, String words) throws Exception {
        return tool("", name, words).result();
    }

    private String kcat(String input, String words) throws Exception {
        List<String> command = new ArrayList<>(List.of("kcat", "-q", "-F", kcatFile));
        command.addAll(List.of(words.split(" ")));
        return start(input, command).result();
    }

    @ParameterizedTest
    @CsvSource({"3.9, target/oldest/*:", "4.4, ''"})
    void javaClient(String version, String jar) throws Exception {
        assertThat(
                        start(
                                        "",
                                        java(
                                                jar,
                                                RoundTrip.class.getName(),
                                                properties,
                                                "java-" + version))
                                .result())
                .contains("kafka-clients-" + version)
                .endsWith("none\ngzip\nsnappy\nlz4\nzstd\ncommitted 5\n");
        assertThat(run(PROGLOG, "consume", "--log", "java-" + version))
                .isEqualTo("none\ngzip\nsnappy\nlz4\nzstd\n");
    }

    @Test
    void kafkasOwnTools() throws Exception {
        String groups = "consumer.group.ConsumerGroupCommand";
        tool("TopicCommand", "--create --topic tools --config retention.ms=86400000");
        tool("pen\nink\n", "ConsoleProducer", "--topic tools").result();
        tool("TopicCommand", "--alter --topic tools --partitions 2");
        assertThat(tool("TopicCommand", "--describe --topic tools"))
                .contains("PartitionCount: 2", "retention.ms=86400000");
        assertThat(
                        tool(
                                "consumer.ConsoleConsumer",
                                "--topic tools --group tools --from-beginning --max-messages 2"))
                .startsWith("pen\nink\n");

        tool(groups, "--group tools --topic tools:0 --reset-offsets --shift-by -1 --execute");
        assertThat(tool(groups, "--describe --group tools"))
                .containsPattern("tools +tools +0 +1 +2 +1 ");
        assertThat(run(PROGLOG, "positions")).containsPattern("tools +tools +1 +1\n");
        assertThat(tool(groups, "--delete --group tools")).contains("successful");
        tool("TopicCommand", "--delete --topic tools");
        assertThat(run(PROGLOG, "log", "list")).doesNotContain("tools");
    }

    @Test
    void kafkasAdminTools() throws Exception {
        run(PROGLOG, "topic", "create", "admin");
        tool("pen\n", "ConsoleProducer", "--topic admin").result();

        assertThat(tool("AclCommand", "--list"))
                .contains("principal=User:root, host=*, operation=WRITE");
        assertThat(tool("LogDirsCommand", "--describe --topic-list admin"))
                .containsPattern("\"admin-0\",\"size\":[1-9]");
        assertThat(tool("MetadataQuorumCommand", "describe --replication"))
                .contains("Leader", "Follower");
        assertThat(tool("TransactionsCommand", "describe-producers --topic admin --partition 0"))
                .containsPattern("\\d+\\s+0\\s+-1\\s+0\\s+\\d{13}");
        assertThat(
                        tool(
                                "LeaderElectionCommand",
                                "--election-type preferred --topic admin --partition 0"))
                .contains("admin-0");
        assertThat(tool("reassign.ReassignPartitionsCommand", "--list"))
                .contains("No partition reassignments found");
        assertThat(tool("GetOffsetShell", "--topic admin --time max-timestamp"))
                .contains("admin:0:0");
    }

    @Test
    void kafkasVerifiersThroughTheDeathOfALeader() throws Exception {
        run(PROGLOG, "topic", "create", "verified");
        String leader = cluster.leader("verified");
        // Unlike every other producer, this one tries nothing again unless it is told to.
        Path retrying =
                Files.writeString(
                        folder.resolve("retrying.properties"),
                        Files.readString(Path.of(properties)) + "retries=" + Integer.MAX_VALUE);
        try (Program producer =
                tool(
                        "",
                        "VerifiableProducer",
                        "--topic verified --max-messages 3000 --throughput 500 --command-config "
                                + retrying)) {
            Background.until(() -> producer.printed().contains("producer_send_success"));
            run(PROGLOG, "kill", leader);
            assertThat(producer.result()).contains("\"sent\":3000,\"acked\":3000");
        } finally {
            run(PROGLOG, "start", leader);
        }
        String read =
                tool(
                        "VerifiableConsumer",
                        "--topic verified --group-id verified --max-messages 3000 --verbose");
        assertThat(
                        Pattern.compile("\"value\":\"(\\d+)\"")
                                .matcher(read)
                                .results()
                                .map(found -> found.group(1)))
                .isEqualTo(IntStream.range(0, 3000).mapToObj(String::valueOf).toList());
    }

    @Test
    void kcat() throws Exception {
        cluster.require("kcat", "command -v kcat");
        String line =
                printedByUp.lines().filter(one -> one.contains("kcat")).findAny().orElseThrow();
        assertThat(run("sh", "-c", line)).contains("3 brokers");

        run(PROGLOG, "topic", "create", "kcat", "--partitions", "2");
        String text = " pen".repeat(100); // what does not shrink is sent as it is
        List<String> codecs = List.of("none", "gzip", "snappy", "lz4", "zstd");
        for (String codec : codecs) {
            kcat(codec + ":" + text, "-P -t kcat -p 1 -K : -X enable.idempotence=true -z " + codec);
        }
        assertThat(kcat("", "-G kcat -X auto.offset.reset=earliest -c 5 -K : kcat").lines())
                .isEqualTo(codecs.stream().map(codec -> codec + ":" + text).toList());
        assertThat(run(PROGLOG, "consume", "--log", "kcat:1", "--format", "%k\\n").lines())
                .isEqualTo(codecs);
    }

    // A rebalance would wait ten minutes for the session of the first incarnation.
    @Test
    void kcatRestartsAsAStaticMember() throws Exception {
        cluster.require("kcat", "command -v kcat");
        run(PROGLOG, "topic", "create", "static");
        String member =
                "-G static -X group.instance.id=pod-0 -X auto.offset.reset=earliest -X"
                        + " session.timeout.ms=600000 -X max.poll.interval.ms=600000 -c 1 static";
        for (String value : List.of("pen\n", "ink\n")) {
            kcat(value, "-P -t static");
            assertThat(kcat("", member)).isEqualTo(value);
        }
    }

    // The log begins and ends with aborted records.
    @Test
    void kcatCommitsATransactionAndSkipsAbortedRecordsWithoutAWarning() throws Exception {
        cluster.require("kcat", "command -v kcat");
        run(PROGLOG, "topic", "create", "aborts");
        abort("aborts");
        kcat("pen\nink\n", "-P -t aborts -X transactional.id=kcat");
        abort("aborts");

        Program reader = start("", List.of("kcat", "-F", kcatFile, "-C", "-t", "aborts", "-e"));
        assertThat(reader.result()).isEqualTo("pen\nink\n");
        assertThat(reader.complained()).doesNotContainPattern("(?m)^%\\d\\||ERROR");
        assertThat(kcat("", "-C -t aborts -e -X isolation.level=read_uncommitted"))
                .isEqualTo("aborted\npen\nink\naborted\n");
    }

    // Returns once the partition has the outcome.
    private void abort(String topic) throws Exception {
        Properties settings = cluster.clientSettings();
        settings.put("transactional.id", topic);
        try (Clients java = Clients.connect(settings)) {
            java.producer().initTransactions();
            java.producer().beginTransaction();
            long offset =
                    java.producer().send(new ProducerRecord<>(topic, "aborted")).get().offset();
            java.producer().abortTransaction();
            Background.until(() -> java.appended(topic) > offset);
        }
    }

    @Test
    void kafkaPython() throws Exception {
        cluster.require("python3-kafka", PYTHON + " -c 'import kafka'");
        assertThat(run(PYTHON, PROGRAMS + "round_trip.py", kcatFile))
                .isEqualTo("b'4711' b'pen' [('a', b'b')]\nb'4711' None []\ncommitted 2\n");
    }

    private void installKafkajs() throws Exception {
        cluster.installFromNpm("kafkajs", "2.2.4");
    }

    @Test
    void kafkajs() throws Exception {
        installKafkajs();
        assertThat(run("node", PROGRAMS + "round-trip.cjs", kcatFile))
                .isEqualTo("4711 pen b\ncommitted 1\n");
    }

    @Test
    void kafkajsCommitsAndAbortsTransactionsWithOneRetryAfterEachAbort() throws Exception {
        installKafkajs();
        run(PROGLOG, "topic", "create", "node-transactions");
        Program node = start("", List.of("node", PROGRAMS + "transactions.cjs", kcatFile));

        assertThat(node.result()).isEqualTo("pen\nink\ncommitted 7\n");
        // A leader that is not the coordinator doubts the first batch after each of the two aborts,
        // and kafkajs logs two lines for each rejection.
        assertThat(node.complained().lines().filter(line -> line.contains("\"level\"")))
                .hasSizeLessThanOrEqualTo(4)
                .allMatch(line -> line.contains("fewer in-sync replicas than required"));
    }

    @Test
    void twoInstancesOfASpringApplicationShareTheOrdersUntilOneIsKilled() throws Exception {
        List<String> billing = java("", Billing.class.getName(), properties);
        try (Program first = start("", billing);
                Program second = start("", billing);
                var producer =
                        new KafkaProducer<>(
                                Utils.loadProps(properties),
                                new StringSerializer(),
                                new StringSerializer());
                Admin admin = Admin.create(Utils.loadProps(properties))) {
            Background.until(() ->
                    Stream.of(first, second)
                            .allMatch(one -> one.printed().endsWith("partitions: 1\n")));
            order(producer, 0, 100);
            Background.until(() -> committed(admin) == 100);
            assertThat(List.of(billed(first), billed(second)))
                    .allMatch(share -> share.size() == 50);

            second.kill();
            order(producer, 100, 200);
            Background.until(() -> committed(admin) == 200);
            assertThat(Stream.concat(billed(first).stream(), billed(second).stream()))
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.range(0, 200).mapToObj(order -> "billed " + order).toList());
        }
    }

    private static void order(KafkaProducer<String, String> producer, int from, int to) {
        for (int order = from; order < to; order++) {
            var _ =
                    producer.send(
                            new ProducerRecord<>("spring", order % 2, null, String.valueOf(order)));
        }
    }

    private static long committed(Admin admin) {
        return admin
                .listConsumerGroupOffsets("billing")
                .partitionsToOffsetAndMetadata()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .values()
                .stream()
                .mapToLong(OffsetAndMetadata::offset)
                .sum();
    }

    private static List<String> billed(Program instance) {
        return instance.printed().lines().filter(line -> line.startsWith("billed")).toList();
    }

    /// Runs after the tests above, which therefore have no users file. The nodes keep running.
    @Nested
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    final class WithPasswords {

        private static final String PASSWORD = "grüne 鉛筆";
        private static final List<String> MECHANISMS =
                List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");

        private String advice;
        private String authority;

        @BeforeAll
        void addTwoUsersAtOnce() throws Exception {
            Files.writeString(
                    cluster.file("acl/policy.csv"),
                    "p, team, logs/team, produce\np, team, logs/team, consume\n",
                    StandardOpenOption.APPEND);
            run(PROGLOG, "topic", "create", "team");
            Program other = start("ink", List.of(PROGLOG, "user", "add", "other"));
            advice = start(PASSWORD + "\n", List.of(PROGLOG, "user", "add", "team")).result();
            other.result();
            assertThat(run(PROGLOG, "user", "list")).isEqualTo("other\nteam\n");
            authority = cluster.file("certs/ca.pem").toString();
        }

        /// The properties that `user add` has printed below `heading`, with the password.
        private String printed(String heading, String mechanism) {
            return advice.lines()
                    .dropWhile(line -> !line.contains(heading))
                    .skip(1)
                    .takeWhile(line -> line.startsWith(" "))
                    .map(line -> line.strip() + "\n")
                    .collect(Collectors.joining())
                    .replace("<password>", PASSWORD)
                    .replace("SCRAM-SHA-512", mechanism);
        }

        private Properties javaSettings(UnaryOperator<String> change) throws IOException {
            Properties settings = new Properties();
            settings.load(new StringReader(change.apply(printed("Java", "SCRAM-SHA-512"))));
            return settings;
        }

        private void assertHasWritten(String client) throws IOException {
            try (Clients team = Clients.connect(javaSettings(text -> text))) {
                assertThat(team.read("team"))
                        .map(ConsumerRecord::value)
                        .containsAll(MECHANISMS.stream().map(one -> client + " " + one).toList());
            }
        }

        @Test
        void javaLogsIn() throws Exception {
            for (String mechanism : MECHANISMS) {
                String module = mechanism.equals("PLAIN") ? "plain.Plain" : "scram.Scram";
                try (Clients team =
                        Clients.connect(
                                javaSettings(text ->
                                        text.replace("SCRAM-SHA-512", mechanism)
                                                .replace("scram.Scram", module)))) {
                    team.producer().send(new ProducerRecord<>("team", "java " + mechanism)).get();
                    assertThat(team.admin().listTopics().names().get()).containsExactly("team");
                }
            }
            assertHasWritten("java");
        }

        @Test
        void theOldPasswordFailsOnceTheCommandReturns() throws Exception {
            Properties other =
                    javaSettings(
                            text -> text.replace("\"team\"", "\"other\"").replace(PASSWORD, "ink"));
            try (Admin admin = Admin.create(other)) {
                assertThat(admin.listTopics().names().get()).isEmpty();
            }

            start("quill", List.of(PROGLOG, "user", "passwd", "other")).result();

            try (Admin admin = Admin.create(other)) {
                assertThatThrownBy(() -> admin.listTopics().names().get())
                        .hasCauseInstanceOf(SaslAuthenticationException.class);
            }
        }

        @Test
        void kcatLogsIn() throws Exception {
            cluster.require("kcat", "command -v kcat");
            for (String mechanism : MECHANISMS) {
                Path file =
                        Files.writeString(folder.resolve("team.conf"), printed("kcat", mechanism));
                start(
                                "kcat " + mechanism,
                                List.of("kcat", "-F", file.toString(), "-P", "-t", "team"))
                        .result();
            }
            assertHasWritten("kcat");
        }

        @Test
        void kafkaPythonLogsIn() throws Exception {
            cluster.require("python3-kafka", PYTHON + " -c 'import kafka'");
            start(PASSWORD, List.of(PYTHON, PROGRAMS + "log_in.py", servers, authority)).result();
            assertHasWritten("python");
        }

        @Test
        void kafkajsLogsIn() throws Exception {
            installKafkajs();
            start(PASSWORD, List.of("node", PROGRAMS + "log-in.cjs", servers, authority)).result();
            assertHasWritten("node");
        }

        @Test
        void thePromptAsksTwiceWithoutAnEcho() throws Exception {
            cluster.require("Python", "command -v " + PYTHON);
            Path file = folder.resolve("typed");
            List<String> command =
                    List.of(
                            PYTHON,
                            PROGRAMS + "type_at_prompts.py",
                            PROGLOG,
                            "user",
                            "add",
                            "--file=" + file,
                            "ann");
            Program mistyped = start("pencil\npensil\n", command);
            assertThat(mistyped.exitCode()).isEqualTo(2);
            assertThat(mistyped.printed()).contains("the passwords differ");
            assertThat(file).doesNotExist();

            assertThat(start("pencil\npencil\n", command).result())
                    .contains("added the user ann")
                    .doesNotContain("pencil");
        }
    }
}
