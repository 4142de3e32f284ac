package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.CorruptLogException;
import proglog.OffsetRange;
import proglog.consensus.jraft.snapshots.SavedSnapshot;
import proglog.consensus.jraft.snapshots.SnapshotFiles;
import proglog.consensus.jraft.snapshots.SnapshotState;
import proglog.storage.SealedStore;

/// The log of a received snapshot replaces a node's log only if it is whole and still needed.
final class StagedLogTest {

    private final SavedSnapshot snapshot;
    private final RaftLog log;
    private final Path staged;

    StagedLogTest(@TempDir Path root) throws IOException {
        this.snapshot = SavedSnapshot.take(root.resolve("leader"), 30);
        this.log = Logs.open(root.resolve("follower"));
        this.staged = root.resolve("follower/log.new");
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void isDeletedIfItsRecordsDoNotMatchTheState() throws IOException {
        snapshot.writeState(new SnapshotState(30, 3, 29, false));

        assertThatThrownBy(this::load)
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("entry 30: expected term 3 and 29 records");
        assertThat(staged).doesNotExist();
    }

    @Test
    void knowsTheSnapshotsOfAnEarlierProcessWhateverTheClockSays(@TempDir Path node)
            throws IOException {
        Path earlier = SavedSnapshot.take(node, 30).directory();
        Files.setLastModifiedTime(
                earlier.resolve(SavedSnapshot.store(1)),
                FileTime.from(Instant.now().plusSeconds(600)));

        try (RaftLog reopened = Logs.open(node)) {
            Path later = Files.createDirectory(earlier.resolveSibling("snapshot_40"));

            assertThat(reopened.staged().isInherited(earlier)).isTrue();
            assertThat(reopened.staged().isInherited(later)).isFalse();
        }
    }

    @Test
    void waitsForTheIndexOfItsOwnSnapshot() throws IOException {
        load();

        assertThat(log.staged().install(29)).isFalse();
        assertThat(log.staged().install(30)).isTrue();
        assertThat(log.nextIndex()).isEqualTo(31);
    }

    @Test
    void isDeletedAtTheIndexOfALaterSnapshot() throws IOException {
        load();

        assertThat(log.staged().install(31)).isFalse();
        assertThat(staged).doesNotExist();
        assertThat(log.nextIndex()).isEqualTo(1);
    }

    @Test
    void isPendingIfItEndsAtTheFirstIndexOfTheLog() throws IOException {
        log.staged().stage(snapshot.directory(), List.of(SavedSnapshot.store(1)), 1, 3, 1);

        assertThat(log.staged().isPending()).isTrue();
    }

    @Test
    void isInstalledByAnotherThreadThanTheOneThatKeptIt() throws IOException {
        load();
        log.staged().discardIfObsolete();

        var installing = new FutureTask<>(() -> log.staged().install(30));
        Thread.startVirtualThread(installing);

        assertThat(installing).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(true);
    }

    @Test
    void hasTheCompactedPartOfTheSnapshotButNotItsState() throws IOException {
        snapshot.compact(new OffsetRange(0, 10));

        load();

        assertThat(staged.resolve(SealedStore.NAME)).exists();
        assertThat(staged.resolve(SnapshotState.FILE)).doesNotExist();
    }

    @Test
    void isNotBuiltFromASnapshotThatHasLostItsCompactedPart() throws IOException {
        snapshot.writeState(new SnapshotState(30, 3, 30, true));

        assertThatThrownBy(this::load)
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("expected a compacted part");
        assertThat(staged).doesNotExist();
    }

    // The entries were waiting for a full disk when the snapshot came.
    @Test
    void leavesItsCompactedPartToALogThatCatchesUp() throws IOException {
        snapshot.compact(new OffsetRange(0, 20));
        Logs.append(log, 3, 25);
        load();

        Logs.append(log, 3, 5);
        log.staged().discardIfObsolete();

        assertThat(staged).doesNotExist();
        assertThat(compacted(log)).contains(new OffsetRange(0, 20));
    }

    @Test
    void givesAnEmptyLogItsCompactedPartBeforeTheStateIsRead() throws IOException {
        snapshot.compact(new OffsetRange(0, 20));

        load();
        assertThat(compacted(log)).contains(new OffsetRange(0, 20));

        assertThat(log.staged().install(30)).isTrue();
        assertThat(compacted(log)).contains(new OffsetRange(0, 20));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepsACompactedPartThatReachesFurtherThanItsOwn(boolean hasOne) throws IOException {
        if (hasOne) {
            snapshot.compact(new OffsetRange(0, 10));
        }
        compactOwn(new OffsetRange(0, 15));
        load();

        assertThat(log.staged().install(30)).isTrue();

        assertThat(compacted(log)).contains(new OffsetRange(0, 15));
    }

    @Test
    void dropsACompactedPartThatDoesNotReachItsFirstSegment() throws IOException {
        snapshot.deleteSegment(1);
        compactOwn(new OffsetRange(0, 9));
        load();

        assertThat(log.staged().install(30)).isTrue();

        assertThat(compacted(log)).isEmpty();
    }

    private void compactOwn(OffsetRange offsets) throws IOException {
        Logs.append(log, 3, 20);
        SavedSnapshot.writeCompacted(staged.resolveSibling("log"), offsets);
        log.front().load();
    }

    private static Optional<OffsetRange> compacted(RaftLog log) {
        return log.front().compacted().map(SealedStore::offsets);
    }

    private void load() throws IOException {
        new SnapshotFiles(log).load(snapshot.directory(), snapshot.names(), 30, 3).close();
    }
}
