package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import proglog.loadbalance.Proglog;
import proglog.test.ProglogNode;

/// The examples in Node and Python append to a topic, and read it.
///
/// Without its language's tools, a test is skipped; with `REQUIRE_NODE=true` or
/// `REQUIRE_PYTHON=true` in the environment it fails instead.
@Tag("external")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a shell looks for the tools")
final class ExampleClientsTest {

    private static final String TOPIC = "greetings";
    private static final String PLUGIN = "/usr/bin/grpc_python_plugin";

    private static ProglogNode node;
    private static Proglog client;

    private final Path root = Repository.enclosing().root().toAbsolutePath();
    private final String logProtos = root.resolve("ch04-grpc/src/main/proto").toString();
    private final String topicProtos = root.resolve("ch09-loadbalance/src/main/proto").toString();

    @TempDir private Path directory;

    @BeforeAll
    static void start() {
        node = ProglogNode.start();
        client = node.connect();
    }

    @BeforeEach
    void createTopic() {
        client.logs().create(TOPIC);
    }

    @AfterEach
    void deleteTopic() {
        client.logs().delete(TOPIC);
    }

    @AfterAll
    static void stop() {
        client.close();
        node.close();
    }

    @Test
    void nodeAppendsAndReads() throws IOException, InterruptedException {
        require("command -v node && command -v npm", "REQUIRE_NODE", "install Node.js 26");
        copy("examples/clients/node/client.js");
        copy("ch04-grpc/src/test/node/package.json");
        copy("ch04-grpc/src/test/node/package-lock.json");
        run("npm", "ci", "--ignore-scripts", "--prefer-offline", "--no-audit");

        assertGreets(
                "hello from Node",
                "node",
                "client.js",
                address().replace("127.0.0.1", "localhost"),
                certificates(),
                logProtos,
                topicProtos);
    }

    @Test
    void pythonAppendsAndReads() throws IOException, InterruptedException {
        // Debian's packages are for Debian's Python, which need not be the first one.
        String python = succeeds("python3 -c 'import grpc'") ? "python3" : "/usr/bin/python3";
        require(
                "test -x %s && %s -c 'import grpc'".formatted(PLUGIN, python),
                "REQUIRE_PYTHON",
                "apt-get install python3-grpcio protobuf-compiler-grpc");
        copy("examples/clients/python/client.py");
        run(
                "protoc",
                "--plugin=protoc-gen-grpc_python=" + PLUGIN,
                "--proto_path=" + logProtos,
                "--proto_path=" + topicProtos,
                "--python_out=.",
                "--grpc_python_out=.",
                "log/v1/log.proto",
                "cluster/v1/cluster.proto",
                "logs/v1/logs.proto");

        assertGreets("hello from Python", python, "client.py", address(), certificates());
    }

    private void assertGreets(String greeting, String... command)
            throws IOException, InterruptedException {
        assertThat(run(command).lines()).containsExactly("0 " + greeting);
        assertThat(run(command).lines()).containsExactly("0 " + greeting, "1 " + greeting);
        assertThat(client.log(TOPIC).read(1).message().value().toUtf8()).isEqualTo(greeting);
    }

    private static String address() {
        return node.target().replace("proglog:///", "");
    }

    private static String certificates() {
        return node.certificates().toString();
    }

    private void copy(String file) throws IOException {
        Path source = root.resolve(file);
        Files.copy(source, directory.resolve(source.getFileName()));
    }

    private void require(String script, String variable, String advice)
            throws IOException, InterruptedException {
        if (!succeeds(script)) {
            String missing = "a tool is missing: " + advice;
            if ("true".equals(System.getenv(variable))) {
                fail("%s, and %s=true forbids to skip this", missing, variable);
            }
            Assumptions.abort(missing);
        }
    }

    private boolean succeeds(String script) throws IOException, InterruptedException {
        return Outcome.of(directory, Map.of(), List.of("sh", "-c", script)).exitCode() == 0;
    }

    private String run(String... command) throws IOException, InterruptedException {
        Outcome outcome = Outcome.of(directory, Map.of(), List.of(command));
        assertThat(outcome.exitCode()).as(outcome.printed()).isZero();
        return outcome.printed();
    }
}
