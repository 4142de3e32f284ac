package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import proglog.CorruptLogException;
import proglog.LogCursor;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.SettableClock;

/// [Roller#roll] also deletes old segments.
final class RetentionTest {

    /// One record of 100 bytes per segment. Each store has 192 bytes.
    private static final SegmentedLogConfig CONFIG =
            SegmentedLogConfig.defaults().withSegments(1, 120);

    // A roll has just begun an empty store of 32 bytes when it deletes old segments.
    private static final long ONE_SEGMENT = 192 + 32;
    private static final long TWO_SEGMENTS = 2 * 192 + 32;

    private static final String VALUE = "x".repeat(100);

    private final SettableClock clock = new SettableClock();
    private final FaultyDisk disk = FaultyDisk.volatileDisk();
    private final Path directory;

    RetentionTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void keepsEverythingByDefault() {
        try (SegmentedLog log = open(CONFIG)) {
            append(log, 10);
            clock.advance(Duration.ofDays(10_000));
            append(log, 1);

            assertThat(log.offsets()).isEqualTo(new OffsetRange(0, 11));
        }
    }

    @Test
    void deletesTheOldestSegmentsWhileTheLogIsTooLarge() {
        try (SegmentedLog log =
                open(CONFIG.withRetention(TWO_SEGMENTS, SegmentedLogConfig.FOREVER))) {
            append(log, 10);

            assertThat(log.offsets()).isEqualTo(new OffsetRange(7, 10));
            assertThatThrownBy(() -> log.read(6))
                    .isInstanceOf(OffsetOutOfRangeException.class)
                    .hasMessage("offset 6 is outside [7, 10)");
        }
    }

    @Test
    void keepsTheActiveSegmentWhateverItsSize() {
        try (SegmentedLog log = open(CONFIG.withRetention(0, SegmentedLogConfig.FOREVER))) {
            append(log, 3);

            assertThat(log.offsets()).isEqualTo(new OffsetRange(2, 3));
        }
    }

    @Test
    void deletesSegmentsWhoseLastRecordIsTooOld() {
        try (SegmentedLog log = open(CONFIG.withRetention(Long.MAX_VALUE, Duration.ofHours(1)))) {
            append(log, 2);
            clock.advance(Duration.ofMinutes(30));
            append(log, 2);
            clock.advance(Duration.ofMinutes(30));
            log.forgetOld();
            assertThat(log.offsets()).as("not older than that").isEqualTo(new OffsetRange(0, 4));

            clock.advance(Duration.ofMillis(1));
            append(log, 1);

            assertThat(log.offsets()).isEqualTo(new OffsetRange(2, 5));
            clock.advance(Duration.ofDays(1));
            log.forgetOld();
            assertThat(log.offsets()).isEqualTo(new OffsetRange(4, 5));
        }
    }

    @Test
    void keepsASegmentWhoseFirstRecordIsTooOldAndWhoseLastIsNot() {
        SegmentedLogConfig twoRecordsEach = SegmentedLogConfig.defaults().withSegments(200, 120);
        try (SegmentedLog log =
                open(twoRecordsEach.withRetention(Long.MAX_VALUE, Duration.ofHours(1)))) {
            append(log, 1);
            clock.advance(Duration.ofMinutes(40));
            append(log, 2);
            clock.advance(Duration.ofMinutes(40));
            log.forgetOld();
            assertThat(log.offsets()).isEqualTo(new OffsetRange(0, 3));

            clock.advance(Duration.ofMinutes(21));
            log.forgetOld();

            assertThat(log.offsets()).isEqualTo(new OffsetRange(2, 3));
        }
    }

    @Test
    void deletesOldSegmentsWhenItIsOpened() {
        SegmentedLogConfig config = CONFIG.withRetention(Long.MAX_VALUE, Duration.ofHours(1));
        try (SegmentedLog log = open(config)) {
            append(log, 3);
        }
        clock.advance(Duration.ofHours(2));

        try (SegmentedLog log = open(config)) {
            assertThat(log.offsets()).isEqualTo(new OffsetRange(2, 3));
        }
    }

