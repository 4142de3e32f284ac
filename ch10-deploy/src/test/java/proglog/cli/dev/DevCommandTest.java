package proglog.cli.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import proglog.Background;
import proglog.JavaCommand;
import proglog.cli.Main;
import proglog.cli.TestCli;
import proglog.cli.node.ListeningProcess;
import proglog.cli.terminal.CommandContext;
import proglog.grpc.Parts;
import proglog.grpc.cli.Terminal;

@Tag("seconds")
final class DevCommandTest {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private final Parts parts = new Parts();
    private final StringWriter printed = new StringWriter();
    private final Map<String, String> environment = new HashMap<>();
    @TempDir private Path scratch;
    private TestCli cli;
    private int port;

    @BeforeEach
    void choosePorts() throws IOException {
        cli = TestCli.in(scratch.resolve("cluster"));
        port = cli.port() + 5;
        environment.put("PROGLOG_PORT", String.valueOf(cli.port()));
        environment.put("PROGLOG_CLUSTER_DIR", cli.directory().path().toString());
    }

    @AfterEach
    void stop() {
        parts.close();
    }

    private void start(String... options) throws IOException {
        DevCommand dev = new DevCommand(new CommandContext(environment, Terminal.system()));
        PrintWriter out = new PrintWriter(printed);
        new CommandLine(dev).setOut(out).setErr(out).parseArgs(options);
        var _ = dev.start(parts);
    }

    private Map<String, Object> client() {
        return new HashMap<>(Map.of("bootstrap.servers", "localhost:" + port));
    }

