package proglog.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Commands that run beside each other.
final class TurnTest {

    @TempDir private Path folder;
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    /// Takes the turn, and keeps it until its input ends.
    static final class OtherCommand {

        private OtherCommand() {}

        public static void main(String[] args) throws IOException {
            try (Turn _ = Turn.take(Path.of(args[0]), "build")) {
                System.out.println("taken");
                System.in.readAllBytes();
            }
        }
    }

    @Test
    void namesAnotherProcessUntilThatIsKilled() throws Exception {
        Process other =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-cp",
                                "target/classes" + File.pathSeparator + "target/test-classes",
                                OtherCommand.class.getName(),
                                folder.toString())
                        .start();
        try {
            assertThat(other.inputReader().readLine()).isEqualTo("taken");

            assertThatThrownBy(() -> take(Duration.ofMillis(200)))
                    .hasMessageStartingWith(
                            "another build (process %s) has not ended", other.pid());
            assertThat(said.toString(UTF_8)).containsOnlyOnce("waiting for another build");
        } finally {
            other.destroyForcibly().waitFor();
        }
        take(Duration.ofMinutes(1));
    }

    @Test
    void excludesOtherThreadsUntilTheOutermostIsClosed() {
        try (Turn _ = Turn.take(folder, "build")) {
            take(Duration.ZERO);

            assertThatThrownBy(CompletableFuture.runAsync(() -> take(Duration.ZERO))::join)
                    .hasCauseInstanceOf(LaunchException.class);
        }
        CompletableFuture.runAsync(() -> take(Duration.ZERO)).join();
    }

    private void take(Duration timeout) {
        PrintStream out = new PrintStream(said, true, UTF_8);
        Turn.take(folder, new Turn.Wait("build", out, Duration.ZERO, timeout)).close();
    }
}