    @Test
    void acceptsAnyAge() {
        SegmentedLogConfig config =
                CONFIG.withRetention(Long.MAX_VALUE, Duration.ofSeconds(Long.MAX_VALUE / 2));
        try (SegmentedLog log = open(config)) {
            append(log, 3);

            assertThat(log.offsets()).isEqualTo(new OffsetRange(0, 3));
        }
    }

    @Test
    void failsACursorWhoseNextRecordWasDeleted() throws Exception {
        try (SegmentedLog log =
                        open(CONFIG.withRetention(ONE_SEGMENT, SegmentedLogConfig.FOREVER));
                LogCursor cursor = log.follow(0)) {
            append(log, 1);
            assertThat(cursor.next().offset()).isZero();
            append(log, 5);

            assertThatThrownBy(cursor::next)
                    .isInstanceOf(OffsetOutOfRangeException.class)
                    .hasMessage("offset 1 is outside [4, 6)");
        }
    }

    @Test
    void retriesAFailedDeletion() throws IOException {
        SegmentedLogConfig config = CONFIG.withRetention(ONE_SEGMENT, SegmentedLogConfig.FOREVER);
        try (SegmentedLog log = open(config)) {
            append(log, 2);
            Path oldest = LogFixture.store(directory, 0);
            Path index = LogFixture.index(directory, 0);
            Files.delete(index);
            Path inTheWay = Files.createDirectories(index.resolve("in the way"));
            append(log, 1);
            assertThat(log.offsets()).as("appends still work").isEqualTo(new OffsetRange(1, 3));
            assertThat(oldest).exists();

            Files.delete(inTheWay);
            append(log, 1);

            assertThat(LogFixture.files(directory, ".store")).hasSize(2);
        }
    }

    @Test
    void appendsAlthoughTheOldestSegmentIsDamaged() throws IOException {
        SegmentedLogConfig config = CONFIG.withRetention(Long.MAX_VALUE, Duration.ofHours(1));
        try (SegmentedLog log = open(config)) {
            append(log, 3);
            LogFixture.flip(LogFixture.store(directory, 0), 100);
            clock.advance(Duration.ofHours(2));

            append(log, 2);

            assertThat(log.offsets()).as("its age is unknown").matches(r -> r.first() == 0);
            assertThatThrownBy(() -> log.read(0)).isInstanceOf(CorruptLogException.class);
            assertThat(log.read(1).value().length()).isEqualTo(100);
        }
    }

    /// If a mapped file becomes shorter, reads fail as if the disk could not read a sector.
    @Test
    @EnabledOnOs(OS.LINUX)
    void appendsAlthoughTheOldestSegmentCanNotBeRead() throws IOException {
        SegmentedLogConfig config = CONFIG.withRetention(Long.MAX_VALUE, Duration.ofHours(1));
        try (SegmentedLog log = open(config)) {
            append(log, 3);
            LogFixture.resize(LogFixture.store(directory, 0), 0);
            clock.advance(Duration.ofHours(2));

            append(log, 2);

            assertThat(log.offsets().next()).isEqualTo(5);
            assertThatThrownBy(() -> log.read(0))
                    .isInstanceOf(LogUnavailableException.class)
                    .hasMessageStartingWith("offset 0 could not be read from ");
            assertThat(log.read(4).value().length()).isEqualTo(100);
        }
    }

    private static void append(SegmentedLog log, int count) {
        for (int i = 0; i < count; i++) {
            LogFixture.append(log, VALUE);
        }
    }

    private SegmentedLog open(SegmentedLogConfig config) {
        return SegmentedLog.open(
                disk, directory, config, (ExpiryClock) clock::instant, StorageListener.NONE);
    }
}
