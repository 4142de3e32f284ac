package proglog.torture;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import proglog.LogRecord;

/// The first record seen at each offset, on any node. For many threads.
///
/// It has a hash and the id of each value, which stay when retention deletes the record.
final class ObservedRecords {

    private @Nullable Seen[] seen = new Seen[1 << 16]; // by offset
    private final List<String> differences = new ArrayList<>();
    private long next;
    private long compared;

    private record Seen(long fingerprint, String reader, FinalLog.Entry entry) {}

    /// Notes `record`, which `reader` got when it asked for the offset `expected`.
    void note(String reader, long expected, LogRecord record) {
        if (record.offset() != expected) {
            addDifference(
                    "%s returned offset %s instead of %s"
                            .formatted(reader, record.offset(), expected));
        }
        note(reader, record);
    }

    /// Compares `record`, as returned by `node`, with what was read at its offset before.
    synchronized void note(String node, LogRecord record) {
        int offset = Math.toIntExact(record.offset());
        if (offset >= seen.length) {
            seen = Arrays.copyOf(seen, Math.max(offset + 1, seen.length * 2));
        }
        compared++;
        long now = fingerprint(record);
        Seen before = seen[offset];
        if (before == null) {
            seen[offset] = new Seen(now, node, FinalLog.Entry.of(record));
            next = Math.max(next, offset + 1L);
        } else if (before.fingerprint() != now) {
            addDifference(
                    "%s returned another record at offset %s than was read before: %s, and %s had %s"
                            .formatted(
                                    node,
                                    offset,
                                    FinalLog.Entry.of(record),
                                    before.reader(),
                                    before.entry()));
        }
    }

    /// The whole log: what readers got before `retained` begins, and then `retained`. A record that
    /// nobody got has no id.
    synchronized FinalLog completed(RangeReading retained) {
        List<FinalLog.Entry> entries = new ArrayList<>();
        Instant time = Instant.MIN;
        for (int offset = 0; offset < retained.first(); offset++) {
            Seen read = offset < seen.length ? seen[offset] : null;
            entries.add(read == null ? new FinalLog.Entry(Optional.empty(), time) : read.entry());
            time = entries.getLast().appendedAt();
        }
        entries.addAll(retained.entries());
        return new FinalLog(retained.node(), entries);
    }

    /// How many records all readers got.
    synchronized long compared() {
        return compared;
    }

    /// Adds an inconsistency.
    synchronized void addDifference(String what) {
        differences.add(what);
    }

    /// One past the highest offset that was read.
    synchronized long next() {
        return next;
    }

    /// All inconsistencies so far.
    synchronized List<String> differences() {
        return List.copyOf(differences);
    }

    private static long fingerprint(LogRecord record) {
        long hash = 0xcbf29ce484222325L; // FNV-1a
        for (byte one : record.value().toByteArray()) {
            hash = (hash ^ one) * 0x100000001b3L;
        }
        return (hash ^ ChronoUnit.NANOS.between(Instant.EPOCH, record.appendedAt()))
                * 0x100000001b3L;
    }
}
