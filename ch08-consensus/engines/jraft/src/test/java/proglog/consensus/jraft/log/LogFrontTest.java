package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.consensus.jraft.log.RetainedLogs.compact;
import static proglog.consensus.jraft.log.RetainedLogs.sealSegment;
import static proglog.consensus.jraft.log.RetainedLogs.writeCompacted;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.storage.SealedStore;

/// The compacted part reaches to the first segment, whatever replaces it.
final class LogFrontTest {

    private final Path directory;
    private final LogFront front;
    private final RaftLog log;

    LogFrontTest(@TempDir Path directory) {
        this.log = RetainedLogs.open(directory);
        this.directory = directory;
        this.front = log.front();
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void endsAtTheLaterOfTheCompactedPartAndTheTrim() throws IOException {
        var _ = compact(log, 5);
        front.trim(3);
        assertThat(front.trimmed()).isEqualTo(3);
        assertThat(front.end()).isEqualTo(5);

        front.trim(7);
        assertThat(front.end()).isEqualTo(7);
    }

    @Test
    void replacesAndClosesTheExpectedPart() throws IOException {
        Logs.append(log, 1, 5);
        SealedStore before = compact(log, 2);

        assertThat(replace(Optional.of(before), 4)).isTrue();

        assertThat(front.end()).isEqualTo(4);
        assertThat(front.lock().isLocked()).isFalse();
        assertClosed(before);
    }

    @Test
    void aReaderWhosePartWasClosedGetsTheNextOne() throws Exception {
        var _ = compact(log, 1);
        AtomicBoolean isOver = new AtomicBoolean();
        FutureTask<Void> reader = new FutureTask<>(() -> readUntil(isOver), null);
        Thread.ofPlatform().start(reader);

        try {
            for (long offset = 2; offset < 20; offset++) {
                assertThat(replace(front.compacted(), offset)).isTrue();
            }
        } finally {
            isOver.set(true);
        }

        reader.get();
    }

    private void readUntil(AtomicBoolean isOver) {
        while (!isOver.get()) {
            SealedStore part = front.compacted().orElseThrow();
            try {
                var _ = part.read(part.summaryPosition());
            } catch (IOException _) {
                assertThat(front.compacted().orElseThrow()).isNotSameAs(part);
            }
        }
    }

    @Test
    void failsTheNodeIfNoPartCanBeOpenedAfterAFailedRename() throws IOException {
        SealedStore before = compact(log, 2);
        Files.delete(front.file());
        Files.createDirectory(front.file());

        assertThatThrownBy(() -> replace(Optional.of(before), 4)).isInstanceOf(IOException.class);

        assertThat(log.failure()).isCompleted();
        assertThat(front.end()).isEqualTo(2);
        assertThatThrownBy(() -> front.deleteIfBefore(3))
                .isInstanceOf(LogUnavailableException.class);
    }

    @Test
    void closesItsPartBeforeAnInstalledLogMovesTheDirectory() throws IOException {
        SealedStore before = compact(log, 2);
        writeCompacted(stagedPart(), 4);

        log.writer().installStaged(0);

        assertClosed(before);
        assertThat(front.end()).isEqualTo(4);
    }

    @Test
    void keepsAPartThatTheCallerHasNotSeen() throws IOException {
        Logs.append(log, 1, 5);
        SealedStore before = compact(log, 2);

        assertThat(replace(Optional.empty(), 4)).isFalse();
        assertThat(front.compacted()).containsSame(before);
    }

    @Test
    void rejectsAPartThatEndsBeforeTheFirstSegment() throws IOException {
        sealSegment(log, 2, 60);
        Logs.append(log, 1, 1);
        log.files().truncatePrefix(3);

        assertThat(replace(Optional.empty(), 1)).isFalse();
        assertThat(replace(Optional.empty(), 2)).isTrue();
    }

    @Test
    void closesWithItsLog() throws IOException {
        SealedStore part = compact(log, 2);

        log.close();

        assertClosed(part);
        assertThat(front.lock().isLocked()).isFalse();
        assertThat(replace(Optional.of(part), 4)).isFalse();
    }

    @Test
    void findsThePartAfterARestart() throws IOException {
        var _ = compact(log, 2);
        log.close();

        try (RaftLog reopened = Logs.open(directory)) {
            assertThat(reopened.front().end()).isEqualTo(2);
        }
    }

    @Test
    void deletesThePartOnlyIfAGapWouldFollowIt() throws IOException {
        SealedStore part = compact(log, 2);
        front.deleteIfBefore(2);
        assertThat(front.compacted()).containsSame(part);

        front.deleteIfBefore(3);

        assertThat(front.compacted()).isEmpty();
        assertThat(front.file()).doesNotExist();
    }

    @Test
    void takesThePartOfAnInstalledLog() throws IOException {
        writeCompacted(stagedPart(), 4);

        log.writer().installStaged(0);

        assertThat(front.end()).isEqualTo(4);
    }

    @Test
    void closesAnInstalledLogWhosePartIsCorrupt() throws IOException {
        Files.write(stagedPart(), new byte[200]);

        assertThatThrownBy(() -> log.writer().installStaged(0))
                .isInstanceOf(CorruptLogException.class);
        assertThatThrownBy(log::segments).isInstanceOf(LogUnavailableException.class);
    }

    private Path stagedPart() throws IOException {
        try (RaftLog other = Logs.open(directory.resolve("other"))) {
            Logs.append(other, 2, 5);
        }
        return Files.move(directory.resolve("other/log"), directory.resolve("log.new"))
                .resolve(SealedStore.NAME);
    }

    private boolean replace(Optional<SealedStore> expected, long offset) throws IOException {
        Path next = directory.resolve("part-" + offset);
        writeCompacted(next, offset);
        return front.replace(log, expected, next);
    }

    private static void assertClosed(SealedStore part) {
        assertThatThrownBy(() -> part.read(part.summaryPosition())).isInstanceOf(IOException.class);
    }
}
