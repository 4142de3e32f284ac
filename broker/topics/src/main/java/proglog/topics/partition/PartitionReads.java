package proglog.topics.partition;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.consensus.CommandLog;
import proglog.consensus.ReplicatedLog;
import proglog.topics.partition.Partition.Reader;

/// Does the work of [Partition#read] and [Partition#find]. Thread-safe.
///
/// It reads Raft's entries as they are stored where it can, and otherwise uses a cursor, which
/// joins the compacted part, decompresses, and gets a corrupt entry from a peer.
record PartitionReads(ReplicatedLog log) {

    void read(
            OffsetRange offsets, long compactedEnd, Reader reader, IntFunction<ByteBuffer> memory) {
        Predicate<LogRecord> isLast = record -> !reader.addEnvelope(record);
        long end = Math.min(compactedEnd, offsets.next());
        if (offsets.first() < end) {
            var _ = find(new OffsetRange(offsets.first(), end), isLast);
        } else if (!readEntries(offsets, reader, memory)) {
            var _ = find(offsets, isLast);
        }
    }

    // Returns false if it could not pass on the first entry as that is stored.
    private boolean readEntries(
            OffsetRange offsets, Reader reader, IntFunction<ByteBuffer> memory) {
        CommandLog raft = log.consensus().commands().orElseThrow();
        long next = offsets.first();
        try (CommandLog.Entries entries = raft.from(raft.indexOf(next), memory)) {
            for (boolean wantsMore = true; wantsMore && next < offsets.next(); ) {
                StoredBatch batch = StoredBatch.next(entries, next);
                Optional<Bytes> asSent = batch.asSent();
                if (asSent.isEmpty()) {
                    wantsMore = batch.forEach(offsets, item -> reader.addEnvelope(item.toRecord()));
                } else if (reader.understands(asSent.get())) {
                    wantsMore = reader.addBatch(batch.offsets(), asSent.get());
                } else {
                    break;
                }
                next = batch.offsets().next();
            }
        } catch (CorruptLogException | OffsetOutOfRangeException _) {
            // The next read begins at that entry.
        }
        return next > offsets.first();
    }

    Optional<LogRecord> find(OffsetRange offsets, Predicate<LogRecord> wanted) {
        try (LogCursor cursor = log.follow(offsets.first())) {
            for (long offset = offsets.first(); offset < offsets.next(); ) {
                LogRecord record = cursor.next();
                offset = record.offset() + 1;
                if (offset <= offsets.next() && wanted.test(record)) {
                    return Optional.of(record);
                }
            }
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new LogUnavailableException("interrupted while reading");
        }
    }
}
