package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.LoggedLines;
import proglog.storage.SteadyTime;

final class ClockFileTest {

    private static final SteadyTime ON_TRIAL = new SteadyTime(1_000, 90_000_000, 60_000);

    @AutoClose private final LoggedLines logged = LoggedLines.of(ClockFile.class.getName());
    @TempDir private Path data;

    @Test
    void isMissingAtFirstAndThenKeepsATrial() {
        ClockFile file = new ClockFile(data);
        assertThat(file.read()).isEmpty();

        file.write(ON_TRIAL);

        assertThat(file.read()).contains(ON_TRIAL);
        assertThat(data.resolve("clock")).content().isEqualTo("1000 90000000 60000\n");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void isIgnoredWithAWarningIfItIsIncomplete() throws IOException {
        Files.writeString(data.resolve("clock"), "1 2 3");

        assertThat(new ClockFile(data).read()).isEmpty();

        assertThat(warnings()).singleElement().asString().endsWith("it is corrupt");
    }

    @Test
    void isIgnoredWithAWarningIfItIsUnreadable() throws IOException {
        Files.createDirectory(data.resolve("clock"));

        assertThat(new ClockFile(data).read()).isEmpty();

        assertThat(warnings()).singleElement().asString().startsWith("WARN cannot read ");
    }

    @Test
    void failedWritesKeepTheLastTimeAndWarnOnce() throws IOException {
        ClockFile file = new ClockFile(data);
        file.write(ON_TRIAL);
        Files.createDirectories(data.resolve("clock.tmp/obstacle"));

        file.write(SteadyTime.of(2_000));
        file.write(SteadyTime.of(3_000));

        assertThat(file.read()).contains(ON_TRIAL);
        assertThat(warnings()).singleElement().asString().startsWith("WARN cannot write ");
    }

    private List<String> warnings() {
        return logged.lines().stream().filter(line -> line.contains(data.toString())).toList();
    }
}
