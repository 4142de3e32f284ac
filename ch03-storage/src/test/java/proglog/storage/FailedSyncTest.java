package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Bytes;
import proglog.CommitLogException;

/// After a failed sync, the page cache has data that the disk lacks. A log that is opened again
/// must not rely on it.
class FailedSyncTest {

    private static final int MIB = 1024 * 1024;

    @TempDir Path directory;

    private final List<Bytes> acknowledged = new ArrayList<>();

    /// On an ext4 whose device fails for a while, and which is then mounted again.
    @Tag("external")
    @ParameterizedTest
    @CsvSource({"EVERY_APPEND, 67108864", "EVERY_APPEND, 300000", "ROLL, 1000000"})
    void losesNothingThatIsAcknowledgedAfterTheDiskIsBack(SyncPolicy sync, long storeBytes)
            throws IOException {
        RealDisks.require("mount", "umount", "truncate", "mkfs.ext4");
        SegmentedLogConfig config =
                SegmentedLogConfig.defaults().withSync(sync).withSegments(storeBytes, MIB);
        try (MountedDisk below = MountedDisk.tmpfs(directory.resolve("below"), 32 * MIB, 10)) {
            Path image = below.path().resolve("disk.img");
            MountedDisk.formatWithWrittenJournal(image, 200);
            try (MountedDisk disk = MountedDisk.ext4(directory.resolve("disk"), image)) {
                Path log = disk.path().resolve("log");
                appendUntilTheDiskFails(log, config, below);
                try (SegmentedLog again = SegmentedLog.open(log, config)) {
                    requireAcknowledged(again);
                    acknowledged.clear();
                    for (long i = 0; i < again.offsets().next(); i++) {
                        acknowledged.add(again.read(i).value());
                    }
                    append(again, 100);
                    append(again, 100_000);
                }
                assertThat(Files.exists(log)).isTrue();
            }

            try (MountedDisk disk = MountedDisk.ext4(directory.resolve("disk"), image);
                    SegmentedLog log = SegmentedLog.open(disk.path().resolve("log"), config)) {
                assertThat(log.offsets().next()).isEqualTo(acknowledged.size());
                requireAcknowledged(log);
            }
        }
    }

    private void appendUntilTheDiskFails(Path log, SegmentedLogConfig config, MountedDisk below)
            throws IOException {
        Path filler = below.path().resolve("filler");
        try (SegmentedLog failing = SegmentedLog.open(log, config)) {
            append(failing, 5_000);
            failing.sync();
            fill(filler);
            assertThatThrownBy(
                            () -> {
                                for (int i = 0; i < 100; i++) {
                                    append(failing, 3_000_000); // more than the journal
                                }
                            })
                    .isInstanceOf(CommitLogException.class);
        } catch (CommitLogException e) {
            assertThat(e).hasMessageContaining("closing"); // its last write was not synced
        }
        Files.delete(filler);
    }

    private static void fill(Path filler) {
        assertThatThrownBy(
                        () -> {
                            while (true) {
                                Files.write(
                                        filler,
                                        new byte[4096],
                                        StandardOpenOption.CREATE,
                                        StandardOpenOption.APPEND);
                            }
                        })
                .isInstanceOf(IOException.class);
    }

    private void append(SegmentedLog log, int bytes) {
        byte[] value = new byte[bytes];
        Arrays.fill(value, (byte) (1 + acknowledged.size()));
        log.append(Bytes.wrap(value));
        acknowledged.add(Bytes.wrap(value));
    }

    private void requireAcknowledged(SegmentedLog log) {
        for (int i = 0; i < acknowledged.size(); i++) {
            assertThat(log.read(i).value().equals(acknowledged.get(i))).as("value %d", i).isTrue();
        }
    }

    /// The same without a device, for machines where none can be created.
    @Test
    void rewritesDataThatTheDiskLacks() throws IOException {
        FaultyDisk disk = new FaultyDisk();
        Path store = LogFixture.store(directory, 0);
        try (SegmentedLog log = open(disk)) {
            LogFixture.append(log, "a", "b");
        }
        Object before = Files.readAttributes(store, "unix:ino").get("ino");
        disk.forget(store);

        try (SegmentedLog log = open(disk)) {
            assertThat(LogFixture.contents(log)).containsExactly("a", "b");
            LogFixture.append(log, "c");
        }

        assertThat(Files.readAttributes(store, "unix:ino").get("ino")).isNotEqualTo(before);
        try (SegmentedLog log = open(disk)) {
            assertThat(LogFixture.contents(log)).containsExactly("a", "b", "c");
        }
    }

    private SegmentedLog open(Disk disk) {
        return SegmentedLog.open(
                disk,
                directory,
                SegmentedLogConfig.defaults(),
                InstantSource.system(),
                StorageListener.NONE);
    }
}
