package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.OffsetRange;
import proglog.SettableClock;

/// Records go when they are too old, also when nothing follows them.
final class AgeLimitTest {

    private static final Duration AGE = Duration.ofHours(1);
    private static final SegmentedLogConfig CONFIG =
            SegmentedLogConfig.defaults().withRetention(Long.MAX_VALUE, AGE);

    private final SettableClock clock = new SettableClock();
    private final FaultyDisk disk = FaultyDisk.volatileDisk();
    private final Path directory;

    AgeLimitTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void deletesTheLastRecords() {
        try (SegmentedLog log = open(CONFIG)) {
            LogFixture.append(log, "a", "b", "c");
            clock.advance(AGE);
            log.expire();
            assertThat(log.offsets()).as("not older than that").isEqualTo(new OffsetRange(0, 3));

            clock.advance(Duration.ofMillis(1));
            log.expire();

            assertThat(log.offsets()).isEqualTo(new OffsetRange(3, 3));
            assertThat(LogFixture.store(directory, 0)).doesNotExist();
            LogFixture.append(log, "d");
        }
        try (SegmentedLog log = open(CONFIG)) {
            assertThat(log.offsets()).isEqualTo(new OffsetRange(3, 4));
        }
    }

    @Test
    void aFewRecordsADayDoNotKeepEachOther() {
        try (SegmentedLog log = open(CONFIG)) {
            for (int i = 0; i < 100; i++) {
                LogFixture.append(log, "record " + i);
                clock.advance(AGE.dividedBy(20));
                log.expire();
            }

            assertThat(log.offsets().first()).isBetween(100 - 20 - 4L, 100 - 20L);
            assertThat(log.segments()).hasSizeLessThan(12);
        }
    }

    @Test
    void appendsDoNotWaitForDeletions() throws Exception {
        CountDownLatch deleting = new CountDownLatch(1);
        CountDownLatch mayDelete = new CountDownLatch(1);
        try (SegmentedLog log = open(CONFIG)) {
            LogFixture.append(log, "old");
            log.roll();
            clock.advance(AGE.multipliedBy(2));
            disk.breakWith((operation, _, _) -> {
                if (operation == FaultyDisk.Operation.SYNC_DIRECTORY) {
                    deleting.countDown();
                    Background.until(() -> mayDelete.getCount() == 0);
                }
            });

            try (Background<?> thread = Background.start(Executors.callable(log::expire))) {
                assertThat(deleting.await(30, TimeUnit.SECONDS)).isTrue();
                LogFixture.append(log, "new");
                assertThat(log.offsets()).isEqualTo(new OffsetRange(1, 2));
                assertThat(LogFixture.store(directory, 0)).exists();
                mayDelete.countDown();
                thread.result();
            }

            assertThat(LogFixture.store(directory, 0)).doesNotExist();
        }
    }

    /// The thread of the log does the same by itself.
    @Test
    void needsNoCall() {
        try (SegmentedLog log = open(CONFIG.withRetention(Long.MAX_VALUE, Duration.ofSeconds(5)))) {
            LogFixture.append(log, "a");
            clock.advance(AGE);

            Background.until(() -> log.offsets().equals(new OffsetRange(1, 1)));
        }
    }

    private SegmentedLog open(SegmentedLogConfig config) {
        return SegmentedLog.open(
                disk, directory, config, (ExpiryClock) clock::instant, StorageListener.NONE);
    }
}
