package proglog.topics.transactions;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.topics.v1.Marker;
import proglog.topics.v1.OpenTransaction;
import proglog.topics.v1.PartitionTransactionsState;
import proglog.topics.v1.ProducerEpoch;

/// The transactions of one partition, as far as this replica has applied its Raft log: which are
/// open, which records are aborted, and so the last stable offset. Thread-safe; only one thread
/// applies.
///
/// ```text
///   entries   BEGIN a   a a   BEGIN b   b   a   ABORT a   b   a
///   offsets             0 1             2   3   4         5   6
///   aborted             ─────              ─────────         ───    6 had no open transaction
///                                       ▲ the last stable offset, until b ends
/// ```
///
/// A `BEGIN` is a Raft command without an offset, and the marker that ends a transaction takes one.
/// A marker behind an aborted record joins that run, so that aborts in a row are one run. The
/// partition ignores a `BEGIN` of a transaction that has ended, and a marker ends only its own.
///
/// Readers of the log are woken before this class sees a batch. So the last stable offset is
/// published here, and never derived from the end of the log.
public final class PartitionTransactions {

    /// With so many runs of aborted or undecided records, a partition takes no transactional batch.
    public static final int MAX_RANGES = 1_000_000;

    private static final int RANGES_OF_A_READ = 256;
    private static final int BYTES_OF_A_RANGE = 16;
    private static final int BYTES_OF_A_PRODUCER = 200;

    private final LongSupplier compactedEnd;
    // The lock of this object guards all fields. It is held during no call to another class.
    private final OpenTransactions open = new OpenTransactions();
    private final EndedTransactions ended = new EndedTransactions();
    private final MarkerOffsets markers = new MarkerOffsets();
    private OffsetRanges aborted = new OffsetRanges();
    private long end; // of the applied records
    private long uncommittedTail; // the number of offsets after the last committed record
    private long trimmed;
    private long forgotten; // the aborted records below it are trimmed or compacted away
    private volatile long stable; // read without the lock

    /// What has become of a record. One outside of any transaction is committed.
    public enum Outcome {
        COMMITTED,
        ABORTED,
        UNDECIDED
    }

    /// @param compactedEnd returns the end of the replica's compacted part, which has no aborted
    ///   record
    public PartitionTransactions(LongSupplier compactedEnd) {
        this.compactedEnd = compactedEnd;
    }

    /// The last stable offset of a replica that holds the offsets `held`: each record below it is
    /// committed or aborted.
    public long stableOffset(OffsetRange held) {
        return Math.clamp(stable, held.first(), held.next());
    }

    /// What may be read from `offset` on. Fails with [OffsetOutOfRangeException] if a trim has
    /// deleted a record from there on that was not aborted.
    public Committed committedFrom(long offset) {
        return committedFrom(offset, compactedEnd());
    }

    /// The same for a reader that has just asked for the [#compactedEnd].
    public Committed committedFrom(long offset, long compacted) {
        return offset < compacted ? new Committed(compacted, List.of()) : uncompactedFrom(offset);
    }

    /// What [#committedFrom] says below this offset holds only for the compacted part. Retention on
    /// a full disk may delete that part, and a snapshot may then bring its aborted records back. So
    /// a reader discards what it has read if this offset has moved back since it asked.
    public long compactedEnd() {
        return compactedEnd.getAsLong();
    }

    private synchronized Committed uncompactedFrom(long offset) {
        List<OffsetRange> ranges = abortedFrom(offset).from(offset, RANGES_OF_A_READ);
        long known =
                ranges.size() < RANGES_OF_A_READ
                        ? stable
                        : Math.min(stable, ranges.getLast().next());
        return new Committed(
                known, ranges.stream().filter(range -> range.first() < known).toList());
    }

    // Whoever takes a record from Raft's log learns only here whether that record is aborted.
    //
    // The ranges below `forgotten` are dropped, because some replica has trimmed or compacted their
    // records: this replica, or the one that took the snapshot. The engine makes the compacted part
    // reach as far before it restores a snapshot, and no snapshot shortens that part. But retention
    // may have deleted the sender's part, and earlier versions have written snapshots whose part is
    // too short. So no record of Raft's log below `forgotten` counts as committed. Each snapshot
    // has that offset, so the rule also holds after a restart, on a follower, and in a backup.
    private OffsetRanges abortedFrom(long offset) {
        long retained = skipTrimmedAborts(offset);
        if (retained < trimmed) {
            throw new OffsetOutOfRangeException(
                    offset, new OffsetRange(trimmed, Math.max(trimmed, end)));
        }
        if (retained < forgotten) {
            throw new LogUnavailableException(
                    ("the replica does not know which of its records below offset %s are aborted:"
                                    + " if that lasts, delete those records or replace the replica")
                            .formatted(forgotten));
        }
        return aborted;
    }

