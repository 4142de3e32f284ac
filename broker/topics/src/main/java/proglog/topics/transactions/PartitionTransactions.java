package proglog.topics.transactions;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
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
///   offsets             0 1             2   3             4   5
///   aborted             ─────              ───               ───    5 had no open transaction
///                                       ▲ the last stable offset, until b ends
/// ```
///
/// A marker is a Raft command without an offset. The partition remembers the number of each
/// producer's last ended transaction, and ignores a `BEGIN` up to that number. A marker ends only
/// its own transaction.
///
/// Readers of the log are woken before this class sees a batch. So the last stable offset is
/// published here, and never derived from the end of the log.
public final class PartitionTransactions {

    /// With so many runs of aborted or undecided records, a partition takes no transactional batch.
    public static final int MAX_RANGES = 1_000_000;

    private static final Duration REMEMBERED = Duration.ofHours(1); // far longer than any call
    private static final int RANGES_OF_A_READ = 256;
    private static final int BYTES_OF_A_RANGE = 16;
    private static final int BYTES_OF_A_PRODUCER = 200;

    private final LongSupplier compactedEnd;
    // The lock of this object guards all fields. It is held during no call to another class.
    private final Map<Long, Open> open = new HashMap<>(); // by producer id
    private final SequencedMap<Long, Marker> ended = new LinkedHashMap<>(); // the oldest first
    private OffsetRanges aborted = new OffsetRanges();
    private long end; // of the applied records
    private long uncommittedTail; // the number of aborted or undecided records at the end
    private long trimmed;
    private long forgotten; // the aborted records below it are trimmed or compacted away
    private volatile long stable; // read without the lock

    /// What has become of a record. One outside of any transaction is committed.
    public enum Outcome {
        COMMITTED,
        ABORTED,
        UNDECIDED
    }

    private record Open(Marker begin, OffsetRanges offsets) {

        long first() {
            return offsets.size() == 0 ? Long.MAX_VALUE : offsets.get(0).first();
        }

        OpenTransaction encode(int ranges) {
            List<Long> bounds = offsets.bounds().subList(0, 2 * Math.min(ranges, offsets.size()));
            return OpenTransaction.newBuilder().setBegin(begin).addAllOffsets(bounds).build();
        }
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
        if (offset >= end
                || open.values().stream().anyMatch(one -> one.offsets().at(offset).isPresent())) {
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

    private long startOfAbortsBefore(long offset) {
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
        long first = startOfAbortsBefore(held.first());
        return new OffsetRange(first, Math.max(first, cleanableEnd(stableOffset(held))));
    }

    /// The offset after the last committed record, if aborted or undecided records follow it.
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
        return open.values().stream()
                .sorted(Comparator.comparingLong(Open::first))
                .map(one -> one.encode(1))
                .toList();
    }

    synchronized boolean isOpen(ProducerEpoch producer) {
        return find(producer).isPresent();
    }

    private Optional<Open> find(ProducerEpoch producer) {
        return Optional.ofNullable(open.get(producer.getId()))
                .filter(one -> one.begin().getProducer().equals(producer));
    }

    /// Whether the transaction of `marker` has ended here.
    synchronized boolean hasEnded(Marker marker) {
        Marker last = ended.get(marker.getProducer().getId());
        return last != null && last.getNumber() >= marker.getNumber();
    }

    /// Whether the partition remembers the end of a transaction of the producer id `producer`.
    public synchronized boolean hasEndedAny(long producer) {
        return ended.containsKey(producer);
    }

    /// The offset at which compaction must end at the latest, if it wants to end at `wanted`. The
    /// record before it is committed, because a compacted part ends with a record.
    public synchronized long cleanableEnd(long wanted) {
        long limit = stable < end ? Math.min(wanted, stable) : wanted;
        return startOfAbortsBefore(limit);
    }

    /// The number of runs of aborted or undecided records.
    public synchronized int ranges() {
        int ranges = aborted.size();
        for (Open one : open.values()) {
            ranges += one.offsets().size();
        }
        return ranges;
    }

    /// About how much memory all this takes at `millis`, without what the next marker frees.
    public long bytes(long millis) {
        return bytes(millis, compactedEnd.getAsLong());
    }

    private synchronized long bytes(long millis, long compacted) {
        boolean haveExpired =
                ended.isEmpty()
                        || millis - ended.lastEntry().getValue().getMillis()
                                > REMEMBERED.toMillis();
        return (long) BYTES_OF_A_RANGE * (ranges() - aborted.countBelow(compacted))
                + (long) BYTES_OF_A_PRODUCER * (open.size() + (haveExpired ? 0 : ended.size()));
    }

