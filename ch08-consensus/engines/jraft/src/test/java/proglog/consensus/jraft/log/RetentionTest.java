package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.OffsetOutOfRangeException;
import proglog.consensus.jraft.snapshots.SnapshotLinks;
import proglog.consensus.jraft.snapshots.Transfers;
import proglog.storage.SegmentInfo;
import proglog.storage.SegmentedLog;
import proglog.storage.SegmentedLogConfig;
import proglog.storage.StorageListener;

/// Old entries are deleted, but never one that Raft may need.
final class RetentionTest {

    private static final Duration EVER = Duration.ofSeconds(Long.MAX_VALUE);

    private final Path directory;

    RetentionTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void keepsEverythingUntilRaftReleasesIt() {
        try (RaftLog log = Logs.open(directory, new RaftLogSettings(2_000, 5_000, EVER))) {
            Logs.append(log, 1, 30);
            for (int i = 0; i < 30; i++) {
                Logs.append(log, 1, 5);
            }
            assertThat(log.firstIndex()).isEqualTo(1);

            log.releasePrefix(100);

            assertThat(log.firstIndex()).isBetween(50L, 99L);
            assertThat(log.term(99)).isEqualTo(1); // the last entry of the snapshot
        }
    }

    @Test
    void deletesAsTheLogGrows() {
        try (RaftLog log = Logs.open(directory, new RaftLogSettings(2_000, 5_000, EVER))) {
            for (int i = 0; i < 200; i++) {
                Logs.append(log, 1, 5);
                log.releasePrefix(log.nextIndex());
            }
            List<SegmentInfo> segments = log.read(SegmentedLog::segments);
            long first = log.firstIndex();
            assertThat((log.nextIndex() - first) * SizeLimit.MIN_BATCH_BYTES)
                    .isGreaterThanOrEqualTo(5_000);
            assertThat(
                            (log.nextIndex() - segments.get(1).offsets().first())
                                    * SizeLimit.MIN_BATCH_BYTES)
                    .isLessThan(5_000);
            assertThat(log.read(first).firstOffset()).isEqualTo(first - 1);
            assertThatThrownBy(() -> log.read(first - 1))
                    .isInstanceOf(OffsetOutOfRangeException.class);
            assertThatThrownBy(() -> log.indexOf(first - 2))
                    .isInstanceOf(OffsetOutOfRangeException.class)
                    .hasMessage("offset %s is outside [%s, 1000)".formatted(first - 2, first - 1));
            assertThat(log.indexOf(first - 1)).isEqualTo(first);
        }
    }

    @Test
    void deletesReleasedEntriesWhenTheLogGrowsLater() {
        try (RaftLog log = Logs.open(directory, new RaftLogSettings(2_000, 10_000, EVER))) {
            appendFives(log, 10);
            log.releasePrefix(51);
            assertThat(log.firstIndex()).isEqualTo(1);

            appendFives(log, 30);

            assertThat(log.firstIndex()).isBetween(2L, 50L);
        }
    }

    @Test
    void keepsTheNewestRecordsThatFitWhateverTheLimitsAndSizesWere() {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        List<Integer> sizes = new ArrayList<>();
        try (RaftLog log = Logs.open(directory)) {
            for (int round = 0; round < 12; round++) {
                log.change(new RaftLogSettings(1 + random.nextInt(20_000), Long.MAX_VALUE, EVER));
                for (int i = 0; i < 10; i++) {
                    sizes.add(100 + random.nextInt(i == 9 ? 30_000 : 1_000));
                    log.append(List.of(Logs.data(log.nextIndex(), 1, 1, 1, sizes.getLast())));
                }
                long first = log.firstIndex();
                long limit = 1L + random.nextInt(30_000);
                log.change(new RaftLogSettings(2_000, limit, EVER));
                expire(log);

                List<Integer> left = sizes.subList((int) log.firstIndex() - 1, sizes.size());
                if (log.firstIndex() > first) {
                    assertThat(left.stream().mapToLong(size -> size).sum())
                            .as("seed %s", seed)
                            .isGreaterThanOrEqualTo(limit);
                }
            }
            assertThat(log.firstIndex()).as("seed %s", seed).isGreaterThan(1);
        }
    }

    @Test
    void entriesWithoutRecordsPushNoRecordOut() {
        try (RaftLog log = Logs.open(directory, new RaftLogSettings(2_000, 5_000, EVER))) {
            Logs.append(log, 1, 5);
            for (int i = 0; i < 20; i++) {
                log.append(List.of(Logs.data(log.nextIndex(), 1, 0, 0, 1_000)));
            }
            expire(log);

            assertThat(log.firstIndex()).isEqualTo(1);
        }
    }

