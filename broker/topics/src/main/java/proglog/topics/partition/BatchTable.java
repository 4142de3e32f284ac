package proglog.topics.partition;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.Holdings;

/// The last five batches of each Kafka producer, for a day after their append. Not thread-safe.
///
/// Most producers may be programs that write once and end, so a batch is not an object but a slot
/// in a hash table with linear probing. That takes 43 to 64 bytes for each.
///
/// ```text
///   slot: | producer: 8 | offset: 8 | sequence: 4 | count: 4 | hour: 4 | key: 2 | epoch: 2 |
/// ```
public final class BatchTable {

    /// As many batches as a producer may have in flight.
    static final int BATCHES = 5;

    /// The hour of a batch whose time is not known. It counts from the next append.
    static final int UNDATED = 0;

    /// The most memory that a remembered batch takes.
    static final long BYTES_OF_A_BATCH = 64;

    /// Kafka's `producer.id.expiration.ms`.
    static final Duration KEPT = Duration.ofDays(1);

    private static final int KEPT_HOURS = (int) KEPT.toHours();
    private static final int WIDTH = 4; // longs
    private static final int MIN_SLOTS = 16;

    // Clients choose their ids, and must not be able to choose their slots.
    private final long seed = ThreadLocalRandom.current().nextLong();
    private long[] slots = new long[MIN_SLOTS * WIDTH];
    private final Holdings holdings = new Holdings();
    private int size;
    private int oldestHour = Integer.MAX_VALUE; // no batch is older

    /// A stored batch of `count` records, one or more, from `offset` on.
    ///
    /// @param key see [BatchTable#key]
    record Row(
            long producer, short epoch, int sequence, int count, long offset, int hour, int key) {

        Row datedAt(int newHour) {
            return new Row(producer, epoch, sequence, count, offset, newHour, key);
        }
    }

    /// A [Holder#key], shortened to the 16 bits of a slot that earlier versions ignore.
    public static int key(int ofHolder) {
        return (ofHolder ^ (ofHolder >>> Short.SIZE)) & 0xFFFF;
    }

    /// The memory of the batches by their [#key]s. Any thread may read it, but a rebuild counts
    /// from 0.
    Holdings holdings() {
        return holdings;
    }

    /// The hour of a time in milliseconds since 1970.
    static int hour(long millis) {
        return (int) Math.max(UNDATED + 1, TimeUnit.MILLISECONDS.toHours(millis));
    }

    /// The batches of `producer`, the oldest first.
    List<Row> of(long producer) {
        List<Row> found = new ArrayList<>(BATCHES);
        for (int at = home(producer); isTaken(slots, at); at = after(at)) {
            if (slots[at] == producer) {
                found.add(row(slots, at));
            }
        }
        found.sort(Comparator.comparingLong(Row::offset));
        return found;
    }

    /// Adds `batch`, in place of the oldest one if its producer has [#BATCHES].
    void add(Row batch) {
        int oldest = -1;
        int own = 0;
        int at = home(batch.producer());
        for (; isTaken(slots, at); at = after(at)) {
            if (slots[at] == batch.producer()) {
                own++;
                oldest = oldest < 0 || slots[at + 1] < slots[oldest + 1] ? at : oldest;
            }
        }
        if (own < BATCHES) {
            count(batch.key(), 1);
        } else if (keyAt(slots, oldest) != batch.key()) {
            count(batch.key(), 1);
            count(keyAt(slots, oldest), -1);
        }
        put(own < BATCHES ? at : oldest, batch);
        if (own < BATCHES && ++size > slots.length / WIDTH / 4 * 3) {
            rebuild(size, this::add);
        }
    }

    private void count(int key, int batches) {
        holdings.add(new Holder(key, "", ""), batches * BYTES_OF_A_BATCH);
    }

    /// Whether [#expire] has work to do in `hour`.
    boolean isDue(int hour) {
        return oldestHour == UNDATED || oldestHour < hour - KEPT_HOURS;
    }

