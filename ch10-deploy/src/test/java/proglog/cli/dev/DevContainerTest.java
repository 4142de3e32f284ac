package proglog.cli.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import proglog.FreePorts;
import proglog.cli.TestCli;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.Parts;
import proglog.grpc.cli.Terminal;

/// `dev` as the image runs it, with a directory in the place of the container's file system.
@Tag("seconds")
final class DevContainerTest {

    private static final Pattern PORT = Pattern.compile(":\\d+");

    private final Parts parts = new Parts();
    private final StringWriter printed = new StringWriter();
    private final Map<String, String> environment = new HashMap<>();
    @TempDir private Path root;
    private TestCli cli;
    private String address;

    @BeforeEach
    void makeTheContainer() throws IOException {
        cli = TestCli.in(root.resolve("cluster"));
        address = "127.0.0.1:" + (cli.port() + 5);
        Files.createDirectories(root.resolve("var/lib/proglog"));
        environment.put("PROGLOG_CONTAINER", "true");
        environment.put("PROGLOG_PORT", String.valueOf(cli.port()));
        environment.put("PROGLOG_CLUSTER_DIR", cli.directory().path().toString());
        environment.put("KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://" + address);
    }

    @AfterEach
    void stop() {
        parts.close();
    }

    private void start(String... options) throws IOException {
        DevCommand dev =
                new DevCommand(
                        new CommandContext(environment, Terminal.system()), new Volumes(root));
        List<String> all = new ArrayList<>(List.of(options));
        all.add("--bind-addr=127.0.0.1");
        PrintWriter out = new PrintWriter(printed);
        new CommandLine(dev).setOut(out).setErr(out).parseArgs(all.toArray(String[]::new));
        var _ = dev.start(parts);
    }

    private Admin admin() {
        return parts.add(Admin.create(Map.of("bootstrap.servers", address)), Admin::close);
    }