    /// Applies a marker, and returns it. It also drops the ranges that compaction has removed, on
    /// this thread, so that no snapshot has fewer ranges than its compacted part needs.
    public Marker apply(ByteBuffer command) {
        try {
            Marker marker = Marker.parseFrom(command);
            apply(marker, compactedEnd.getAsLong());
            return marker;
        } catch (InvalidProtocolBufferException malformed) {
            throw new CorruptLogException("a transaction's marker cannot be read", malformed);
        }
    }

    private synchronized void apply(Marker marker, long compacted) {
        long producer = marker.getProducer().getId();
        boolean begins = marker.getKind() == Marker.Kind.KIND_BEGIN;
        if (hasEnded(marker)) {
            return;
        }
        Open before = open.get(producer);
        if (before != null && before.begin().getNumber() < marker.getNumber()) {
            close(before, false); // a recovery has lost its marker
        } else if (before != null && before.begin().getNumber() == marker.getNumber() && !begins) {
            close(before, marker.getKind() == Marker.Kind.KIND_COMMIT);
        }
        if (begins) {
            open.putIfAbsent(producer, new Open(marker, new OffsetRanges()));
        } else {
            remember(marker);
        }
        forget(compacted);
    }

    private void close(Open transaction, boolean commits) {
        open.remove(transaction.begin().getProducer().getId());
        for (int i = 0; !commits && i < transaction.offsets().size(); i++) {
            aborted.add(transaction.offsets().get(i));
        }
        if (commits && transaction.offsets().size() > 0) {
            long after = transaction.offsets().get(transaction.offsets().size() - 1).next();
            uncommittedTail = Math.min(uncommittedTail, end - after);
        }
        publish();
    }

    private void remember(Marker marker) {
        ended.putLast(marker.getProducer().getId(), marker.toBuilder().clearId().build());
        while (marker.getMillis() - ended.firstEntry().getValue().getMillis()
                > REMEMBERED.toMillis()) {
            ended.pollFirstEntry();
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
        if (producer.isPresent()) {
            find(producer.get()).map(Open::offsets).orElse(aborted).add(offsets);
        }
        end = offsets.next();
        uncommittedTail = producer.isPresent() ? uncommittedTail + offsets.size() : 0;
        if (stable == offsets.first() && producer.isEmpty()) {
            stable = end;
        } else {
            publish();
        }
    }

    private void publish() {
        long first = end;
        for (Open one : open.values()) {
            first = Math.min(first, one.first());
        }
        stable = first;
    }

    /// Sees that the records below `offset` are deleted.
    public synchronized void trim(long offset) {
        trimmed = Math.max(trimmed, offset);
        forget(offset);
    }

    /// Empty for a partition that has never had a transaction.
    public synchronized byte[] snapshot() {
        if (open.isEmpty() && ended.isEmpty() && aborted.size() == 0) {
            return new byte[0];
        }
        PartitionTransactionsState.Builder state =
                PartitionTransactionsState.newBuilder()
                        .addAllEnded(ended.values())
                        .addAllAborted(aborted.bounds())
                        .setUncommittedTail(uncommittedTail)
                        .setForgotten(forgotten);
        open.values().forEach(one -> state.addOpen(one.encode(Integer.MAX_VALUE)));
        return state.build().toByteArray();
    }

    /// Replaces the state in one step, by one whose records below `trim` are deleted. The last
    /// stable offset moves with [#restored].
    public synchronized void restore(byte[] snapshot, long trim) throws IOException {
        PartitionTransactionsState state = PartitionTransactionsState.parseFrom(snapshot);
        open.clear();
        state.getOpenList()
                .forEach(one ->
                        open.put(
                                one.getBegin().getProducer().getId(),
                                new Open(one.getBegin(), new OffsetRanges(one.getOffsetsList()))));
        ended.clear();
        state.getEndedList().forEach(marker -> ended.put(marker.getProducer().getId(), marker));
        aborted = new OffsetRanges(state.getAbortedList());
        forgotten = state.getForgotten();
        uncommittedTail = state.getUncommittedTail();
        trim(trim);
    }

    /// Sees the offset after the last record of the restored snapshot.
    public synchronized void restored(long nextOffset) {
        end = nextOffset;
        publish();
    }
}
