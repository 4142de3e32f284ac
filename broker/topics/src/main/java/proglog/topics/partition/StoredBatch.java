package proglog.topics.partition;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import proglog.Bytes;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.consensus.BatchCommand;
import proglog.consensus.BatchView;
import proglog.consensus.CommandLog;
import proglog.consensus.StoredEntry;
import proglog.loadbalance.Message;

/// The records of one Raft entry of a partition. Fetches, the cleaner and `inspect` all decode
/// entries with it. Chapter 8's cursor, which serves every kind of log, asks [KafkaBatch#unpack].
/// Immutable.
///
/// An entry has one of two forms: a [KafkaBatch] as its producer sent it, or one envelope for each
/// record.
public record StoredBatch(StoredEntry entry, BatchView view) {

    /// One record of a batch. Its key and its envelope are decoded on demand, and are valid only
    /// during the call that the record is passed to.
    public record Item(
            long offset, Instant time, Supplier<Optional<Bytes>> key, Supplier<Bytes> envelope) {

        LogRecord toRecord() {
            return new LogRecord(offset, time, envelope.get());
        }
    }

    public interface Visitor<E extends Exception> {

        /// Returns whether the visitor wants the next record.
        boolean visit(Item item) throws E;
    }

    /// The batch in `entry`; empty if the entry has another command, or none.
    public static Optional<StoredBatch> of(StoredEntry entry) {
        return BatchView.of(entry.command()).map(view -> new StoredBatch(entry, view));
    }

    /// The next batch of `entries`, which must have the record at `offset`. Fails with
    /// [OffsetOutOfRangeException] if retention has deleted that record.
    static StoredBatch next(CommandLog.Entries entries, long offset) {
        StoredEntry entry = entries.next();
        while (entry.firstOffset() + entry.records() <= offset) {
            entry = entries.next();
        }
        if (entry.firstOffset() > offset) {
            throw new OffsetOutOfRangeException(
                    offset, new OffsetRange(entry.firstOffset(), entry.firstOffset()));
        }
        return of(entry).orElseThrow();
    }

    public OffsetRange offsets() {
        return new OffsetRange(entry.firstOffset(), entry.firstOffset() + view.count());
    }

    /// Kafka's bytes, if the batch is stored as its producer sent it.
    public Optional<Bytes> asSent() {
        return view.isPacked() ? Optional.of(view.first()) : Optional.empty();
    }

    /// Passes the records among `wanted` to `visitor`, and decompresses them if necessary. Returns
    /// whether the visitor wants more.
    public <E extends Exception> boolean forEach(OffsetRange wanted, Visitor<E> visitor) throws E {
        long first = Math.max(wanted.first(), entry.firstOffset());
        long end = Math.min(wanted.next(), offsets().next());
        return view.isPacked() ? decompress(first, end, visitor) : slice(first, end, visitor);
    }

    private <E extends Exception> boolean decompress(long first, long end, Visitor<E> visitor)
            throws E {
        Instant time = time();
        ByteBuffer batch = view.first().shareWith(ByteBuffer::wrap);
        try (var records = new KafkaRecordReader(batch, KafkaBatch.MAX_WEIGHT)) {
            for (long offset = entry.firstOffset(); offset < end; offset++) {
                records.next();
                if (offset >= first
                        && !visitor.visit(
                                new Item(offset, time, records::key, records::envelope))) {
                    return false;
                }
            }
        }
        return true;
    }

    private <E extends Exception> boolean slice(long first, long end, Visitor<E> visitor) throws E {
        Instant time = time();
        var envelopes =
                BatchCommand.decode(entry.command())
                        .valuesFrom((int) (first - entry.firstOffset()));
        for (long offset = first; offset < end; offset++) {
            Bytes envelope = envelopes.next();
            Supplier<Optional<Bytes>> key = () -> Message.ofEnvelope(envelope).key();
            if (!visitor.visit(new Item(offset, time, key, () -> envelope))) {
                return false;
            }
        }
        return true;
    }

    private Instant time() {
        return Instant.ofEpochSecond(0, entry.timeNanos());
    }
}
