package proglog.topics.partition;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.Producers;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.History;
import proglog.topics.catalogue.Holdings;
import proglog.topics.partition.BatchTable.Row;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Recovery;

/// Implements Kafka's idempotent producers: a leader proposes each batch once, and only directly
/// after its predecessor. One thread at a time proposes, and one applies.
///
/// Chapter 1's `Producers` allows gaps, because its clients wait after a failure. Kafka's clients
/// do not wait: their second batch may be in flight when the first one is rejected. As in Kafka, an
/// unknown producer may begin anywhere, but [FirstBatches] keeps it from overtaking itself.
///
/// Every replica remembers the batches that it has applied in a [BatchTable], where they expire by
/// the times of later appends, or go by an [Eviction]. The leader adds the batches that it has
/// proposed in its term: a batch of an earlier term is applied by then, or lost permanently. Only
/// the leader decides, so replicas of versions that remember less still store the same records.
public final class Sequences {

    /// A producer id is a time in milliseconds, shifted by this many bits, plus a unique suffix.
    public static final int TIME_SHIFT = 21;

    /// Once this many batches are remembered, a new producer must wait.
    static final int MAX_BATCHES = 500_000;

    /// The memory of those batches, which the principals of the producers share.
    public static final long MAX_BYTES = MAX_BATCHES * BatchTable.BYTES_OF_A_BATCH;

    private static final Logger logger = LoggerFactory.getLogger(Sequences.class);

    private final PartitionEntry partition;
    private final long
            created; // an older producer may have known an earlier partition of this name
    private final Recovery recovery;
    // The lock is never held while Raft is called: a proposal may wait for the applying thread.
    private BatchTable applied = new BatchTable();
    private final Map<Long, List<Sent>> proposed = new HashMap<>(); // and not applied yet
    private final FirstBatches<Long> refused = new FirstBatches<>(); // and not sent again yet
    // The end of the batches of each recent minute, as far as this process has seen them.
    private final NavigableMap<Long, Long> endsByMinute = new TreeMap<>();
    private long term; // of those
    private long horizon; // a producer up to this id may have appended without being remembered
    private int warnedHour;
    private volatile AgeClock clock = AgeClock.RUNNING; // written by use

    private record Sent(
            short epoch, int sequence, int count, CompletableFuture<OffsetRange> offsets) {

        boolean repeats(Sent other) {
            return epoch == other.epoch && sequence == other.sequence && count == other.count;
        }

        int next() {
            return (sequence + count) & Integer.MAX_VALUE;
        }

        Stamp of(long producer) {
            return new Stamp(producer, epoch, sequence, 0);
        }
    }

    Sequences(PartitionEntry partition) {
        this.partition = partition;
        this.created = partition.getCreatedMillis() << TIME_SHIFT;
        this.recovery = History.of(partition).last();
        this.horizon = created;
    }

    /// The offsets of a batch of `count` records: the original offsets for a retry, or else the
    /// result of `proposal`. Throws the exception of a [ProducerRejection] if the batch is out of
    /// sequence.
    ///
    /// @param millis the time of its append
    CompletableFuture<OffsetRange> propose(
            long in,
            Stamp stamp,
            int count,
            long millis,
            Supplier<CompletableFuture<OffsetRange>> proposal) {
        Sent batch = new Sent(stamp.epoch(), stamp.sequence(), count, new CompletableFuture<>());
        Optional<Sent> earlier = admit(in, stamp.producer(), batch, expiryHour(millis));
        if (earlier.isPresent()) {
            return earlier.get().offsets().copy();
        }
        var _ =
                proposal.get()
                        .whenComplete((offsets, failure) -> {
                            Throwable cause =
                                    failure instanceof CompletionException
                                            ? failure.getCause()
                                            : failure;
                            if (cause instanceof LogUnavailableException) {
                                refuse(stamp.producer(), batch);
                            }
                            if (cause == null) {
                                batch.offsets().complete(offsets);
                            } else {
                                batch.offsets().completeExceptionally(cause);
                            }
                        });
        return batch.offsets().copy();
    }

