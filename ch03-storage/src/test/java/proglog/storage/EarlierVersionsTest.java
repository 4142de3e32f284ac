package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Batch;
import proglog.Deadline;
import proglog.LogRecord;
import proglog.OffsetRange;
import proglog.ProducerSequence;
import proglog.Unzipped;

/// Opens logs that earlier versions wrote.
final class EarlierVersionsTest {

    private static final SegmentedLogConfig CONFIG =
            SegmentedLogConfig.defaults().withSegments(2000, 1200);

    /// A closed log of commit 81fc90d, with thirty batches of two records in several segments.
    @Test
    void opensVersion1(@TempDir Path directory) throws IOException {
        Unzipped.into(directory, EarlierVersionsTest.class, "version-1.zip");

        try (SegmentedLog log = SegmentedLog.open(directory, CONFIG)) {
            assertThat(log.offsets()).isEqualTo(new OffsetRange(0, 60));
            assertThat(log.segments()).hasSizeGreaterThan(3);
            for (int i = 0; i < 30; i++) {
                LogRecord first = log.read(2L * i);
                assertThat(first.value().toUtf8()).isEqualTo("record " + i);
                assertThat(first.appendedAt()).isEqualTo(Instant.parse("2026-12-01T00:00:00Z"));
                assertThat(log.read(2L * i + 1).value().length()).isEqualTo(10 * i);
            }
            Batch again =
                    new Batch(
                            LogFixture.values(List.of("record 29", "x".repeat(290))),
                            new ProducerSequence(7, 30));
            assertThat(log.append(again, Deadline.never())).isEqualTo(new OffsetRange(58, 60));
        }
    }

    /// The files of commit 9ac89fc7 as a kill leaves them: 350 records in two segments. Zeros
    /// follow the frames of the last store and the entries of its index.
    @Test
    void opensAStoreWithZerosAhead(@TempDir Path directory) throws IOException {
        Unzipped.into(directory, EarlierVersionsTest.class, "killed-9ac89fc7.zip");

        try (SegmentedLog log = SegmentedLog.open(directory, SegmentedLogConfig.defaults())) {
            assertThat(log.offsets()).isEqualTo(new OffsetRange(0, 350));
            assertThat(append(log, 349)).as("sent again").isEqualTo(new OffsetRange(349, 350));
            assertThat(append(log, 350)).isEqualTo(new OffsetRange(350, 351));
            for (int i = 0; i <= 350; i++) {
                assertThat(log.read(i).value().toUtf8()).isEqualTo(value(i));
            }
        }
    }

    private static OffsetRange append(SegmentedLog log, int number) {
        ProducerSequence sequence = new ProducerSequence(7, number + 1);
        return log.append(
                new Batch(LogFixture.values(List.of(value(number))), sequence), Deadline.never());
    }

    private static String value(int number) {
        return "record " + number + " ".repeat(number * 10);
    }
}
