package proglog.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;

final class PidFileTest {

    private final ProcessHandle self = ProcessHandle.current();

    @TempDir private Path folder;

    @Test
    void findsTheStoredProcess() throws IOException {
        PidFile file = new PidFile(folder.resolve("pid"));

        file.write(self);

        assertThat(file.find()).contains(self);
    }

    @Test
    void worksInAnyLocale() throws IOException {
        Locale defaultTarget = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag("fa-IR"));
        try {
            PidFile file = new PidFile(folder.resolve("pid"));
            file.write(self);
            assertThat(file.find()).contains(self);
        } finally {
            Locale.setDefault(defaultTarget);
        }
    }

    @Test
    void ignoresAReusedProcessId() throws IOException {
        long earlier = self.info().startInstant().orElseThrow().minusSeconds(60).toEpochMilli();
        Path path = Files.writeString(folder.resolve("pid"), self.pid() + " " + earlier + "\n");

        assertThat(new PidFile(path).find()).isEmpty();
    }

    @Test
    void ignoresAnEndedProcess() throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                                "-version")
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        PidFile file = new PidFile(folder.resolve("pid"));
        file.write(process.toHandle());

        process.waitFor();

        assertThat(file.find()).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void ignoresAProcessThatHasEndedButIsNotReaped() throws IOException, InterruptedException {
        Process parent =
                new ProcessBuilder("sh", "-c", "sleep 120 & echo $!; exec sleep 120").start();
        try (var _ = ProcessControl.ofChild(parent)) {
            ProcessHandle child =
                    ProcessHandle.of(Long.parseLong(parent.inputReader().readLine())).orElseThrow();
            // The shell would reap its child, and sleep does not.
            Background.until(() ->
                    parent.info().commandLine().filter(line -> !line.contains("echo")).isPresent());
            PidFile file = new PidFile(folder.resolve("pid"));
            file.write(child);
            assertThat(file.find()).contains(child);

            assertThat(ProcessControl.of(child).stop(Duration.ofMinutes(1))).isTrue();

            assertThat(Path.of("/proc/" + child.pid())).exists();
            assertThat(file.find()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "12", "x y", "-1 5", "1 2 3", "99999999999999999999 0"})
    void ignoresADamagedFile(String text) throws IOException {
        Path path = Files.writeString(folder.resolve("pid"), text);

        assertThat(new PidFile(path).find()).isEmpty();
    }

    @Test
    void isEmptyWithoutAFile() throws IOException {
        assertThat(new PidFile(folder.resolve("pid")).find()).isEmpty();
    }

    @Test
    void findsNothingOnceItIsDeleted() throws IOException {
        PidFile file = new PidFile(folder.resolve("pid"));
        file.write(self);

        file.delete();

        assertThat(file.find()).isEmpty();
    }
}
