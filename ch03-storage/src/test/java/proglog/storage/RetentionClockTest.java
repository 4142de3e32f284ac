package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.OffsetRange;
import proglog.SettableClock;

/// A clock that jumps does not delete records.
final class RetentionClockTest {

    private static final Duration YEARS = Duration.ofDays(3650);
    private static final Duration WEEK = Duration.ofDays(7);

    private final SettableClock clock = new SettableClock();
    private final Instant begin = clock.instant();
    private final AtomicLong nanos = new AtomicLong();

    private boolean isOlder(RetentionClock judge) {
        return judge.isOlder(begin, WEEK, () -> begin);
    }

    @Test
    void ignoresAShortJump() {
        RetentionClock judge = new RetentionClock(clock, begin, nanos::get);

        clock.advance(YEARS);
        assertThat(isOlder(judge)).isFalse();
        nanos.addAndGet(Duration.ofMinutes(59).toNanos());
        assertThat(isOlder(judge)).isFalse();
        clock.advance(YEARS.negated());
        assertThat(isOlder(judge)).isFalse();
        clock.advance(YEARS);
        nanos.addAndGet(Duration.ofMinutes(59).toNanos());
        assertThat(isOlder(judge)).as("another jump").isFalse();
    }

    @Test
    void acceptsANewTimeAfterAnHour() {
        RetentionClock judge = new RetentionClock(clock, begin, nanos::get);
        clock.advance(YEARS);
        assertThat(isOlder(judge)).isFalse();

        nanos.addAndGet(Duration.ofMinutes(60).toNanos());

        assertThat(isOlder(judge)).isTrue();
        assertThat(isOlder(judge)).isTrue();
    }

    @Test
    void usesFileTimesForRecordsFromTheFuture() {
        RetentionClock judge = new RetentionClock(clock, begin.plus(YEARS), nanos::get);
        clock.advance(WEEK);
        clock.advance(Duration.ofMinutes(1));
        assertThat(judge.isOlder(begin.plus(YEARS), WEEK, () -> begin)).isFalse();

        nanos.addAndGet(SteadyTime.TRIAL.toNanos());
        clock.advance(SteadyTime.TRIAL);

        assertThat(judge.isOlder(begin.plus(YEARS), WEEK, () -> begin)).isTrue();
        assertThat(judge.isOlder(begin.plus(YEARS), WEEK, clock::instant)).isFalse();
    }

    /// The clock is ten years ahead while some records are appended, anywhere in a segment.
    @Test
    void keepsRecentRecordsAfterAJump(@TempDir Path directory) throws Exception {
        SegmentedLogConfig config =
                SegmentedLogConfig.defaults()
                        .withSegments(100_000, 2 * Index.ENTRY_BYTES)
                        .withRetention(Long.MAX_VALUE, WEEK);
        for (int ahead = 1; ahead <= 4; ahead++) {
            Path fresh = Files.createTempDirectory(directory, "log");
            try (SegmentedLog log = SegmentedLog.open(fresh, config, clock)) {
                LogFixture.append(log, "a", "b", "c", "d", "e");
                clock.advance(YEARS);
                for (int i = 0; i < ahead; i++) {
                    LogFixture.append(log, "ahead");
                }
                log.forgetOld();
                clock.advance(YEARS.negated());
                clock.advance(Duration.ofMinutes(5));
                LogFixture.append(log, "f", "g", "h");
                log.forgetOld();

                assertThat(log.offsets()).isEqualTo(new OffsetRange(0, 8 + ahead));
            }
            for (Path store : LogFixture.files(fresh, ".store")) {
                Files.setLastModifiedTime(store, FileTime.from(clock.instant()));
            }
            clock.advance(WEEK);
            clock.advance(Duration.ofMinutes(6));
            try (SegmentedLog log =
                    SegmentedLog.open(fresh, config, (ExpiryClock) clock::instant)) {
                assertThat(log.segments()).as("not for ten years").hasSize(1);
            }
        }
    }

    @Test
    void keepsRecordsWhenItIsOpenedWhileTheClockIsAhead(@TempDir Path directory) {
        SegmentedLogConfig config =
                SegmentedLogConfig.defaults()
                        .withSegments(100_000, 2 * Index.ENTRY_BYTES)
                        .withRetention(Long.MAX_VALUE, WEEK);
        try (SegmentedLog log = SegmentedLog.open(directory, config, clock)) {
            LogFixture.append(log, "a", "b", "c", "d", "e");
        }
        clock.advance(WEEK.plusDays(1));

        try (SegmentedLog log = SegmentedLog.open(directory, config, clock)) {
            assertThat(log.offsets().first()).isZero();
        }
    }

    @Test
    void keepsRecordsThatWereAppendedWhileTheClockWasBehind(@TempDir Path directory) {
        SegmentedLogConfig config =
                SegmentedLogConfig.defaults()
                        .withSegments(100_000, 2 * Index.ENTRY_BYTES)
                        .withRetention(Long.MAX_VALUE, WEEK);
        try (SegmentedLog log = SegmentedLog.open(directory, config, clock)) {
            clock.advance(Duration.ofDays(-8));
            LogFixture.append(log, "a", "b", "c", "d", "e");
            clock.advance(Duration.ofDays(8));

            log.expire();

            assertThat(log.offsets()).isEqualTo(new OffsetRange(0, 5));
            assertThat(log.read(0).appendedAt()).isAfterOrEqualTo(begin);
        }
    }

    @Test
    void ignoresTheFilesTimeForARecordThatTheClusterHasOnlyJustDated() {
        ExpiryClock cluster = () -> begin;
        RetentionClock judge = new RetentionClock(cluster, Instant.EPOCH);

        assertThat(judge.isOlder(begin.plusSeconds(1), WEEK, () -> begin.minus(YEARS))).isFalse();
    }
}
