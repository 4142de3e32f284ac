package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.consensus.Measure;
import proglog.consensus.jraft.log.Logs;
import proglog.consensus.jraft.log.NewEntry;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.log.RaftLogSettings;
import proglog.consensus.jraft.snapshots.SnapshotLinks;
import proglog.storage.DurableFiles;
import proglog.storage.ExpiryClock;
import proglog.storage.SegmentInfo;
import proglog.storage.StorageListener;

/// Records go when they are too old, also when nothing follows them.
final class ExpiryTest {

    private static final Duration AGE = Duration.ofHours(1);
    private static final RaftLogSettings SETTINGS =
            new RaftLogSettings(1_000_000, Long.MAX_VALUE, AGE);

    private static final int PATIENCE = 3;

    private final Path directory;
    private final RaftLog log;
    private final Expiry expiry;
    private final List<String> steps = new ArrayList<>();
    private Instant now = Instant.ofEpochSecond(1_000);
    private long snapshot; // the last entry in the last one

    ExpiryTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.log =
                RaftLog.open(
                        directory,
                        SETTINGS,
                        _ -> new Measure(1, TimeUnit.SECONDS.toNanos(now.getEpochSecond())),
                        (ExpiryClock) () -> now,
                        StorageListener.NONE);
        this.expiry =
                new Expiry(
                        log,
                        new ReservedSpace(directory, log, false),
                        new Expiry.Steps() {
                            @Override
                            public void proposeEntry() {
                                steps.add("entry");
                                log.append(List.of(Logs.noOp(log.nextIndex(), 1)));
                            }

                            @Override
                            public void release(long index) {
                                steps.add("snapshot");
                                snapshotAsJRaft();
                            }

                            @Override
                            public void unlinkBefore(long index) throws IOException {
                                new SnapshotLinks(
                                                Files.createDirectories(
                                                        directory.resolve("snapshots")),
                                                _ -> {})
                                        .unlinkBefore(index);
                            }
                        },
                        () -> PATIENCE,
                        Optional.empty());
    }

    // JRaft releases the entries before the previous snapshot, and those before the last one when a
    // snapshot of the same entry is asked for again.
    private void snapshotAsJRaft() {
        long last = log.nextIndex() - 1;
        long previous = snapshot;
        if (last > previous) {
            try {
                Path target = Files.createDirectories(links(last));
                log.read(files -> files.linkTo(target, last + 1));
                DurableFiles.deleteDirectory(links(previous));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        snapshot = last;
        log.releasePrefix(previous + 1);
    }

    private Path links(long last) {
        return directory.resolve("snapshots").resolve("snapshot_" + last);
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void looksAtAnEntryWhoseAppendHasNotReturnedYet() {
        log.append(List.of(Logs.data(1, 1, 1, 0, 60)));
        Bytes second = Logs.encode(log, Logs.data(2, 1, 1, 0, 60));
        var _ = log.read(files -> files.append(second));
        now = now.plus(AGE);

        log.rollIfOverdue();

        assertThat(log.segments()).hasSize(2);
    }

    @Test
    void deletesTheLastRecordsWhenNothingFollows() throws IOException {
        log.append(List.of(Logs.noOp(1, 1))); // the first entry of a leader has no time
        append(5);
        expiry.check();
        now = now.plus(AGE);
        expiry.check();
        assertThat(steps).as("not older than that").isEmpty();

        now = now.plusSeconds(1);
        for (int i = 0; i < 10; i++) {
            expiry.check();
        }

        assertThat(log.firstIndex()).isGreaterThan(5);
        assertThat(log.header(log.firstIndex()).firstOffset()).as("deleted records").isEqualTo(5);
        try (Stream<Path> left = Files.walk(directory)) {
            assertThat(left.filter(path -> path.endsWith("00000000000000000001.store"))).isEmpty();
        }
        append(1);
        assertThat(log.nextOffset()).isEqualTo(6);
    }

    @Test
    void isQuietWhenNothingIsOld() {
        append(5);
        for (int i = 0; i < 2 * PATIENCE + 1; i++) {
            expiry.check();
        }

        assertThat(steps).as("for a follower that was away").containsExactly("entry");
    }

    @Test
    void aFewRecordsADayDoNotKeepEachOther() {
        for (int i = 0; i < 30; i++) {
            append(1);
            now = now.plus(AGE.dividedBy(9));
            expiry.check();
        }
        for (int i = 0; i < 5; i++) {
            expiry.check();
        }

        Instant oldest = Instant.ofEpochSecond(0, log.header(log.firstIndex()).timeNanos());
        assertThat(Duration.between(oldest, now)).isLessThan(AGE.plus(AGE.dividedBy(4)));
        assertThat(log.segments()).extracting(SegmentInfo::offsets).hasSizeLessThan(16);
    }

    @Test
    void aFirstSegmentWithoutRecordsKeepsNoLaterOne() {
        log.append(List.of(Logs.noOp(1, 1)));
        log.read(files -> {
            files.roll();
            return files;
        });
        append(5);

        now = now.plus(AGE).plusSeconds(1);
        for (int i = 0; i < 10; i++) {
            expiry.check();
        }

        assertThat(log.header(log.firstIndex()).firstOffset()).as("deleted records").isEqualTo(5);
    }

    @Test
    void addsNoEntriesToALogThatNeverHadARecord() {
        log.append(List.of(Logs.noOp(1, 1)));
        for (int i = 0; i < 2 * PATIENCE + 1; i++) {
            expiry.check();
        }

        assertThat(steps).isEmpty();
    }

    private void append(int count) {
        List<NewEntry> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            entries.add(Logs.data(log.nextIndex() + i, 1, 1, 0, 60));
        }
        log.append(entries);
    }
}
