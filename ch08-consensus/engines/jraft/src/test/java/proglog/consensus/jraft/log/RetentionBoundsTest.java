package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.consensus.jraft.log.RetainedLogs.compact;
import static proglog.consensus.jraft.log.RetainedLogs.limitAge;
import static proglog.consensus.jraft.log.RetainedLogs.limitSize;
import static proglog.consensus.jraft.log.RetainedLogs.sealSegment;
import static proglog.storage.SegmentedLogConfig.FOREVER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.CorruptLogException;
import proglog.storage.RetentionClock;
import proglog.storage.SealedStore;

/// Where retention ends a segment, and up to which entry it deletes.
final class RetentionBoundsTest {

    private final RaftLog log;

    RetentionBoundsTest(@TempDir Path directory) {
        this.log = RetainedLogs.open(directory);
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void aTrimLimitsALogWithoutOtherLimits() {
        assertThat(log.retention().isLimited()).isFalse();

        log.front().trim(1);

        assertThat(log.retention().isLimited()).isTrue();
    }

    @Test
    void deletesOnlySealedSegmentsThatAreTrimmedCompletely() {
        sealSegment(log, 2, 60);
        sealSegment(log, 2, 60);
        Logs.append(log, 1, 2);

        assertThat(firstIndexAfterTrim(1)).isEqualTo(1);
        assertThat(firstIndexAfterTrim(2)).isEqualTo(3);
        assertThat(firstIndexAfterTrim(3)).isEqualTo(3);
        assertThat(firstIndexAfterTrim(6)).isEqualTo(5);
        assertThat(log.retention().backlog().exists()).isFalse();
    }

    @Test
    void keepsASegmentWithoutRecordsIfNothingIsTrimmed() {
        log.append(List.of(Logs.noOp(1, 1)));
        log.files().roll();
        Logs.append(log, 1, 1);
        limitSize(log, 100_000);

        assertThat(firstIndexAfterTrim(0)).isEqualTo(1);
    }

    @Test
    void deletesTheCompactedPartWithTheFirstRecordAfterIt() throws IOException {
        sealSegment(log, 1, 60);
        sealSegment(log, 1, 60);
        Logs.append(log, 1, 1);
        SealedStore part = compact(log, 1);

        assertThat(firstIndexAfterTrim(0)).isEqualTo(2);
        assertThat(log.front().compacted()).containsSame(part);

        assertThat(firstIndexAfterTrim(2)).isEqualTo(3);
        assertThat(log.front().compacted()).isEmpty();
    }

    @Test
    void cutsAnOversizeSegmentOnceAQuarterOfItIsTrimmed() throws IOException {
        sealSegment(log, 6, 200_000);
        Logs.append(log, 1, 1);
        var _ = compact(log, 1);
        log.retention().awaitTrims(true);
        limitSize(log, 1_000);

        assertThat(firstIndexAfterTrim(1)).isEqualTo(1);
        assertThat(firstIndexAfterTrim(2)).isEqualTo(3);
        assertThat(log.front().compacted()).isEmpty();
        assertThat(log.front().lock().isLocked()).isFalse();
    }

    @Test
    void reportsExpiredRecordsUntilTheyAreTrimmed() {
        sealSegment(log, 2, 60);
        Logs.append(log, 1, 1);
        log.retention().awaitTrims(true);
        limitSize(log, 1);
        log.expire();
        assertThat(log.retention().expiredOffset()).isEqualTo(2);

        assertThat(firstIndexAfterTrim(2)).isEqualTo(3);
        assertThat(log.retention().expiredOffset()).isZero();
    }

    @Test
    void aCorruptLastEntryDoesNotHideThatItsSegmentHasExpired() {
        sealSegment(log, 2, 60);
        Logs.append(log, 1, 1);
        log.retention().awaitTrims(true);
        limitSize(log, 1);
        LongFunction<EntryHeader> headers =
                index -> {
                    if (index == 2) {
                        throw new CorruptLogException("entry 2");
                    }
                    return log.header(index);
                };
        var clock = new RetentionClock(RetainedLogs.CLOCK, Instant.EPOCH);

        log.retention().deleteOld(log.files(), headers, clock);

        assertThat(log.retention().expiredOffset()).isEqualTo(2);
    }

    @Test
    void waitsForASnapshotOfTheSealedSegmentsFirst() {
        sealSegment(log, 1, 60);
        sealSegment(log, 1, 60);
        Logs.append(log, 1, 1);
        limitAge(log, Duration.ofNanos(1));

        log.expire();

        assertThat(log.retention().backlog().index()).isEqualTo(3);
    }

    @Test
    void hasNoBacklogOnceTheLimitIsLifted() {
        Logs.append(log, 1, 1);
        limitAge(log, Duration.ofNanos(1));
        log.expire();
        assertThat(log.retention().backlog().index()).isEqualTo(2);

        limitAge(log, FOREVER);
        log.expire();

        assertThat(log.retention().backlog().exists()).isFalse();
    }

    @Test
    void deletesAnOldSealedSegmentWithoutRecordsButNotTheActiveOne() {
        sealSegment(log, 1, 60);
        log.append(List.of(Logs.noOp(2, 1)));
        log.files().roll();
        log.append(List.of(Logs.noOp(3, 1)));
        limitAge(log, Duration.ofNanos(1));

        log.releasePrefix(4);

        assertThat(log.firstIndex()).isEqualTo(3);
        assertThat(log.retention().backlog().exists()).isFalse();
    }

    @Test
    void aRecordFromTheFutureIsAsOldAsItsFile() throws IOException {
        Instant now = Instant.EPOCH.minus(Duration.ofHours(1)); // beyond what clocks may differ by
        log.useClock(() -> now);
        log.append(List.of(Logs.data(1, 1, 1, 5_000, 60)));
        Path store = log.front().file().resolveSibling("00000000000000000001.store");
        Files.setLastModifiedTime(store, FileTime.from(now.minusSeconds(1)));
        limitAge(log, Duration.ofNanos(500));

        log.expire();

        assertThat(log.retention().backlog().index()).isEqualTo(2);
        assertThat(rolls()).isTrue();
    }

    @Test
    void endsTheActiveSegmentWhenItsFirstRecordIsTrimmed() {
        sealSegment(log, 1, 60);
        log.front().trim(1);
        log.append(List.of(Logs.noOp(2, 1)));
        assertThat(rolls()).as("without records").isFalse();
        Logs.append(log, 1, 2);
        assertThat(rolls()).as("without trimmed records").isFalse();

        log.front().trim(2);

        assertThat(rolls()).isTrue();
    }

    @Test
    void endsTheActiveSegmentWhenItsLastRecordIsCompacted() throws IOException {
        Logs.append(log, 1, 2);
        var _ = compact(log, 2);

        assertThat(rolls()).isTrue();
    }

    private boolean rolls() {
        int before = log.segments().size();
        log.rollIfOverdue();
        return log.segments().size() > before;
    }

    private long firstIndexAfterTrim(long offset) {
        log.front().trim(offset);
        log.releasePrefix(log.nextIndex());
        log.retention().cut(_ -> true);
        return log.firstIndex();
    }
}