    private void produce(String topic, String value) throws Exception {
        try (var producer =
                new KafkaProducer<>(client(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    private List<String> consumeInGroup(String topic) {
        Map<String, Object> settings = client();
        settings.putAll(
                Map.of(
                        "group.id",
                        "billing",
                        "auto.offset.reset",
                        "earliest",
                        "fetch.max.wait.ms",
                        10));
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            List<String> values = new ArrayList<>();
            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMinutes(1))) {
                values.add(record.value());
            }
            consumer.commitSync();
            return values;
        }
    }

    private String get(String host, String path) throws IOException {
        try (Socket socket = new Socket(LOOPBACK, cli.port() + 3)) {
            String request =
                    "GET %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n"
                            .formatted(path, host);
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    void servesKafkasClientsTheCommandsAndTheConsole() throws Exception {
        start("--port", String.valueOf(port));

        assertThat(printed.toString())
                .contains("Kafka     localhost:" + port)
                .doesNotContain("warning", "--addr");
        produce("orders", "pen");
        var ink = new ByteArrayInputStream("ink\n".getBytes(UTF_8));
        assertThat(cli.run(ink, "produce", "--topic", "orders").exitCode()).isZero();
        assertThat(consumeInGroup("orders")).containsExactly("pen", "ink");
        try (Admin admin = Admin.create(client())) {
            admin.createTopics(List.of(new NewTopic("thrice", 2, (short) 3))).all().get();
        }
        if (NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null) {
            new Socket(InetAddress.ofLiteral("::1"), port).close();
        }
        assertThat(cli.run("consume", "--topic", "orders").records()).isEqualTo("pen\nink\n");
        assertThat(cli.run("topic", "list").printed()).contains("orders", "thrice");
        assertThat(cli.run("topic", "create", "returns", "-r", "3").printed())
                .contains("for 'returns' it is 1, not 3");
        assertThat(cli.run("groups").printed()).contains("billing");
        assertThat(cli.run("topic", "grow", "thrice", "--partitions", "3").exitCode()).isZero();
        for (String change :
                List.of(
                        "groups billing --topic orders --reset first",
                        "groups billing --delete --yes",
                        "positions --topic orders audit --reset first",
                        "positions --topic orders audit --delete")) {
            TestCli.Result result = cli.run(change.split(" "));
            assertThat(result.exitCode()).as(result.printed()).isZero();
            assertThat(result.changed()).isEqualTo("the cluster at 127.0.0.1:" + cli.port());
        }
        assertThat(cli.run("topic", "create", "__consumer_offsets").printed())
                .contains("Kafka reserves");
        assertThat(cli.run("rebalance").exitCode()).isZero();
        assertThat(cli.run("backup", "--to", scratch.resolve("backup").toString()).exitCode())
                .isZero();
        TestCli.Result status = cli.run("status");
        assertThat(status.printed()).containsPattern("dev-1 +127.0.0.1:\\d+ +leader");
        assertThat(status.exitCode()).isZero();
        assertThat(get("localhost", "/console/topics")).contains("200", "orders");
        assertThat(get("localhost", "/health/ready")).startsWith("HTTP/1.1 200");
        assertThat(get("rebound.example", "/logs/orders/records/0")).startsWith("HTTP/1.1 403");
    }

    @Test
    void givesOnlyAdviceThatItsUserCanFollow() throws Exception {
        environment.put("PROGLOG_MAX_LOG_COPIES", "1");
        start("--port=" + port);
        assertThat(cli.run("topic", "create", "one").exitCode()).isZero();

        assertThat(cli.run("topic", "create", "two").printed())
                .contains("PROGLOG_MAX_LOG_COPIES")
                .doesNotContain("add nodes");
        assertThat(cli.run("log", "move", "one", "--from", "dev-1").printed())
                .contains("single node");
        assertThat(cli.run("rebalance", "--without", "dev-1").printed()).contains("single node");
        try (Admin admin = Admin.create(client())) {
            assertThatThrownBy(() -> admin.describeAcls(AclBindingFilter.ANY).values().get())
                    .hasMessageContaining("proglog dev");
        }
    }

    @Test
    void tellsEachListenersClientsTheirOwnAddress() throws Exception {
        environment.put("KAFKA_LISTENERS", "A://:%s,B://:%s".formatted(port, port + 1));
        environment.put("KAFKA_ADVERTISED_LISTENERS", "B://127.0.0.1:" + (port + 1));
        start();

        for (String address : List.of("localhost:" + port, "127.0.0.1:" + (port + 1))) {
            assertThat(advertisedAt(address)).isEqualTo(address);
        }
    }

    @Test
    void tellsClientsTheAddressOfItsOption() throws Exception {
        start("--port=" + port, "--advertise-kafka-addr=127.0.0.1:" + port);

        assertThat(advertisedAt("localhost:" + port)).isEqualTo("127.0.0.1:" + port);
    }

    private static String advertisedAt(String address) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
            Node broker = admin.describeCluster().nodes().get().iterator().next();
            return broker.host() + ":" + broker.port();
        }
    }

    @Test
    @Tag("long")
    void reopensItsDirectoryOnOtherPortsAfterAKill() throws Exception {
        String data = "--data-dir=" + scratch.resolve("data");
        Process first = process("--port=" + port, data);
        produce("orders", "pen");
        assertThat(consumeInGroup("orders")).containsExactly("pen");
        assertThat(cli.run("dev", "--port=0", data).printed()).contains("another proglog dev");
        assertThat(ListeningProcess.of(port).stream())
                .allMatch(its -> its.command().endsWith("data"));
        first.destroyForcibly().waitFor();
        Path own = Files.createDirectory(scratch.resolve("data/certs"));

        port++;
        environment.put("PROGLOG_ADDR", "127.0.0.1:1");
        try (var _ = new ServerSocket(cli.port(), 1, LOOPBACK)) { // as by a cluster of `up`
            start("--port=" + port, data);
        }

        assertThat(own).exists();
        produce("orders", "ink");
        assertThat(consumeInGroup("orders")).containsExactly("ink");
        assertThat(printed.toString()).contains("another cluster until you unset PROGLOG_ADDR");
        String address = printed.toString().replaceFirst("(?s).*need --addr (\\S+).*", "$1");
        assertThat(cli.run("consume", "--topic=orders", "--addr=proglog:///" + address).records())
                .isEqualTo("pen\nink\n");
    }

    @Test
    void doesNotOpenAPortThatIsToHavePasswords() {
        environment.put("KAFKA_LISTENERS", "SASL_SSL://:" + port);

        assertThatThrownBy(() -> start("--port=" + port)).hasMessageContaining("SASL_SSL");
    }

    @Test
    void takesThePlaceOfTestcontainersStarterOnly() {
        String loop = "while [ ! -f /tmp/testcontainers_start.sh ]; do sleep 0.1; done; ";

        assertThat(DevCommand.insteadOfStarter("sh", "-c", loop + "/tmp/testcontainers_start.sh"))
                .containsExactly("dev", "--starter-script", "/tmp/testcontainers_start.sh");
        assertThat(DevCommand.insteadOfStarter("sh", "-c", "ls")).containsExactly("sh", "-c", "ls");
    }

    @Test
    @Tag("long")
    void leavesNothingBehindAfterASignal() throws Exception {
        Process dev = process("--port=0");
        assertThat(scratch.resolve("tmp")).isNotEmptyDirectory();

        dev.destroy();
        dev.waitFor();

        assertThat(scratch.resolve("tmp")).isEmptyDirectory();
    }

    @Test
    void namesATakenPortBeforeItMakesItsDirectory() throws IOException {
        try (var _ = new ServerSocket(port, 1, LOOPBACK)) {
            TestCli.Result result =
                    cli.run("dev", "--port=" + port, "--data-dir=" + scratch.resolve("data"));

            assertThat(result.exitCode()).isEqualTo(1);
            assertThat(result.printed())
                    .startsWith("proglog: cannot listen on 127.0.0.1:" + port)
                    .contains("--port")
                    .hasLineCount(1);
            assertThat(scratch.resolve("data")).doesNotExist();
        }
    }

    private Process process(String... options) throws IOException {
        List<String> command = new ArrayList<>(JavaCommand.of(Main.class, "dev"));
        command.add(1, "-Djava.io.tmpdir=" + Files.createDirectory(scratch.resolve("tmp")));
        command.addAll(List.of(options));
        Path said = scratch.resolve("said");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile());
        builder.environment().putAll(environment);
        Process process = parts.add(builder.start(), Process::destroyForcibly);
        Background.until(() -> text(said).contains("is ready") || !process.isAlive());
        assertThat(process.isAlive()).as(text(said)).isTrue();
        return process;
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
