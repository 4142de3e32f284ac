package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.torture.progress.GrantedTime;
import proglog.torture.progress.Patience;

/// Logs that retention has cut, and restored ones, are compared with all that readers got.
final class RangeReadingTest {

    private static final DiskBudget BUDGET = new DiskBudget(40);

    private final ObservedRecords observed = new ObservedRecords();

    @Test
    void completesACutLogWithWhatReadersGot() throws InterruptedException {
        observed.note("n2", record(0, 0));
        observed.note("n2", record(1, 77));

        FinalLog log = observed.completed(read(3, 5, 5));

        assertThat(LongStream.range(0, 5).mapToObj(log::at))
                .containsExactly(
                        "w1-0-0",
                        "w1-77-0", // the checker then misses the acknowledged w1-1-0
                        "a value that no writer sent, or no reader got before it was deleted",
                        "w1-3-0",
                        "w1-4-0");
    }

    @Test
    void seesThatAReaderGotARecordThatTheLogHasNot() throws InterruptedException {
        observed.note("n2", record(3, 77));

        read(3, 5, 5);

        assertThat(observed.differences())
                .singleElement()
                .asString()
                .contains("at offset 3", "w1-3-0", "n2 had w1-77-0");
    }

    @Test
    void seesASkippedOffset() {
        observed.note("consumer 1", 3, record(4, 4));

        assertThat(observed.differences())
                .containsExactly("consumer 1 returned offset 4 instead of 3");
    }

    @Test
    void acceptsABackupWithAllThatWasAcknowledgedAndRetained() throws InterruptedException {
        assertThat(BackupClient.shortfall(read(3, 5, 5), 5, BUDGET)).isEmpty();
    }

    @Test
    void seesABackupThatEndsEarly() throws InterruptedException {
        assertThat(BackupClient.shortfall(read(3, 5, 5), 6, BUDGET))
                .contains("it has only the records [3, 5), and 6 were acknowledged before");
    }

    @Test
    void seesABackupThatBeginsLate() throws InterruptedException {
        assertThat(BackupClient.shortfall(read(5, 5, 5), 5, BUDGET)).isPresent();
        assertThat(BackupClient.shortfall(read(3, 5, 5), 5, DiskBudget.UNLIMITED)).isPresent();
    }

    @Test
    void seesABackupThatCannotBeReadToItsEnd() throws InterruptedException {
        assertThat(BackupClient.shortfall(read(3, 5, 6), 5, BUDGET).orElseThrow())
                .startsWith("n1, at offset 5 of [3, 6)");
    }

    // Reads the offsets before `wanted` from a log that returns those from `first` to `next`.
    private RangeReading read(long first, long next, long wanted) throws InterruptedException {
        OffsetRange held = new OffsetRange(first, next);
        return RangeReading.of(
                "n1",
                offset -> cursor(held, offset),
                new OffsetRange(0, wanted),
                observed,
                new Patience(new GrantedTime(System::nanoTime), Patience.RECOVERY));
    }

    private static LogCursor cursor(OffsetRange held, long start) {
        return new LogCursor() {
            private long offset = start;

            @Override
            public LogRecord next() {
                if (offset < held.first() || offset >= held.next()) {
                    throw new OffsetOutOfRangeException(offset, held);
                }
                return record(offset, (int) offset++);
            }

            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void close() {}
        };
    }

    private static LogRecord record(long offset, int number) {
        return new LogRecord(offset, Instant.EPOCH, new ValueId(1, number, 0).value());
    }
}