    /// Removes the batches that are more than a day old in `hour`, and passes them to `expired`.
    void expire(int hour, Consumer<Row> expired) {
        if (!isDue(hour)) {
            return;
        }
        int kept =
                (int)
                        taken().map(at -> row(slots, at).hour())
                                .filter(own -> own == UNDATED || own >= hour - KEPT_HOURS)
                                .count();
        rebuild(
                kept,
                row -> {
                    if (row.hour() == UNDATED) {
                        add(row.datedAt(hour));
                    } else if (row.hour() >= hour - KEPT_HOURS) {
                        add(row);
                    } else {
                        expired.accept(row);
                    }
                });
    }

    /// Removes the batches that are `unwanted`, and passes them to `removed`.
    void removeIf(Predicate<Row> unwanted, Consumer<Row> removed) {
        int kept = (int) taken().filter(at -> !unwanted.test(row(slots, at))).count();
        rebuild(
                kept,
                row -> {
                    if (unwanted.test(row)) {
                        removed.accept(row);
                    } else {
                        add(row);
                    }
                });
    }

    int size() {
        return size;
    }

    long bytes() {
        return (long) slots.length * Long.BYTES;
    }

    /// The `count` batches that were stored last, the oldest first.
    List<Row> latest(int count) {
        long[] offsets = taken().mapToLong(at -> slots[at + 1]).toArray();
        Arrays.sort(offsets);
        long from = offsets.length > count ? offsets[offsets.length - count] : Long.MIN_VALUE;
        return taken().filter(at -> slots[at + 1] >= from)
                .mapToObj(at -> row(slots, at))
                .sorted(Comparator.comparingLong(Row::offset))
                .toList();
    }

    /// Visits all batches, in any order.
    void forEach(Consumer<Row> visitor) {
        taken().forEach(at -> visitor.accept(row(slots, at)));
    }

    void writeTo(DataOutput out) throws IOException {
        out.writeInt(size);
        for (int at : taken().toArray()) {
            for (int field = 0; field < WIDTH; field++) {
                out.writeLong(slots[at + field]);
            }
        }
    }

    static BatchTable readFrom(DataInput in) throws IOException {
        BatchTable table = new BatchTable();
        int count = in.readInt();
        table.rebuild(count, _ -> {});
        for (int left = count; left > 0; left--) {
            table.add(
                    row(
                            new long[] {in.readLong(), in.readLong(), in.readLong(), in.readLong()},
                            0));
        }
        return table;
    }

    // Empties the table, makes it half full with `expected` batches, and visits the former ones.
    private void rebuild(int expected, Consumer<Row> visitor) {
        long[] former = slots;
        slots = new long[Math.max(MIN_SLOTS, 2 * expected) * WIDTH];
        size = 0;
        holdings.clear();
        oldestHour = Integer.MAX_VALUE;
        for (int at = 0; at < former.length; at += WIDTH) {
            if (isTaken(former, at)) {
                visitor.accept(row(former, at));
            }
        }
    }

    private IntStream taken() {
        return IntStream.range(0, slots.length / WIDTH)
                .map(slot -> slot * WIDTH)
                .filter(at -> isTaken(slots, at));
    }

    private int home(long producer) {
        long mixed = (producer ^ seed) * 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ (mixed >>> Integer.SIZE)) * 0x9E3779B97F4A7C15L;
        return (int) ((mixed >>> Integer.SIZE) % (slots.length / WIDTH)) * WIDTH;
    }

    private int after(int at) {
        return at + WIDTH == slots.length ? 0 : at + WIDTH;
    }

    private static boolean isTaken(long[] slots, int at) {
        return slots[at + 2] != 0;
    }

    private void put(int at, Row batch) {
        slots[at] = batch.producer();
        slots[at + 1] = batch.offset();
        slots[at + 2] = (long) batch.sequence() << Integer.SIZE | batch.count();
        slots[at + 3] =
                (long) batch.hour() << Integer.SIZE
                        | (long) batch.key() << Short.SIZE
                        | Short.toUnsignedLong(batch.epoch());
        oldestHour = Math.min(oldestHour, batch.hour());
    }

    private static Row row(long[] slots, int at) {
        return new Row(
                slots[at],
                (short) slots[at + 3],
                (int) (slots[at + 2] >> Integer.SIZE),
                (int) slots[at + 2],
                slots[at + 1],
                (int) (slots[at + 3] >> Integer.SIZE),
                keyAt(slots, at));
    }

    private static int keyAt(long[] slots, int at) {
        return (int) slots[at + 3] >>> Short.SIZE;
    }
}
