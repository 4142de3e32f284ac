package proglog.kafka.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Bytes;
import proglog.Deadline;
import proglog.InMemoryLog;
import proglog.LogRecord;
import proglog.OffsetRange;
import proglog.logs.v1.Envelope;

final class GreatestTimestampTest {

    private final InMemoryLog log = new InMemoryLog();

    private void append(long timestamp) {
        log.append(
                Bytes.wrap(
                        Envelope.newBuilder().setTimestampMillis(timestamp).build().toByteArray()));
    }

    private Optional<LogRecord> find(OffsetRange offsets, Predicate<LogRecord> wanted) {
        return LongStream.range(offsets.first(), offsets.next())
                .mapToObj(log::read)
                .filter(wanted)
                .findFirst();
    }

    // A bound is too high after compaction, and retention or trimming narrows the offsets.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void agreesWithAFullScanWhateverWasRemoved(long seed) {
        Random random = new Random(seed);
        long[] times = random.longs(40, 1, 12).toArray();
        Arrays.stream(times).forEach(this::append);
        Map<OffsetRange, Long> bounds = new HashMap<>();
        for (int at = 0; at < times.length; at += 4) {
            bounds.put(
                    new OffsetRange(at, at + 4),
                    Arrays.stream(times, at, at + 4).max().orElseThrow() + random.nextInt(3));
        }

        for (int first = 0; first <= times.length; first++) {
            for (int next = first; next <= times.length; next++) {
                var found =
                        GreatestTimestamp.find(
                                this::find, new OffsetRange(first, next), bounds, Deadline.never());
                assertThat(found.map(record -> (int) record.offset()))
                        .isEqualTo(
                                IntStream.range(first, next)
                                        .boxed()
                                        .reduce((one, later) ->
                                                times[later] > times[one] ? later : one));
            }
        }
    }

    @Test
    void findsTheFirstRecordWithoutATimestampAndStopsAtItsDeadline() {
        LongStream.of(-2, -1, -1).forEach(this::append);
        Map<OffsetRange, Long> bounds = Map.of(log.offsets(), 5L);

        assertThat(GreatestTimestamp.find(this::find, log.offsets(), bounds, Deadline.never()))
                .map(LogRecord::offset)
                .contains(1L);
        assertThatThrownBy(() ->
                        GreatestTimestamp.find(
                                this::find, log.offsets(), bounds, Deadline.after(Duration.ZERO)))
                .hasMessageContaining("timed out");
    }
}