    private synchronized Optional<Sent> admit(long in, long producer, Sent batch, int hour) {
        if (in != term) {
            term = in;
            proposed.clear();
            refused.clear();
        }
        List<Sent> known = new ArrayList<>();
        applied.of(producer).forEach(row -> known.add(stored(row)));
        known.addAll(proposed.getOrDefault(producer, List.of()));
        Optional<Sent> earlier =
                known.stream()
                        .filter(one -> one.epoch() == known.getLast().epoch() && batch.repeats(one))
                        .findAny();
        if (earlier.isEmpty()) {
            requireNext(producer, known, batch);
            if (known.isEmpty()) {
                requireFirst(batch.of(producer));
                requireRoom(hour);
            }
            refused.remove(producer);
            proposed.computeIfAbsent(producer, _ -> new ArrayList<>()).add(batch);
        }
        return earlier;
    }

    private void requireNext(long producer, List<Sent> known, Sent batch) {
        if (known.isEmpty()) {
            return;
        }
        Sent last = known.getLast();
        if (batch.epoch() < last.epoch()) {
            throw ProducerRejection.OLD_EPOCH.exception();
        }
        if (batch.sequence() != (batch.epoch() > last.epoch() ? 0 : last.next())
                && !resumes(producer, known, batch)) {
            throw ProducerRejection.GAP.exception();
        }
    }

    // Whether the batches between `known` and `batch` may have been lost in a recovery.
    private boolean resumes(long producer, List<Sent> known, Sent batch) {
        return known.isEmpty()
                || (!refused.mayOvertake(producer, batch.of(producer), false)
                        && !proposed.containsKey(producer)
                        && known.getLast().offsets().resultNow().next() <= recovery.getEnd()
                        && batch.of(producer).isAfter(known.getLast().of(producer)));
    }

    // After the first term, an earlier batch may have failed at another leader.
    private void requireFirst(Stamp batch) {
        long producer = batch.producer();
        if (refused.mayOvertake(producer, batch, term > 1 && !mayBeForgotten(producer))) {
            refused.failed(producer, batch);
            throw ProducerRejection.FORGOTTEN.exception();
        }
    }

    private boolean mayBeForgotten(long producer) {
        return (horizon > created && producer <= horizon)
                || (recovery.getEpoch() > 0 && producer >> TIME_SHIFT <= recovery.getMillis());
    }

    /// Whether it is certain that the partition has never had a batch of `producer`.
    synchronized boolean hasNeverHad(long producer) {
        return !knows(producer) && !mayBeForgotten(producer);
    }

    synchronized boolean remembers(long producer) {
        return !applied.of(producer).isEmpty();
    }

    /// Whether a batch of `producer` is remembered, or is proposed in this term.
    public synchronized boolean knows(long producer) {
        return proposed.containsKey(producer) || remembers(producer);
    }

    private void requireRoom(int hour) {
        if (applied.size() < MAX_BATCHES || applied.isDue(hour)) {
            return;
        }
        String reason =
                ("'%s' remembers %s batches of idempotent producers, and a further one waits until"
                                + " others have been idle for 10 min: reuse producers, or set"
                                + " enable.idempotence=false in short-lived ones")
                        .formatted(partition.getName(), MAX_BATCHES);
        if (hour != warnedHour) {
            warnedHour = hour;
            logger.warn("{}", reason);
        }
        throw new LogUnavailableException(reason);
    }

    private synchronized void refuse(long producer, Sent batch) {
        withdraw(producer, batch::equals);
        refused.failed(producer, batch.of(producer));
    }

    private synchronized void withdraw(long producer, Predicate<Sent> ended) {
        proposed.computeIfPresent(
                producer,
                (_, batches) -> {
                    batches.removeIf(ended);
                    return batches.isEmpty() ? null : batches;
                });
    }

    /// Records a batch that is committed, and was appended at `millis`.
    ///
    /// @param holder the `Holder.key` of its principal
    synchronized void applied(Stamp stamp, OffsetRange offsets, long millis, int holder) {
        Row row =
                new Row(
                        stamp.producer(),
                        stamp.epoch(),
                        stamp.sequence(),
                        (int) offsets.size(),
                        offsets.first(),
                        BatchTable.hour(millis),
                        BatchTable.key(holder));
        withdraw(stamp.producer(), stored(row)::repeats);
        applied.add(row);
        if (endsByMinute.put(TimeUnit.MILLISECONDS.toMinutes(millis), offsets.next()) == null
                && endsByMinute.size() > Eviction.LEAST_AGE.toMinutes() + 2) {
            endsByMinute.pollFirstEntry();
        }
    }

