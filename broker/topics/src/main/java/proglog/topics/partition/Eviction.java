package proglog.topics.partition;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import proglog.Bytes;
import proglog.topics.catalogue.CommandKind;
import proglog.topics.partition.BatchTable.Row;

/// The command with which a leader makes all replicas evict the same batches of idempotent
/// producers before their day is over. An evicted producer can continue to send, but its retry of
/// such a batch would be stored again. So the batches of short-lived producers go first, which have
/// most likely ended, and none goes within [#LEAST_AGE].
///
/// ```text
///   | kind: 1 | below: 8 | takes all: 1 | key: 2, since format 8 |
/// ```
///
/// @param below the batches from this offset on stay
/// @param takesAll whether the batches of long-lived producers go, too
/// @param key the [BatchTable#key] of the one principal whose batches go; empty for all principals
public record Eviction(long below, boolean takesAll, OptionalInt key) {

    /// An eviction takes up to one of so many parts of the principal's batches.
    public static final int PARTS = 4;

    /// Twice the longest default of a client's delivery timeout, which is librdkafka's.
    static final Duration LEAST_AGE = Duration.ofMinutes(10);

    /// The eviction of a part of the batches of `key`, from those that are `old` enough. Those of
    /// long-lived producers stay, unless the other batches are fewer than that part.
    static Optional<Eviction> of(BatchTable table, OptionalInt key, Predicate<Row> old) {
        Eviction all = new Eviction(Long.MAX_VALUE, true, key);
        Eviction shortLived = new Eviction(Long.MAX_VALUE, false, key);
        int wanted = Math.max(1, offsets(table, all::takes).length / PARTS);
        boolean takesAll = offsets(table, shortLived::takes).length < wanted;
        long[] offsets = offsets(table, old.and((takesAll ? all : shortLived)::takes));
        Arrays.sort(offsets);
        return offsets.length == 0
                ? Optional.empty()
                : Optional.of(
                        new Eviction(
                                offsets[Math.min(wanted, offsets.length) - 1] + 1, takesAll, key));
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

    /// The batches that go from `table`. With a batch go the earlier ones of its producer, whatever
    /// their key is: if one stayed as its last, the producer's next batch would seem to leave a
    /// gap.
    Predicate<Row> takenFrom(BatchTable table) {
        Set<Row> earlier = new HashSet<>();
        if (key.isPresent()) { // without one, all versions must take the same batches
            table.forEach(row -> {
                if (takes(row)) {
                    table.of(row.producer()).stream()
                            .filter(one -> one.offset() < row.offset() && !takes(one))
                            .forEach(earlier::add);
                }
            });
        }
        return row -> takes(row) || earlier.contains(row);
    }

    private boolean takes(Row batch) {
        return batch.offset() < below
                && key.orElse(batch.key()) == batch.key()
                && (takesAll || isShortLived(batch));
    }

    public Bytes encode() {
        ByteBuffer content =
                ByteBuffer.allocate(Long.BYTES + 1 + (key.isPresent() ? Character.BYTES : 0));
        content.putLong(below).put((byte) (takesAll ? 1 : 0));
        key.ifPresent(one -> content.putChar((char) one));
        return CommandKind.command(CommandKind.EVICTION, content.array());
    }

    static Eviction decode(ByteBuffer content) {
        return new Eviction(
                content.getLong(),
                content.get() != 0,
                content.hasRemaining() ? OptionalInt.of(content.getChar()) : OptionalInt.empty());
    }
}