    /// A copy of the aborted offsets, for a cleaning that takes the records `dirty` from Raft's
    /// log. Fails like [#committedFrom], and unless all those records are decided.
    public synchronized OffsetRanges abortedIn(OffsetRange dirty) {
        if (dirty.isEmpty()) {
            return new OffsetRanges();
        }
        if (dirty.next() > stable) {
            throw new IllegalStateException(
                    "%s reaches beyond the last stable offset %s".formatted(dirty, stable));
        }
        return new OffsetRanges(abortedFrom(dirty.first()).bounds());
    }

    /// Whether the record at `offset` is aborted. Fails unless this replica has applied it.
    public boolean isAborted(long offset) {
        if (!hasApplied(new OffsetRange(offset, offset + 1))) {
            throw new LogUnavailableException("the replica has not applied offset " + offset);
        }
        return outcome(offset) == Outcome.ABORTED;
    }

    /// An aborted record that is trimmed or compacted away may count as committed.
    public Outcome outcome(long offset) {
        return outcome(offset, compactedEnd.getAsLong());
    }

    private synchronized Outcome outcome(long offset, long compacted) {
        if (offset >= end || open.contains(offset)) {
            return Outcome.UNDECIDED;
        }
        OffsetRanges known = offset < Math.max(compacted, trimmed) ? aborted : abortedFrom(offset);
        return known.at(offset).isPresent() ? Outcome.ABORTED : Outcome.COMMITTED;
    }

    /// The first offset after the trims if they have deleted only aborted records from `offset` on,
    /// or else `offset`.
    public synchronized long skipTrimmedAborts(long offset) {
        return offset < trimmed && offset >= startOfAbortsBefore(trimmed) ? trimmed : offset;
    }

    /// The same for a reader of all records, which may skip only markers.
    public synchronized long skipTrimmedMarkers(long offset) {
        return markers.skipTrimmed(offset);
    }

    /// The start of the run of aborted records that reaches `offset`, or else `offset`.
    public synchronized long startOfAbortsBefore(long offset) {
        return aborted.at(offset - 1).map(OffsetRange::first).orElse(offset);
    }

    public synchronized boolean isTrimmed(long offset) {
        return offset < trimmed;
    }

    public synchronized boolean hasApplied(OffsetRange held) {
        return end >= held.next();
    }

    /// The offsets `held`, up to the last committed record below the last stable offset. They begin
    /// with the aborted records that a trim has deleted last, because a reader has lost nothing
    /// there.
    public synchronized OffsetRange readable(OffsetRange held) {
        long first = startOfAbortsBefore(withoutMarkers(held).first());
        long next = startOfAbortsBefore(Math.min(readableEnd(), held.next()));
        return new OffsetRange(first, Math.max(first, next));
    }

    /// The offset after the last committed record below the last stable offset.
    public synchronized long readableEnd() {
        return startOfAbortsBefore(open.committedEnd(end - uncommittedTail));
    }

    /// The offsets `held`, up to the last record that is no marker. They begin with the markers
    /// that a trim has deleted last.
    public synchronized OffsetRange withoutMarkers(OffsetRange held) {
        return markers.around(held, end);
    }

    /// The offset after the last record that is no marker.
    public synchronized long recordsEnd() {
        return markers.recordsEnd(end);
    }

    /// How many offsets markers have taken, also deleted ones.
    public synchronized long markers() {
        return markers.count();
    }

    /// The offset after the last committed record, if other records or markers follow it.
    public synchronized OptionalLong committedEnd() {
        return uncommittedTail == 0 ? OptionalLong.empty() : OptionalLong.of(end - uncommittedTail);
    }

    /// The number of offsets from the last stable offset to the end.
    public synchronized long unstable() {
        return Math.max(0, end - Math.max(stable, trimmed));
    }

    /// The open transactions, each with the first run of its records. The first one holds the last
    /// stable offset back.
    public synchronized List<OpenTransaction> open() {
        return open.encode(1);
    }

    synchronized boolean isOpen(ProducerEpoch producer) {
        return open.has(producer);
    }

    /// Whether the transaction of `marker` has ended here.
    synchronized boolean hasEnded(Marker marker) {
        return ended.contains(marker);
    }

    /// Whether the partition remembers the end of a transaction of the producer id `producer`.
    public synchronized boolean hasEndedAny(long producer) {
        return ended.hasProducer(producer);
    }

    /// The offset at which compaction must end at the latest, if it wants to end at `wanted`. A
    /// compacted part ends with a committed record or a marker. The log's last record stays even if
    /// it is aborted, because a reader of all records waits for it.
    public synchronized long cleanableEnd(long wanted) {
        long limit = stable < end ? Math.min(wanted, stable) : wanted;
        long last = aborted.at(recordsEnd() - 1).map(OffsetRange::first).orElse(limit);
        return startOfAbortsBefore(Math.min(limit, last));
    }

    /// The number of runs of aborted or undecided records.
    public synchronized int ranges() {
        return aborted.size() + open.ranges();
    }

    /// About how much memory all this takes at `millis`, without what the next marker frees.
    public long bytes(long millis) {
        return bytes(millis, compactedEnd.getAsLong());
    }

