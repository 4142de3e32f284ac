package proglog.named;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import proglog.Bytes;
import proglog.named.BatchTable.Row;

/// The command with which a leader makes all replicas evict the same batches of idempotent
/// producers before their day is over. An evicted producer can continue to send, but its retry of
/// such a batch would be stored again. So the batches of short-lived producers go first, which have
/// most likely ended, and none goes within [#LEAST_AGE].
///
/// ```text
///   | kind: 1 | below: 8 | takes all: 1 |
/// ```
///
/// @param below the batches from this offset on stay
/// @param takesAll whether the batches of long-lived producers go, too
record Eviction(long below, boolean takesAll) {

    /// Twice the longest default of a client's delivery timeout, which is librdkafka's.
    static final Duration LEAST_AGE = Duration.ofMinutes(10);

    /// The eviction of up to a quarter of `table`, from the batches that are `old` enough. Those of
    /// long-lived producers stay, unless the other batches are fewer than that quarter.
    static Optional<Eviction> of(BatchTable table, Predicate<Row> old) {
        int wanted = Math.max(1, table.size() / 4);
        boolean takesAll = offsets(table, Eviction::isShortLived).length < wanted;
        long[] offsets = offsets(table, old.and(new Eviction(Long.MAX_VALUE, takesAll)::takes));
        Arrays.sort(offsets);
        return offsets.length == 0
                ? Optional.empty()
                : Optional.of(
                        new Eviction(offsets[Math.min(wanted, offsets.length) - 1] + 1, takesAll));
    }

    private static long[] offsets(BatchTable table, Predicate<Row> wanted) {
        LongStream.Builder found = LongStream.builder();
        table.forEach(row -> {
            if (wanted.test(row)) {
                found.add(row.offset());
            }
        });
        return found.build().toArray();
    }

    // The id has the time of the producer's start, and a batch has only its hour.
    private static boolean isShortLived(Row batch) {
        long started = batch.producer() >> Sequences.TIME_SHIFT;
        return batch.hour() <= BatchTable.hour(started + LEAST_AGE.toMillis());
    }

    /// If this takes a batch, it takes the earlier ones of its producer, so no sequence has a gap.
    boolean takes(Row batch) {
        return batch.offset() < below && (takesAll || isShortLived(batch));
    }

    Bytes encode() {
        ByteBuffer content = ByteBuffer.allocate(Long.BYTES + 1);
        return CommandKind.command(
                CommandKind.EVICTION,
                content.putLong(below).put((byte) (takesAll ? 1 : 0)).array());
    }

    static Eviction decode(ByteBuffer content) {
        return new Eviction(content.getLong(), content.get() != 0);
    }
}
