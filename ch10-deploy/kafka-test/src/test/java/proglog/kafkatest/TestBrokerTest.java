package proglog.kafkatest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The life of the child process, and of its files.
@Tag("seconds")
final class TestBrokerTest {

    @Test
    void keepsItsSettingsItsDataAndItsAddressOverAKill() throws Exception {
        try (TestBroker broker = TestBroker.start(Map.of("num.partitions", "3"))) {
            Clients clients = new Clients(broker);
            String address = broker.bootstrapServers();
            clients.send("orders", "pen", Map.of());

            Fault fault = broker.on("Fetch").disconnect();

            broker.kill();
            assertThatIllegalStateException()
                    .isThrownBy(broker::removeFaults)
                    .withMessageContaining("restart()");
            broker.restart();

            fault.remove();
            assertThatIllegalStateException()
                    .isThrownBy(fault::hits)
                    .withMessageContaining("before kill()");
            assertThat(broker.bootstrapServers()).isEqualTo(address);
            assertThat(clients.values("orders")).containsExactly("pen");
            try (var producer = clients.producer(Map.of())) {
                assertThat(producer.partitionsFor("later")).hasSize(3);
            }
        }
    }

    @Test
    void aFailedStartShowsWhatTheNodeHasSaid() {
        assertThatIllegalStateException()
                .isThrownBy(() -> TestBroker.start(Map.of("num.partitions", "many")))
                .withMessageContainingAll("has not started", "num.partitions is 'many'");
    }

    @Test
    void aCrashFailsTheTestWithTheServerLogAndSparesTheNextTest() {
        List<ProcessHandle> others = ProcessHandle.current().children().toList();
        try (TestBroker broker = TestBroker.start()) {
            ProcessHandle node =
                    ProcessHandle.current()
                            .children()
                            .filter(one -> !others.contains(one))
                            .findAny()
                            .orElseThrow();
            NodeProcess run = broker.running();
            node.destroyForcibly();
            Clients.await(run::hasCrashed);

            assertThatIllegalStateException()
                    .isThrownBy(broker::reset)
                    .withMessageContainingAll("has crashed", "the node is ready");

            broker.createTopic("next", 1);
        }
    }

    /// Starts a broker, and waits to be killed.
    static final class Tests {

        private Tests() {}

        public static void main(String[] arguments) throws IOException {
            System.out.println(TestBroker.start().bootstrapServers());
            System.in.readAllBytes();
        }
    }

    @Test
    void theNodeAndItsFilesDoNotOutliveAKilledJvm(@TempDir Path temporary) throws IOException {
        Process tests = start(temporary);
        ProcessHandle node = tests.children().findAny().orElseThrow();

        tests.toHandle().destroyForcibly();

        assertThat(node.onExit()).succeedsWithin(Duration.ofMinutes(1));
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void theNextBrokerDeletesTheFilesOfOneThatWasKilledWithItsJvm(@TempDir Path temporary)
            throws IOException {
        Process tests = start(temporary);
        NodeDirectory.create(temporary).close();
        assertThat(temporary).as("they are in use").isNotEmptyDirectory();
        for (ProcessHandle process :
                List.of(tests.children().findAny().orElseThrow(), tests.toHandle())) {
            process.destroyForcibly();
            assertThat(process.onExit()).succeedsWithin(Duration.ofMinutes(1));
        }

        NodeDirectory.create(temporary).close();

        assertThat(temporary).isEmptyDirectory();
    }

    private static Process start(Path temporary) throws IOException {
        Process tests =
                new ProcessBuilder(
                                Jdks.here().java().toString(),
                                "-Djava.io.tmpdir=" + temporary,
                                "-cp",
                                System.getProperty("java.class.path"),
                                Tests.class.getName())
                        .redirectErrorStream(true)
                        .start();
        assertThat(tests.inputReader(UTF_8).readLine()).matches(".*:\\d+");
        return tests;
    }

    @Test
    void buildsThatRunSideBySideUnpackTheJarsOnce(@TempDir Path cache) throws IOException {
        List<CompletableFuture<NodeJars>> builds =
                Stream.generate(() -> new CompletableFuture<NodeJars>()).limit(3).toList();
        for (CompletableFuture<NodeJars> build : builds) {
            new Thread(
                            () -> {
                                try {
                                    build.complete(NodeJars.unpack(cache));
                                } catch (IOException failure) {
                                    build.completeExceptionally(failure);
                                }
                            })
                    .start();
        }

        Path unpacked = builds.get(0).join().directory();
        assertThat(builds)
                .allSatisfy(build -> assertThat(build.join().directory()).isEqualTo(unpacked));
        try (Stream<Path> all = Files.list(cache)) {
            assertThat(all).containsExactly(unpacked);
        }
        assertThat(unpacked).isDirectoryContaining("glob:**kafka-clients-*.jar");
    }
}
