package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Bytes;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetRange;

final class TailTest {

    private record Cursor(Iterator<Long> offsets) implements LogCursor {
        @Override
        public LogRecord next() {
            return new LogRecord(offsets.next(), Instant.EPOCH, Bytes.EMPTY);
        }

        @Override
        public boolean isReady() {
            return offsets.hasNext();
        }

        @Override
        public void close() {}
    }

    @Test
    void findsTheLastRecordsAcrossGapsOfAnySize() throws InterruptedException {
        Random random = new Random(1);
        NavigableSet<Long> log = new TreeSet<>();
        long next = 7;
        while (log.size() < 100) {
            next += random.nextInt(4) == 0 ? 1L << random.nextInt(40) : 0;
            log.add(next++);
            for (int wanted = 0; wanted <= log.size() + 1; wanted++) {
                long start =
                        Tail.start(
                                from -> new Cursor(log.tailSet(from).iterator()),
                                new OffsetRange(5, next),
                                wanted);

                assertThat(log.tailSet(start)).hasSize(Math.min(wanted, log.size()));
                assertThat(start).isBetween(5L, next);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 10", "1000, 30, 200"})
    void readsLittleMoreThanItIsAskedFor(long step, int maxCursors, int maxRecords)
            throws InterruptedException {
        AtomicInteger cursors = new AtomicInteger();
        AtomicInteger records = new AtomicInteger();

        long start =
                Tail.start(
                        from -> {
                            cursors.incrementAndGet();
                            return new Cursor(
                                    Stream.iterate(Math.ceilDiv(from, step) * step, at -> at + step)
                                            .peek(_ -> records.incrementAndGet())
                                            .iterator());
                        },
                        new OffsetRange(0, 1000 * step + 1),
                        10);

        assertThat(Math.ceilDiv(start, step)).isEqualTo(991);
        assertThat(cursors).hasValueLessThanOrEqualTo(maxCursors);
        assertThat(records).hasValueLessThanOrEqualTo(maxRecords);
    }
}
