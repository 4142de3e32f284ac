package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A JVM believes what the shim tells it; one serves all tests.
@TestInstance(Lifecycle.PER_CLASS)
final class ShimTest {

    private Shim shim;
    private Process process;
    private PrintWriter in;
    private BufferedReader out;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        RequiredCapabilities.require();
        shim = Shim.open(Shim.compile(directory), directory.resolve("control"));
        ProcessBuilder builder =
                new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ShimmedProcess.class.getName(),
                        directory.resolve("file").toString());
        builder.environment().putAll(shim.environment(directory.toRealPath()));
        process = builder.start();
        in = new PrintWriter(process.outputWriter(), true);
        out = process.inputReader();
    }

    @AfterEach
    void leaveAlone() throws IOException {
        shim.hangWrites(false);
        shim.failReads(false);
        shim.refuseDescriptors(false);
        shim.failSyncs(false);
        shim.slowSyncs(Duration.ZERO);
        shim.setClockAhead(Duration.ZERO);
    }

    @AfterAll
    void stop() {
        if (process != null) {
            process.destroyForcibly();
        }
    }

    private record Said(long second, String outcome, long millis) {}

    private Said ask() throws IOException {
        return ask("sync");
    }

    private Said ask(String call) throws IOException {
        in.println(call);
        return answer();
    }

    private Said answer() throws IOException {
        String[] words = out.readLine().split(" ");
        return new Said(Long.parseLong(words[0]), words[1], Long.parseLong(words[2]));
    }

    @Test
    void doesNothingByDefault() throws IOException {
        Said logFile = ask();

        assertThat(logFile.outcome()).isEqualTo("done");
        assertThat(logFile.second()).isCloseTo(Instant.now().getEpochSecond(), within());
    }

    @Test
    void letsTheTimeOfDayLeapAndComeBack() throws IOException {
        shim.setClockAhead(Duration.ofHours(1));
        assertThat(ask().second()).isCloseTo(Instant.now().getEpochSecond() + 3600, within());

        shim.setClockAhead(Duration.ofMillis(-3_600_500));
        assertThat(ask().second()).isCloseTo(Instant.now().getEpochSecond() - 3600, within());

        shim.setClockAhead(Duration.ZERO);
        assertThat(ask().second()).isCloseTo(Instant.now().getEpochSecond(), within());
    }

    @Test
    void letsSyncsFail() throws IOException {
        shim.failSyncs(true);
        assertThat(ask().outcome()).isEqualTo("failed");

        shim.failSyncs(false);
        assertThat(ask().outcome()).isEqualTo("done");
    }

    @Test
    void letsSyncsTakeLong() throws IOException {
        shim.slowSyncs(Duration.ofMillis(200));

        assertThat(ask().millis()).isGreaterThanOrEqualTo(200);
    }

    @Test
    void letsReadsOfTheDataFail() throws IOException {
        assertThat(ask("read").outcome()).isEqualTo("done");

        shim.failReads(true);

        assertThat(ask("read").outcome()).isEqualTo("failed");
        assertThat(ask("write").outcome()).isEqualTo("done");
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", "connect"})
    void refusesNewDescriptors(String call) throws IOException {
        assertThat(ask(call).outcome()).isEqualTo("done");

        shim.refuseDescriptors(true);

        assertThat(ask(call).outcome()).isEqualTo("failed");
        assertThat(ask("write").outcome()).isEqualTo("done");
    }

    @ParameterizedTest
    @ValueSource(strings = {"write", "sync"})
    void letsWritesHangUntilTheFaultEnds(String call) throws Exception {
        shim.hangWrites(true);
        assertThat(ask("read").outcome()).isEqualTo("done");

        in.println(call);
        FutureTask<Said> answer = new FutureTask<>(this::answer);
        boolean hasAnswered = Thread.ofVirtual().start(answer).join(Duration.ofMillis(300));
        shim.hangWrites(false);

        assertThat(answer.get().outcome()).isEqualTo("done");
        assertThat(hasAnswered).isFalse();
    }

    private static org.assertj.core.data.Offset<Long> within() {
        return org.assertj.core.api.Assertions.within(60L);
    }
}