    @Test
    void cutsAHugeSegmentOfEarlierSettingsAndItsLinkInASnapshot() throws IOException {
        writeHugeSegment();
        Path snapshot = Files.createDirectories(directory.resolve("snapshots/snapshot_41"));
        try (RaftLog log = Logs.open(directory, new RaftLogSettings(100_000, 950_000, EVER))) {
            log.rollIfOverdue();
            log.append(List.of(Logs.noOp(41, 1)));
            var _ = log.files().linkTo(snapshot, 42);
            log.releasePrefix(42);
            assertThatThrownBy(() -> log.retention().cut(_ -> false))
                    .hasMessageContaining("no room to copy");
            assertThat(log.firstIndex()).isEqualTo(1);

            expire(log);
            var listedBefore = new LocalSnapshotMetaTable(new RaftOptions());
            StoreName.in(snapshot)
                    .forEach(store ->
                            listedBefore.addFile(store.name(), LocalFileMeta.getDefaultInstance()));
            listedBefore.setMeta(
                    SnapshotMeta.newBuilder()
                            .setLastIncludedIndex(41)
                            .setLastIncludedTerm(1)
                            .build());
            var links = new SnapshotLinks(directory.resolve("snapshots"), _ -> {});
            links.unlinkBefore(31);
            var _ = Transfers.begin(links, snapshot, listedBefore);

            assertThat(log.firstIndex()).isEqualTo(31);
            assertThat(log.read(31).firstOffset()).isEqualTo(30);
            assertThat(StoreName.in(snapshot)).map(StoreName::base).containsExactly(31L, 41L);
            assertThat(StoreName.among(listedBefore.listFiles())).isEqualTo(StoreName.in(snapshot));
        }
    }

    private void writeHugeSegment() {
        SegmentedLogConfig config = SegmentedLogConfig.defaults().withFirstOffset(1);
        try (SegmentedLog files = SegmentedLog.open(LogFiles.current(directory), config)) {
            LogEnd end = LogEnd.START;
            for (int index = 1; index <= 40; index++) {
                RaftEntry entry = end.next(Logs.data(index, 1, 1, 1, 100_000), Logs::measure);
                files.append(entry.value());
                end = LogEnd.after(entry);
            }
        }
    }

    @Test
    void waitsForTheTrimOfItsOwnerUnlessTheDiskIsFull() {
        try (RaftLog log = Logs.open(directory, new RaftLogSettings(2_000, 2_000, EVER))) {
            log.retention().awaitTrims(true);
            appendFives(log, 20);
            expire(log);
            long expired = log.retention().expiredOffset();
            assertThat(expired).isPositive();
            assertThat(log.firstIndex()).isEqualTo(1);

            log.front().trim(expired);
            appendFives(log, 20);
            expire(log);
            assertThat(log.firstIndex()).isEqualTo(expired + 1);

            log.retention().setDiskShort(true);
            expire(log);
            assertThat(log.firstIndex()).isGreaterThan(100);
        }
    }

    private static void expire(RaftLog log) {
        log.releasePrefix(log.nextIndex());
        log.retention().cut(_ -> true);
    }

    private static void appendFives(RaftLog log, int times) {
        for (int i = 0; i < times; i++) {
            Logs.append(log, 1, 5);
        }
    }

    @Test
    void callsItsListener() throws IOException {
        List<String> told = new CopyOnWriteArrayList<>();
        StorageListener listener =
                new StorageListener() {
                    @Override
                    public void synced(long bytes, long nanos) {
                        told.add("synced");
                    }

                    @Override
                    public void rolled(SegmentInfo full) {
                        told.add("full " + full.offsets());
                    }

                    @Override
                    public void dropped(SegmentInfo oldest) {
                        told.add("dropped " + oldest.offsets());
                    }
                };
        RaftLogSettings nothing = new RaftLogSettings(100, 1, EVER);
        try (RaftLog log =
                RaftLog.open(directory, nothing, Logs::measure, InstantSource.system(), listener)) {
            Logs.append(log, 1, 1);
            Logs.append(log, 1, 1);
            log.releasePrefix(3);
        }

        assertThat(told).contains("synced", "full [1, 2)", "dropped [1, 2)");
    }

    @Test
    void keepsTheNumberOfDeletedRecords() {
        RaftLogSettings nothing = new RaftLogSettings(100, 1, EVER);
        try (RaftLog log = Logs.open(directory, nothing)) {
            for (int i = 0; i < 50; i++) {
                Logs.append(log, 1, 1);
                log.releasePrefix(log.nextIndex());
            }
        }
        try (RaftLog log = Logs.open(directory, nothing)) {
            assertThat(log.nextOffset()).isEqualTo(50);
            assertThat(log.firstIndex()).isEqualTo(50);
            Logs.append(log, 2, 1);
            log.truncateSuffix(51);
            assertThat(log.nextOffset()).isEqualTo(50);
        }
    }

    @Test
    void deletesOldEntries() {
        Instant now = Instant.ofEpochSecond(0, 1_000_000);
        RaftLogSettings aMillisecond =
                new RaftLogSettings(2_000, Long.MAX_VALUE, Duration.ofNanos(999_800));
        try (RaftLog log = Logs.open(directory, aMillisecond, () -> now)) {
            for (int i = 0; i < 100; i++) {
                Logs.append(log, 1, 5); // entry i is of nanosecond i
            }
            log.releasePrefix(400);

            long first = log.firstIndex();
            assertThat(first).isBetween(150L, 201L);
        }
    }

    @Test
    void keepsCommandsWithoutATime() {
        RaftLogSettings aSecond = new RaftLogSettings(2_000, Long.MAX_VALUE, Duration.ofSeconds(1));
        try (RaftLog log = Logs.open(directory, aSecond)) {
            for (int i = 1; i <= 100; i++) {
                log.append(List.of(Logs.data(i, 1, 0, 0, 100)));
            }
            log.releasePrefix(101);

            assertThat(log.firstIndex()).isEqualTo(1);
        }
    }
}
