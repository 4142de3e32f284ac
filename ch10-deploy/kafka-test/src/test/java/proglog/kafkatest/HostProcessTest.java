package proglog.kafkatest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The life of the child process and of its files. Each test has a JVM of tests of its own.
@Tag("seconds")
@SuppressWarnings("NullAway.Init") // a test starts the processes that it needs
final class HostProcessTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir private Path temporary;
    private Process tests;
    private ProcessHandle host;

    /// Starts brokers and drops them. After a line of input it prints what a crash has left.
    static final class Tests {

        private Tests() {}

        public static void main(String[] arguments) throws IOException {
            TestBroker.start().close();
            String address = TestBroker.start().bootstrapServers();
            TestBroker.at(address).send("orders", "key", "pen");
            System.gc();
            System.out.println(address);
            System.in.read();
            TestBroker broker = TestBroker.at(address);
            Clients.await(() -> ProcessHandle.current().children().findAny().isEmpty());
            try {
                broker.brokers().kill(0); // returns when this JVM has seen the crash
            } catch (IllegalStateException crash) {
                System.out.println(crash.getMessage());
            }
            try {
                broker.reset();
            } catch (IllegalStateException crash) {
                System.out.println("failed: " + crash.getMessage());
            }
            System.out.println(
                    broker.bootstrapServers().equals(address) + " " + broker.records("orders"));
        }
    }

    private void start() throws IOException {
        tests =
                new ProcessBuilder(
                                Jdks.here().java().toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-Djava.io.tmpdir=" + temporary,
                                "-cp",
                                System.getProperty("java.class.path"),
                                Tests.class.getName())
                        .redirectErrorStream(true)
                        .start();
        assertThat(tests.inputReader(UTF_8).readLine()).matches(".*:\\d+");
        assertThat(tests.children()).as("one host for all brokers").hasSize(1);
        host = tests.children().findAny().orElseThrow();
    }

    @AfterEach
    void stop() {
        List<ProcessHandle> hosts = tests.children().toList();
        tests.destroyForcibly();
        hosts.forEach(one -> assertThat(one.onExit()).succeedsWithin(PATIENCE));
    }

    @Test
    void aCrashFailsTheTestWithTheServerLogAndSparesTheNextTest() throws IOException {
        start();

        host.destroyForcibly();
        tests.getOutputStream().close();

        assertThat(tests.inputReader(UTF_8).lines())
                .anyMatch(line -> line.startsWith("failed: the test broker has crashed"))
                .noneMatch(line -> line.contains(" INFO "))
                .contains("true [key=pen at 0:0]");
        Clients.await(() -> temporary.toFile().list().length == 0);
    }

    @Test
    void theHostAndItsFilesDoNotOutliveAKilledJvm() throws IOException {
        start();

        tests.toHandle().destroyForcibly();

        assertThat(host.onExit()).succeedsWithin(PATIENCE);
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void theNextHostDeletesTheFilesOfOneThatWasKilledWithItsJvm() throws IOException {
        start();
        startAndEndAnotherHost();
        assertThat(temporary).as("they are in use").isNotEmptyDirectory();
        for (ProcessHandle process : List.of(host, tests.toHandle())) {
            process.destroyForcibly();
            assertThat(process.onExit()).succeedsWithin(PATIENCE);
        }

        startAndEndAnotherHost();

        assertThat(temporary).isEmptyDirectory();
    }

    private void startAndEndAnotherHost() throws IOException {
        NodeDirectory other = NodeDirectory.create(temporary);
        other.lock().close();
        NodeDirectory.delete(other.path());
    }
}
