package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.LogCursor;
import proglog.OffsetRange;

/// The newest records stay when a log shrinks, even if they share a segment with old ones.
final class SizeLimitTest {

    private static final SegmentedLogConfig CONFIG = SegmentedLogConfig.defaults();

    @TempDir private Path directory;

    @Test
    void aLimitBelowTheSizeOfASegmentKeepsThatSegment() {
        writeOneSegment();

        try (SegmentedLog log =
                SegmentedLog.open(
                        directory, CONFIG.withRetention(50_000, SegmentedLogConfig.FOREVER))) {
            assertThat(log.offsets()).isEqualTo(new OffsetRange(0, 100));
        }
    }

    @Test
    void aCutKeepsTheFrameOfItsOffsetAndACursorGoesOn() throws InterruptedException {
        writeOneSegment();
        try (SegmentedLog log = SegmentedLog.open(directory, CONFIG);
                LogCursor cursor = log.follow(70)) {
            assertThat(cursor.next().value()).isEqualTo(value(70));
            SegmentInfo tail = log.tail(62);

            log.cutFirstSegment(62);

            assertThat(tail.offsets()).isEqualTo(new OffsetRange(60, 100));
            assertThat(log.segments().getFirst()).isEqualTo(tail);
            for (long offset = 71; offset < 100; offset++) {
                assertThat(cursor.next().value()).isEqualTo(value(offset));
            }
        }
        requireCut();
    }

    @Test
    void openingFinishesACutThatACrashHasInterrupted() throws IOException {
        writeOneSegment();
        byte[] whole = Files.readAllBytes(LogFixture.store(directory, 0));
        try (SegmentedLog log = SegmentedLog.open(directory, CONFIG)) {
            log.cutFirstSegment(62);
        }
        Files.write(LogFixture.store(directory, 0), whole);
        Files.delete(LogFixture.index(directory, 60));

        requireCut();
    }

    private void requireCut() {
        try (SegmentedLog log = SegmentedLog.open(directory, CONFIG)) {
            assertThat(log.offsets()).isEqualTo(new OffsetRange(60, 100));
            for (long offset = 60; offset < 100; offset++) {
                assertThat(log.read(offset).value()).isEqualTo(value(offset));
            }
        }
        assertThat(LogFixture.store(directory, 0)).doesNotExist();
    }

    // A frame has five records.
    private void writeOneSegment() {
        try (SegmentedLog log = SegmentedLog.open(directory, CONFIG)) {
            log.append(LongStream.range(0, 100).mapToObj(SizeLimitTest::value).toList());
            log.roll();
        }
    }

    private static Bytes value(long offset) {
        return Bytes.utf8(offset + " ".repeat(1_000));
    }
}