    /// What a leader that lacks room may evict at `millis`. The `spared` producers stay.
    synchronized Optional<Eviction> eviction(long millis, OptionalInt key, Set<Long> spared) {
        long before = millis - Eviction.LEAST_AGE.toMillis();
        var known = endsByMinute.lowerEntry(TimeUnit.MILLISECONDS.toMinutes(before));
        long end = known == null ? 0 : known.getValue();
        int hour = BatchTable.hour(before);
        return Eviction.of(
                applied,
                key,
                row ->
                        (row.offset() < end
                                        || (row.hour() < hour && row.hour() != BatchTable.UNDATED))
                                && !spared.contains(row.producer()));
    }

    /// Applies `eviction` to all but the `spared` producers.
    synchronized void evict(Eviction eviction, Set<Long> spared) {
        applied.removeIf(
                eviction.takenFrom(applied).and(row -> !spared.contains(row.producer())),
                this::forgot);
    }

    private void forgot(Row batch) {
        horizon = Math.max(horizon, batch.producer());
    }

    /// Records that the appends, and the cluster, have reached the time `millis`; 0 if unknown.
    synchronized void expire(long millis) {
        if (millis > 0 && !clock.isHeld(millis)) {
            applied.expire(expiryHour(millis), this::forgot);
        }
    }

    /// Lets batches expire by `changed`.
    void use(AgeClock changed) {
        clock = changed;
    }

    // The hour of `millis`, less the time that does not count towards the age of a batch.
    private int expiryHour(long millis) {
        Duration uncounted = clock.limit(BatchTable.KEPT, millis).minus(BatchTable.KEPT);
        return BatchTable.hour(millis - uncounted.toMillis());
    }

    /// Who holds the memory of the producers at `millis`; none if the next append frees memory.
    synchronized Holdings holdings(long millis) {
        return applied.isDue(expiryHour(millis)) ? new Holdings() : applied.holdings();
    }

    private static Sent stored(Row row) {
        OffsetRange offsets = new OffsetRange(row.offset(), row.offset() + row.count());
        return new Sent(
                row.epoch(),
                row.sequence(),
                row.count(),
                CompletableFuture.completedFuture(offsets));
    }

    /// Writes the producers that appended most recently, oldest first. Earlier versions read only
    /// this part of a snapshot, and have room for no more.
    synchronized void writeLatestTo(DataOutput out) throws IOException {
        SequencedSet<Long> latest = new LinkedHashSet<>();
        applied.latest(Producers.PRODUCERS * BatchTable.BATCHES)
                .forEach(row -> latest.addLast(row.producer()));
        while (latest.size() > Producers.PRODUCERS) {
            latest.removeFirst();
        }
        long[] omitted = {horizon};
        applied.forEach(row -> {
            if (row.producer() > omitted[0] && !latest.contains(row.producer())) {
                omitted[0] = row.producer();
            }
        });
        out.writeLong(omitted[0]);
        out.writeInt(latest.size());
        for (long producer : latest) {
            List<Row> batches = applied.of(producer);
            out.writeLong(producer);
            out.writeByte(batches.size());
            for (Row batch : batches) {
                out.writeShort(batch.epoch());
                out.writeInt(batch.sequence());
                out.writeLong(batch.offset());
                out.writeLong(batch.offset() + batch.count());
            }
        }
    }

    synchronized void readLatestFrom(DataInput in) throws IOException {
        applied = new BatchTable();
        horizon = in.readLong();
        for (int producers = in.readInt(); producers > 0; producers--) {
            long producer = in.readLong();
            for (int batches = in.readByte(); batches > 0; batches--) {
                short epoch = in.readShort();
                int sequence = in.readInt();
                long first = in.readLong();
                int count = (int) (in.readLong() - first);
                applied.add(
                        new Row(producer, epoch, sequence, count, first, BatchTable.UNDATED, 0));
            }
        }
    }

    synchronized void writeTo(DataOutput out) throws IOException {
        out.writeLong(horizon);
        applied.writeTo(out);
    }

    synchronized void readFrom(DataInput in) throws IOException {
        horizon = in.readLong();
        applied = BatchTable.readFrom(in);
    }
}
