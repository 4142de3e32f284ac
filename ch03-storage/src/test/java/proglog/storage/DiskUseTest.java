package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.LogCursor;
import proglog.LogUnavailableException;
import proglog.storage.FaultyDisk.Operation;

/// What a log reads, syncs and keeps open, which its records do not show.
final class DiskUseTest {

    private record Call(Operation operation, String file, long bytes) {}

    private final FaultyDisk disk = FaultyDisk.volatileDisk();
    private final List<Call> calls = new CopyOnWriteArrayList<>();

    @TempDir private Path directory;

    private SegmentedLog open(SegmentedLogConfig config) {
        disk.breakWith((operation, path, bytes) ->
                calls.add(
                        new Call(
                                operation,
                                path.getFileName().toString().replaceFirst("^0{19}", ""),
                                bytes)));
        return LogFixture.open(disk, directory, config);
    }

    private List<Call> all(Operation operation) {
        return calls.stream().filter(call -> call.operation() == operation).toList();
    }

    @Test
    void readsOnlyTheStartOfALargeValue() {
        try (SegmentedLog log = open(SegmentedLogConfig.defaults())) {
            log.reset(5);
            LogFixture.append(log, "a".repeat(100_000), "b".repeat(100_000));
            calls.clear();

            assertThat(log.readStart(6, 3).toUtf8()).isEqualTo("bbb");

            assertThat(all(Operation.READ))
                    .containsExactly(
                            new Call(
                                    Operation.READ,
                                    "5.store",
                                    Frame.OVERHEAD_BYTES + Frame.RECORD_OVERHEAD_BYTES + 3));
        }
    }

    @Test
    void syncsAFullSegmentAndTheNameOfTheNext() {
        try (SegmentedLog log = open(SegmentedLogConfig.defaults().withSync(SyncPolicy.ROLL))) {
            LogFixture.append(log, "a");
            calls.clear();

            log.roll();

            assertThat(all(Operation.FORCE))
                    .extracting(Call::file)
                    .contains("0.store", "0.index", "1.store.tmp");
            assertThat(all(Operation.SYNC_DIRECTORY)).isNotEmpty();
        }
    }

    @Test
    void syncsEachThingOnceWhenItOpensALogAgain() {
        ThreeSegments.write(directory);

        open(ThreeSegments.CONFIG).close();

        assertThat(all(Operation.SYNC_DIRECTORY))
                .extracting(Call::file)
                .containsExactly(directory.getFileName().toString());
    }

    @Test
    void syncsTheNamesOfItsFirstSegmentOnlyAfterAnInterruptedChange() throws IOException {
        SegmentFiles first = new SegmentFiles(directory, 0);
        try (SegmentedLog log = SegmentedLog.open(directory, ThreeSegments.CONFIG)) {
            log.append(Bytes.utf8("a"));
        }
        open(ThreeSegments.CONFIG).close();
        assertThat(all(Operation.SYNC_DIRECTORY)).isEmpty();

        Files.delete(first.index());
        open(ThreeSegments.CONFIG).close();
        assertThat(all(Operation.SYNC_DIRECTORY)).hasSize(1);

        Path marker = directory.resolve("unsynced-" + first.temporary().getFileName());
        Files.createFile(marker);
        open(ThreeSegments.CONFIG).close();
        assertThat(all(Operation.SYNC_DIRECTORY)).hasSize(2);
        assertThat(marker).doesNotExist();
    }

    @Test
    void syncsTheNamesThatItFinds() throws IOException {
        ThreeSegments.write(directory);
        Files.delete(directory.resolve(DirectoryLock.NAME)); // as before the first sync

        open(ThreeSegments.CONFIG).close();

        assertThat(all(Operation.SYNC_DIRECTORY))
                .extracting(Call::file)
                .contains(
                        directory.getFileName().toString(),
                        directory.resolveSibling("").getFileName().toString());
    }

    @Test
    void closesItsFilesAfterARepairAndATruncation() throws IOException {
        ThreeSegments files = ThreeSegments.write(directory);
        Files.delete(files.index(0));
        disk.forget(files.store(6));

        try (SegmentedLog log = open(ThreeSegments.CONFIG)) {
            log.append(Bytes.utf8("a"));
            log.truncateSuffix(7);
        }

        assertThat(disk.openFiles()).isZero();
    }

    @Test
    void closesItsFilesIfASealedSegmentIsCorrupt() throws IOException {
        ThreeSegments files = ThreeSegments.write(directory);
        Files.delete(files.index(3));
        files.flip(files.store(3), 94);

        assertOpeningFailsAndLeavesNoFileOpen();
    }

    @Test
    void closesItsFilesIfTheLastSegmentIsCorrupt() {
        ThreeSegments files = ThreeSegments.write(directory);
        files.flip(files.store(6), 94);

        assertOpeningFailsAndLeavesNoFileOpen();
    }

    @Test
    void closesItsFilesIfAStoreHasAnotherName() {
        ThreeSegments files = ThreeSegments.write(directory);
        files.swap(files.store(0), files.store(3));

        assertOpeningFailsAndLeavesNoFileOpen();
    }

    private void assertOpeningFailsAndLeavesNoFileOpen() {
        assertThatThrownBy(() -> open(ThreeSegments.CONFIG))
                .isInstanceOf(CorruptLogException.class);
        assertThat(disk.openFiles()).isZero();
    }

    @Test
    void aCursorWithLentMemoryReadsOnIfItCannotOpenAFile() throws InterruptedException {
        ThreeSegments.write(directory);
        try (SegmentedLog log = open(ThreeSegments.CONFIG);
                LogCursor cursor = log.follow(0, ByteBuffer::allocate)) {
            var first = log.read(0);
            disk.fail(Operation.OPEN, "Too many open files");

            assertThat(cursor.next()).isEqualTo(first);
        }
    }

    @Test
    void aCursorWithLentMemoryClosesEachStoreThatItHasRead() throws InterruptedException {
        ThreeSegments.write(directory);
        try (SegmentedLog log = open(ThreeSegments.CONFIG)) {
            int before = disk.openFiles();

            try (LogCursor cursor = log.follow(0, ByteBuffer::allocate)) {
                for (int offset = 0; offset < 7; offset++) {
                    assertThat(cursor.next().offset()).isEqualTo(offset);
                }
            }

            assertThat(disk.openFiles()).isEqualTo(before);
        }
    }

    @Test
    void writesNothingAfterAFailedTruncation() {
        ThreeSegments.write(directory);
        try (SegmentedLog log = open(ThreeSegments.CONFIG)) {
            assertThat(log.isWritable()).isTrue();
            disk.fail(Operation.SYNC_DIRECTORY, "Input/output error");

            assertThatThrownBy(() -> log.truncateSuffix(4))
                    .isInstanceOf(LogUnavailableException.class);

            disk.heal();
            assertThat(log.isWritable()).isFalse();
        }
    }

    @Test
    void writesNothingAfterAFailedSyncInTheBackground() {
        try (SegmentedLog log = open(SegmentedLogConfig.defaults().withSync(SyncPolicy.INTERVAL))) {
            log.append(Bytes.utf8("a"));
            disk.fail(Operation.FORCE, "Input/output error");

            Background.until(() -> !log.isWritable());

            disk.heal();
            assertThatThrownBy(() -> log.append(Bytes.utf8("b")))
                    .isInstanceOf(LogUnavailableException.class);
        }
    }
}
