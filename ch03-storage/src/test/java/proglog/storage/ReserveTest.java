package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.CorruptLogException;
import proglog.OffsetRange;

/// The file of the active segment ends with zeros, which later appends replace.
final class ReserveTest {

    private static final String VALUE = "x".repeat(1000);
    private static final int FRAME_BYTES = Frame.OVERHEAD_BYTES + 4 + VALUE.length();

    private final FaultyDisk disk = FaultyDisk.volatileDisk();
    private final Path directory;

    ReserveTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void aFileHasZerosAfterItsRecordsWhileTheLogIsOpen() throws IOException {
        Path store = LogFixture.store(directory, 0);
        try (SegmentedLog log = open(SegmentedLogConfig.defaults())) {
            append(log, 10);
            assertThat(Files.size(store)).as("a small log").isEqualTo(bytes(log));

            append(log, 40);
            assertThat(Files.size(store)).isBetween(bytes(log) + 1, 2 * bytes(log));
            assertThat(LogFixture.contents(log)).hasSize(50);
        }
        assertThat(Files.size(store))
                .as("its records and a sync marker")
                .isEqualTo(StoreHeader.BYTES + 50L * FRAME_BYTES + Frame.OVERHEAD_BYTES);
    }

    @Test
    void aFullSegmentHasNone() throws IOException {
        try (SegmentedLog log = open(SegmentedLogConfig.defaults().withSegments(50_000, 10_000))) {
            append(log, 120);

            assertThat(log.segments()).hasSize(3);
            for (SegmentInfo full : log.segments().subList(0, 2)) {
                Path store = LogFixture.store(directory, full.offsets().first());
                assertThat(Files.size(store)).isEqualTo(full.bytes());
            }
        }
    }

    @Test
    void aKilledLogIsWhole(@TempDir Path other) throws IOException {
        Path killed = killedAfter(50, other);

        try (SegmentedLog log = SegmentedLog.open(killed, SegmentedLogConfig.defaults())) {
            append(log, 1);
            assertThat(LogFixture.contents(log)).hasSize(51).containsOnly(VALUE);
        }
    }

    /// A write of which only the first bytes, or only the last ones, have replaced the zeros.
    @Test
    void aTornWriteInItIsRemoved(@TempDir Path other) throws IOException {
        Path store = LogFixture.store(killedAfter(50, other), 0);
        byte[] whole = Files.readAllBytes(store);
        int last = StoreHeader.BYTES + 49 * FRAME_BYTES;
        for (int cut = 0; cut < FRAME_BYTES; cut += 53) {
            byte[] begun = whole.clone();
            Arrays.fill(begun, last + cut, last + FRAME_BYTES, (byte) 0);
            assertRecords(49, begun, store);
            byte[] ended = whole.clone();
            Arrays.fill(ended, last, last + cut + 4, (byte) 0);
            assertRecords(49, ended, store);
        }
    }

    @Test
    void damageBeforeItIsCorruption(@TempDir Path other) throws IOException {
        Path killed = killedAfter(50, other);
        LogFixture.flip(LogFixture.store(killed, 0), StoreHeader.BYTES + 48 * FRAME_BYTES + 70);

        assertThatThrownBy(() -> SegmentedLog.open(killed, SegmentedLogConfig.defaults()))
                .isInstanceOf(CorruptLogException.class);
    }

    @Test
    void appendsGoOnWithoutSpaceForIt() throws IOException {
        try (SegmentedLog log = open(SegmentedLogConfig.defaults())) {
            disk.breakWith((operation, _, bytes) -> {
                if (operation == FaultyDisk.Operation.WRITE && bytes > FRAME_BYTES) {
                    throw new IOException("No space left on device");
                }
            });
            append(log, 35);

            assertThat(Files.size(LogFixture.store(directory, 0))).isEqualTo(bytes(log));
            assertThat(LogFixture.contents(log)).hasSize(35);
            disk.heal();
        }
    }

    private Path killedAfter(int records, Path other) throws IOException {
        try (SegmentedLog log = open(SegmentedLogConfig.defaults())) {
            append(log, records);
            return LogFixture.copy(directory, other);
        }
    }

    private static void assertRecords(int records, byte[] content, Path store) throws IOException {
        Files.write(store, content);
        try (SegmentedLog log =
                SegmentedLog.open(store.resolveSibling(""), SegmentedLogConfig.defaults())) {
            assertThat(log.offsets()).isEqualTo(new OffsetRange(0, records));
        }
    }

    private static long bytes(SegmentedLog log) {
        return log.segments().getLast().bytes();
    }

    private static void append(SegmentedLog log, int count) {
        for (int i = 0; i < count; i++) {
            LogFixture.append(log, VALUE);
        }
    }

    private SegmentedLog open(SegmentedLogConfig config) {
        return LogFixture.open(disk, directory, config);
    }
}