    private void produce(String value) throws Exception {
        try (var producer =
                new KafkaProducer<>(
                        Map.of("bootstrap.servers", address),
                        new StringSerializer(),
                        new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", value)).get();
        }
    }

    private static Config config(Admin admin, ConfigResource resource) throws Exception {
        return Objects.requireNonNull(
                admin.describeConfigs(List.of(resource)).all().get().get(resource));
    }

    private static List<String> shown(Config config, String... names) {
        return Stream.of(names)
                .map(config::get)
                .map(one -> one.value() + " " + one.source())
                .toList();
    }

    @Test
    void keepsItsDataOnTheVolumeOfTheLogDirectory() throws Exception {
        VolumesTest.mount(root, "/volume");
        environment.put("KAFKA_LOG_DIRS", "/volume/logs");
        start();
        produce("pencils");
        parts.close();
        DevDirectory.delete(root.resolve("var")); // as by the removal of the container

        start();

        assertThat(cli.run("consume", "--topic", "orders").records()).isEqualTo("pencils\n");
    }

    @Test
    void keepsItsDataUnderTheStartCommandOfTestcontainers() throws Exception {
        environment.remove("KAFKA_ADVERTISED_LISTENERS");
        String script = "export KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://%s\n".formatted(address);
        String option = "--starter-script=" + Files.writeString(root.resolve("start.sh"), script);
        start(option);
        produce("pencils");
        parts.close();

        start(option);

        assertThat(cli.run("consume", "--topic", "orders").records()).isEqualTo("pencils\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KAFKA_LOG_DIRS", "PROGLOG_DATA_DIR"})
    void keepsItsDataWhereAVariableSaysOutsideAContainer(String variable) throws Exception {
        environment.remove("PROGLOG_CONTAINER");
        environment.put(variable, root.resolve("named").toString());
        environment.put("KAFKA_HOME", "/opt/kafka");
        start();
        produce("pencils");
        parts.close();

        start();

        assertThat(cli.run("consume", "--topic", "orders").records()).isEqualTo("pencils\n");
        assertThat(printed.toString())
                .contains("data      " + root.resolve("named"))
                .doesNotContain("no effect");
    }

    private void mount(String... lines) throws IOException {
        Path folder = Files.createDirectories(root.resolve("mnt/shared/config"));
        Files.write(folder.resolve("server.properties"), List.of(lines));
    }

    @Test
    void takesAMountedFileBelowTheVariablesAndTheOptions() throws Exception {
        mount(
                "process.roles=broker,controller",
                "node.id=1",
                "num.partitions = 3 ",
                "authorizer.class.name=",
                "group.max.size=3",
                "log.retention.hours=1",
                "log.dirs=/logs");
        environment.put("KAFKA_GROUP_MAX_SIZE", "2147483647");
        environment.put("KAFKA_LOG_RETENTION_HOURS", "2");

        start("--data-dir=" + root.resolve("chosen"));

        produce("pencils");
        Admin admin = admin();
        assertThat(admin.describeTopics(List.of("orders")).allTopicNames().get().values())
                .singleElement()
                .satisfies(topic -> assertThat(topic.partitions()).hasSize(3));
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
        assertThat(config(admin, topic).get("retention.ms").value()).isEqualTo("7200000");
        assertThat(printed.toString().lines())
                .contains(
                        "proglog: these have no effect: node.id in server.properties",
                        "data      " + root.resolve("chosen"));
    }

    @ParameterizedTest
    @CsvSource({
        "listeners=SASL_SSL://:9093, asks for SASL_SSL",
        "listener.security.protocol.map=PLAINTEXT:SSL, asks for SSL",
        "authorizer.class.name=Standard, authorizer.class.name in server.properties is rejected"
    })
    void doesNotOpenWhatAMountedFileProtects(String line, String reason) throws IOException {
        mount(line);

        assertThatThrownBy(this::start).hasMessageContaining(reason);
    }

    // Docker makes one for a file that the host lacks.
    @Test
    void rejectsADirectoryInThePlaceOfTheFile() throws IOException {
        Path file = Files.createDirectories(root.resolve("mnt/shared/config/server.properties"));

        assertThatThrownBy(this::start).hasMessageStartingWith("cannot read " + file);
    }

    @ParameterizedTest
    @CsvSource({
        "PROGLOG_ADMIN_TRUST_LOCAL, false, proglog serve",
        "PROGLOG_ACL_POLICY_FILE, policy.csv, proglog serve",
        "PROGLOG_USERS_FILE, users.scram, proglog serve",
        "PROGLOG_KAFKA_LISTENERS, SSL://:9093, Kafka's own",
        "PROGLOG_ADMIN_PORT, 1, --rpc-port",
        "PROGLOG_DATA_DIR, data, KAFKA_LOG_DIRS are the same setting",
        "PROGLOG_RETAIN_AEG, 1h, PROGLOG_RETAIN_AGE"
    })
    void rejectsAVariableThatItWouldNotFollow(String variable, String value, String advice) {
        environment.put("KAFKA_LOG_DIRS", "/logs");
        environment.put(variable, value);

        assertThatThrownBy(this::start).hasMessageContainingAll(variable, advice);
    }

    @Test
    void doesNotHideTheDataOfItsOwnVolume() throws IOException {
        DevDirectory.kept(root.resolve("var/lib/proglog/dev")).close();
        VolumesTest.mount(root, "/volume");
        mount("log.dirs=/volume");
        assertThatThrownBy(this::start).hasMessageContaining("server.properties would hide");

        environment.put("PROGLOG_DATA_DIR", root.resolve("named").toString());
        mount();
        assertThatThrownBy(this::start).hasMessageContaining("PROGLOG_DATA_DIR would hide");
    }

    @Test
    void rejectsAQuorumOfThreeBeforeItMakesItsDirectory() {
        environment.put("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@a:9093,2@b:9093,3@c:9093");

        assertThatThrownBy(this::start)
                .hasMessageContainingAll("KAFKA_CONTROLLER_QUORUM_VOTERS", "proglog up");
        assertThat(root.resolve("var/lib/proglog")).isEmptyDirectory();
    }

    @Test
    void givesNewTopicsItsDefaultsWithoutCreationOnFirstUse() throws Exception {
        environment.put("KAFKA_NUM_PARTITIONS", "3");
        environment.put("KAFKA_AUTO_CREATE_TOPICS_ENABLE", "false");
        environment.put("KAFKA_MESSAGE_MAX_BYTES", "200");
        environment.put("KAFKA_CFG_LOG_RETENTION_HOURS", "2");
        start();
        Admin admin = admin();
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
        var declared = new NewTopic("orders", Optional.empty(), Optional.empty());

        assertThat(admin.createTopics(List.of(declared)).numPartitions("orders").get())
                .isEqualTo(3);

        assertThatThrownBy(() -> produce("x".repeat(200)))
                .hasCauseInstanceOf(RecordTooLargeException.class);
        assertThat(shown(config(admin, topic), "max.message.bytes", "retention.ms"))
                .containsExactly("200 STATIC_BROKER_CONFIG", "7200000 STATIC_BROKER_CONFIG");
        var raise =
                new AlterConfigOp(
                        new ConfigEntry("max.message.bytes", "900"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(topic, List.of(raise))).all().get();
        produce("x".repeat(200));
        assertThat(
                        shown(
                                config(admin, new ConfigResource(ConfigResource.Type.BROKER, "1")),
                                "num.partitions",
                                "auto.create.topics.enable",
                                "message.max.bytes",
                                "log.retention.hours",
                                "group.initial.rebalance.delay.ms"))
                .map(text -> text.replace(" STATIC_BROKER_CONFIG", ""))
                .containsExactly("3", "false", "200", "2", "0");
    }

    static List<Named<List<String>>> composeFiles() throws IOException {
        try (InputStream in = DevContainerTest.class.getResourceAsStream("compose-variables.txt")) {
            return Stream.of(new String(in.readAllBytes(), UTF_8).split("\n\n"))
                    .skip(1)
                    .map(block -> block.lines().toList())
                    .map(lines -> Named.of(lines.getFirst(), lines.subList(1, lines.size())))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("composeFiles")
    @Tag("long")
    void startsWithTheVariablesOfAPublishedComposeFile(List<String> lines) throws IOException {
        Iterator<Integer> free = FreePorts.row(4).iterator();
        Map<String, String> ports = new HashMap<>();
        Path volume = root.resolve("var/lib/proglog");
        for (String line : lines) {
            String[] sides = line.split("=", 2);
            if (sides[0].equals("volume")) {
                volume = VolumesTest.mount(root, sides[1]);
            } else if (sides[0].endsWith("_LISTENERS")) {
                environment.put(
                        sides[0],
                        PORT.matcher(sides[1])
                                .replaceAll(port ->
                                        ports.computeIfAbsent(
                                                port.group(), _ -> ":" + free.next())));
            } else {
                environment.put(sides[0], sides[1]);
            }
        }

        start();

        assertThat(printed.toString()).contains("data      " + volume, "the node is ready");
    }
}
