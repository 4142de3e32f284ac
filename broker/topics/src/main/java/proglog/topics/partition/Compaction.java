package proglog.topics.partition;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import proglog.Bytes;
import proglog.LogRecord;
import proglog.OffsetRange;
import proglog.consensus.CommandLog;
import proglog.loadbalance.Message;
import proglog.storage.SealedStore;
import proglog.topics.partition.CompactedBlock.Survivor;
import proglog.topics.transactions.OffsetRanges;
import proglog.topics.transactions.PartitionTransactions;

/// One run of compaction, called a *cleaning*. It merges the compacted part and the *dirty* records
/// that follow that part into a new file. Not thread-safe.
///
/// The first pass finds the [Superseded] records, and the second pass copies all other records. A
/// tombstone expires only in the compacted part, where no earlier record has the same key. A record
/// without a key was appended before compaction was enabled, and is kept. A marker is kept only at
/// the last offset.
///
/// @param offsets the offsets that the new compacted part covers, all of which are stable
/// @param transactions knows the aborted records, which both passes skip, so that none supersedes a
///   committed one
/// @param expiredMillis tombstones that a cleaning has seen before this time are removed
/// @param pace runs after each piece of work; it may wait, or end the cleaning with an exception
record Compaction(
        Optional<CompactedPart> before,
        CommandLog log,
        OffsetRange offsets,
        PartitionTransactions transactions,
        long nowMillis,
        long expiredMillis,
        Runnable pace) {

    private static final int PIECE_RECORDS = 64;

    private interface CleanVisitor {
        void visit(long number, Survivor survivor) throws IOException;
    }

    private interface DirtyVisitor {
        void visit(StoredBatch.Item item) throws IOException;
    }

    /// Writes and syncs the file `target` in an empty directory, and returns the number of records
    /// written. `slots` is the size of the table that [Superseded] uses.
    long writeTo(Path target, int slots) throws IOException {
        OffsetRanges aborted =
                transactions.abortedIn(new OffsetRange(firstDirty(), offsets.next()));
        long shift =
                before.map(CompactedPart::count).orElse(0L)
                        - firstDirty(); // from a dirty record's offset to its number
        try (Superseded superseded =
                        new Superseded(
                                target.resolveSibling(""), offsets.next() + shift, slots, pace);
                SealedStore.Writer file = SealedStore.Writer.create(target)) {
            if (firstDirty() < offsets.next()) {
                find(superseded, aborted, shift);
            }
            CompactedPart.Writer after = new CompactedPart.Writer(file, offsets, expiredMillis);
            copy(superseded, aborted, shift, after);
            superseded.verify();
            return after.finish();
        }
    }

    private long firstDirty() {
        return Math.max(offsets.first(), before.map(part -> part.offsets().next()).orElse(0L));
    }

    private void find(Superseded superseded, OffsetRanges aborted, long shift) throws IOException {
        forEachClean((number, survivor) ->
                add(superseded, number, Message.ofEnvelope(survivor.record().value()).key()));
        forEachDirty(
                aborted,
                _ -> true,
                item -> add(superseded, item.offset() + shift, item.key().get()));
        superseded.finish();
    }

    private static void add(Superseded superseded, long number, Optional<Bytes> key)
            throws IOException {
        if (key.isPresent()) {
            superseded.add(number, key.get());
        }
    }

    private void copy(
            Superseded superseded, OffsetRanges aborted, long shift, CompactedPart.Writer after)
            throws IOException {
        forEachClean((number, survivor) -> {
            if (!superseded.contains(number)) {
                after.add(survivor);
            }
        });
        forEachDirty(
                aborted,
                offset -> !superseded.contains(offset + shift),
                item -> after.add(survivor(item.toRecord())));
    }

    private Survivor survivor(LogRecord record) {
        Message message = Message.ofEnvelope(record.value());
        return new Survivor(
                record,
                message.key().isPresent() && message.value().isNull()
                        ? nowMillis
                        : Survivor.NO_TOMBSTONE);
    }

    private void forEachClean(CleanVisitor visitor) throws IOException {
        if (before.isPresent()) {
            CompactedPart.Scan scan = before.get().from(offsets.first());
            for (long number = 0; scan.hasNext(); number++) {
                Survivor survivor = scan.next();
                visitor.visit(number, survivor);
                if (number % PIECE_RECORDS == 0
                        || survivor.record().value().length() > Short.MAX_VALUE) {
                    pace.run();
                }
            }
        }
    }

    // A batch without a wanted record is not decompressed.
    private void forEachDirty(OffsetRanges aborted, LongPredicate isWanted, DirtyVisitor visitor)
            throws IOException {
        long next = firstDirty();
        try (CommandLog.Entries entries = log.from(log.indexOf(next))) {
            while (next < offsets.next()) {
                StoredBatch batch = StoredBatch.next(entries, next);
                OffsetRange part =
                        new OffsetRange(next, Math.min(batch.offsets().next(), offsets.next()));
                if (aborted.at(part.first()).isEmpty()
                        && LongStream.range(part.first(), part.next()).anyMatch(isWanted)) {
                    var _ =
                            batch.forEach(
                                    part,
                                    item -> {
                                        if (isWanted.test(item.offset())) {
                                            visitor.visit(item);
                                        }
                                        return true;
                                    });
                }
                next = part.next();
                pace.run();
            }
        }
    }
}
