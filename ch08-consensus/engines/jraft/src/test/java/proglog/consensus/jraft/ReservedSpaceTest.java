package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.consensus.jraft.log.RetainedLogs.sealSegment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.consensus.jraft.log.Logs;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.log.RetainedLogs;

/// The reserve is freed in two steps, and only if that helps retention.
final class ReservedSpaceTest {

    private static final long FOR_SNAPSHOT = 256 * 1024;
    private static final long WHOLE = 1536 * 1024;
    private static final long PLENTY = 8 * 1024 * 1024;

    private final Path directory;
    private final Path file;
    private final RaftLog log;

    ReservedSpaceTest(@TempDir Path directory) {
        this.log = RetainedLogs.open(directory);
        this.directory = directory;
        this.file = directory.resolve("room");
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void aDiskIsShortBelowEightMebibytes() {
        assertThat(withFree(PLENTY).isShort()).isFalse();
        assertThat(withFree(PLENTY - 1).isShort()).isTrue();
    }

    @Test
    void aDiskThatRejectsWritesIsShort() {
        log.retry().limitBy(Logs.quota(_ -> Optional.of("over quota")));
        log.retry().stop();
        assertThatThrownBy(() -> Logs.append(log, 1, 1)).hasMessage("over quota");

        assertThat(withFree(PLENTY).isShort()).isTrue();
    }

    @Test
    void reservesOnlyIfMoreStaysFreeThanItTakes() {
        withFree(2 * WHOLE).adjust();
        assertThat(file).doesNotExist();

        withFree(2 * WHOLE + 1).adjust();
        assertThat(file).hasSize(WHOLE);
    }

    @Test
    void keepsTheReserveOfAFullDiskWithNothingToDelete() {
        withFree(PLENTY).adjust();

        withFree(0).adjust();
        withFree(0).freeForSnapshot();

        assertThat(file).hasSize(WHOLE);
    }

    @Test
    void freesThePartOfTheLogBeforeThatOfTheSnapshot() throws Exception {
        sealSegment(log, 1, 60);
        log.front().trim(1);
        log.expire();
        withFree(PLENTY).adjust();
        assertThat(file).hasSize(WHOLE);
        ReservedSpace room = withFree(0);

        room.adjust();
        assertThat(file).hasSize(FOR_SNAPSHOT);

        try (var snapshot = Background.start(() -> sizeForSnapshot(room))) {
            assertThat(snapshot.result()).isZero();
        }
    }

    @Test
    void keepsTheReserveIfAFileFitsBesideASnapshot() {
        withFree(PLENTY).adjust();

        assertThat(withFree(FOR_SNAPSHOT + 100).makeRoom(100)).isTrue();
        assertThat(file).hasSize(WHOLE);
    }

    @Test
    void freesThePartOfTheLogOnlyIfAFileFitsThen() {
        withFree(PLENTY).adjust();
        ReservedSpace room = withFree(FOR_SNAPSHOT);

        assertThat(room.makeRoom(WHOLE - FOR_SNAPSHOT + 1)).isFalse();
        assertThat(file).hasSize(WHOLE);

        assertThat(room.makeRoom(WHOLE - FOR_SNAPSHOT)).isTrue();
        assertThat(file).hasSize(FOR_SNAPSHOT);
    }

    @Test
    void refillsAPartialReserve() throws IOException {
        Files.write(file, new byte[100]);

        withFree(PLENTY).adjust();

        assertThat(file).hasSize(WHOLE);
    }

    private long sizeForSnapshot(ReservedSpace room) throws IOException {
        room.freeForSnapshot();
        return Files.size(file);
    }

    private ReservedSpace withFree(long bytes) {
        return new ReservedSpace(new SizedDirectory(directory, bytes), log, false);
    }
}