    private synchronized long bytes(long millis, long compacted) {
        return (long) BYTES_OF_A_RANGE * (ranges() - aborted.countBelow(compacted))
                + (long) BYTES_OF_A_PRODUCER * (open.size() + ended.size(millis));
    }

    /// Applies a marker without an offset, and returns it: a `BEGIN`, or an end before format 9.
    public Marker apply(ByteBuffer command) {
        try {
            Marker marker = Marker.parseFrom(command);
            applyWithoutOffset(marker, compactedEnd.getAsLong());
            return marker;
        } catch (InvalidProtocolBufferException malformed) {
            throw new CorruptLogException("a transaction's marker cannot be read", malformed);
        }
    }

    private synchronized void applyWithoutOffset(Marker marker, long compacted) {
        apply(marker, compacted);
        stable = open.first(end);
    }

    /// Applies the `marker` that has taken `offset`. The last stable offset passes the records and
    /// their marker in one step.
    public void applied(long offset, Marker marker) {
        applied(offset, marker, compactedEnd.getAsLong());
    }

    private synchronized void applied(long offset, Marker marker, long compacted) {
        apply(marker, compacted);
        if (aborted.at(offset - 1).isPresent()) {
            aborted.add(new OffsetRange(offset, offset + 1));
        }
        markers.appliedMarker();
        uncommittedTail++;
        end = offset + 1;
        stable = open.first(end);
    }

    // It also drops the ranges that compaction has removed, on this thread, so that no snapshot has
    // fewer ranges than its compacted part needs.
    private synchronized void apply(Marker marker, long compacted) {
        if (ended.contains(marker)) {
            return;
        }
        long producer = marker.getProducer().getId();
        boolean begins = marker.getKind() == Marker.Kind.KIND_BEGIN;
        long number = open.of(producer).map(Marker::getNumber).orElse(Long.MAX_VALUE);
        if (number < marker.getNumber()) {
            close(producer, false); // a recovery has lost its marker
        } else if (number == marker.getNumber() && !begins) {
            close(producer, marker.getKind() == Marker.Kind.KIND_COMMIT);
        }
        if (begins) {
            open.begin(marker);
        } else {
            ended.add(marker);
        }
        forget(compacted);
    }

    private void close(long producer, boolean commits) {
        OffsetRanges offsets = open.close(producer, commits);
        for (int i = 0; !commits && i < offsets.size(); i++) {
            aborted.add(offsets.get(i));
        }
        if (commits) {
            uncommittedTail = Math.min(uncommittedTail, end - offsets.endBelow(end));
        }
    }

    private void forget(long offset) {
        forgotten = Math.max(forgotten, offset);
        aborted.removeBelow(forgotten - 1); // a reader may stand before a run that ends there
    }

    /// Sees a batch that the log has applied.
    ///
    /// @param producer empty unless the batch is transactional
    public synchronized void applied(OffsetRange offsets, Optional<ProducerEpoch> producer) {
        if (producer.isPresent() && !open.add(producer.get(), offsets, end - uncommittedTail)) {
            aborted.add(offsets);
        }
        markers.appliedRecords();
        end = offsets.next();
        uncommittedTail = producer.isPresent() ? uncommittedTail + offsets.size() : 0;
        stable = stable == offsets.first() && producer.isEmpty() ? end : open.first(end);
    }

    /// Sees that records are deleted.
    public synchronized void trim(Trim trim) {
        if (trim.committedEnd() < trim.offset()) {
            aborted.add(new OffsetRange(trim.committedEnd(), trim.offset()));
        }
        markers.trimmed(trim);
        trimmed = Math.max(trimmed, trim.offset());
        forget(trimmed);
    }

    /// Empty for a partition that has never had a transaction.
    public synchronized byte[] snapshot() {
        if (open.size() == 0 && ended.all().isEmpty() && aborted.size() == 0) {
            return new byte[0];
        }
        PartitionTransactionsState.Builder state =
                PartitionTransactionsState.newBuilder()
                        .addAllOpen(open.encode(Integer.MAX_VALUE))
                        .addAllEnded(ended.all())
                        .addAllAborted(aborted.bounds())
                        .setUncommittedTail(uncommittedTail)
                        .setForgotten(forgotten);
        markers.writeTo(state);
        return state.build().toByteArray();
    }

    /// Replaces the state in one step, by one whose records below `trim` are deleted. The last
    /// stable offset moves with [#restored].
    public synchronized void restore(byte[] snapshot, long trim) throws IOException {
        PartitionTransactionsState state = PartitionTransactionsState.parseFrom(snapshot);
        open.restore(state.getOpenList());
        ended.restore(state.getEndedList());
        markers.restore(state, trim);
        aborted = new OffsetRanges(state.getAbortedList());
        forgotten = state.getForgotten();
        uncommittedTail = state.getUncommittedTail();
        trim(Trim.below(trim));
    }

    /// Sees the offset after the last record of the restored snapshot.
    public synchronized void restored(long nextOffset) {
        end = nextOffset;
        stable = open.first(end);
    }
}
