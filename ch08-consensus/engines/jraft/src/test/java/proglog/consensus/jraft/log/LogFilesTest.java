package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.storage.SegmentedLogConfig;
import proglog.storage.StorageListener;

/// The files of the Raft log follow a change of settings, and a replacement leaves none behind.
final class LogFilesTest {

    private final Path directory;
    private final LogFiles files;

    LogFilesTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        var large = new RaftLogSettings(100_000, Long.MAX_VALUE, SegmentedLogConfig.FOREVER);
        this.files = LogFiles.open(directory, large, StorageListener.NONE);
    }

    @AfterEach
    void close() {
        files.close();
    }

    @Test
    void aNewSegmentSizeAppliesToTheNextAppends() {
        files.change(Logs.SMALL);

        assertHasSmallSegments();
    }

    @Test
    void aNewSegmentSizeOutlastsAReplacement() throws IOException {
        files.change(Logs.SMALL);

        replace();

        assertHasSmallSegments();
    }

    @Test
    void aReplacementDeletesTheOldLog() throws IOException {
        replace();

        assertThat(directory.resolve("log.old")).doesNotExist();
    }

    @Test
    void stagingBeginsWithoutTheFilesOfAnEarlierAttempt() throws IOException {
        Files.createFile(files.beginStaging().resolve("left"));

        assertThat(files.beginStaging()).isEmptyDirectory();
    }

    @Test
    void readsOfAClosedLogFailInEveryThread() {
        files.close();
        for (int i = 0; i < 2; i++) {
            var reading =
                    new FutureTask<>(() -> catchThrowable(() -> files.read(log -> log.read(1))));
            Thread.startVirtualThread(reading);

            assertThat(reading)
                    .succeedsWithin(Duration.ofSeconds(30))
                    .isInstanceOf(LogUnavailableException.class);
        }
    }

    private void replace() throws IOException {
        files.beginStaging();
        files.openStaged().close();
        files.replace();
    }

    private void assertHasSmallSegments() {
        for (int i = 0; i < 3; i++) {
            var _ = files.log().append(Bytes.wrap(new byte[1_500]));
        }
        assertThat(files.log().segments()).hasSizeGreaterThan(1);
    }
}
