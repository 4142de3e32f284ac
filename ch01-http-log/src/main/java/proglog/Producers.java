package proglog;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Remembers the latest batches of each producer, so that a log can deduplicate retries. Not
/// thread-safe.
///
/// It keeps the last [#BATCHES] batches of the [#PRODUCERS] producers that appended most recently.
/// The state depends only on the appends, and not on the calls of [#find].
public final class Producers {

    /// How many producers are remembered. The least recently active producer is evicted first.
    public static final int PRODUCERS = 1024;

    /// How many batches of each producer are remembered. A producer may not have more in flight.
    public static final int BATCHES = 64;

    // The least recently active producer comes first. A lookup must not change the order, because
    // all replicas must evict the same producers.
    private final Map<Long, Remembered> byProducer = new LinkedHashMap<>();

    /// The batches of one producer.
    private static final class Remembered {
        final TreeMap<Long, OffsetRange> batches = new TreeMap<>();
        long oldest = Long.MIN_VALUE; // batches below it may be evicted
    }

    /// The offsets of a batch that was stored before; empty for a new one.
    ///
    /// Throws an [OutcomeUnknownException] if the batch is older than the remembered batches of its
    /// producer, and a [ProducerForgottenException] if the producer was evicted.
    public Optional<OffsetRange> find(ProducerSequence sequence) {
        if (sequence.isNone()) {
            return Optional.empty();
        }
        Remembered known = byProducer.get(sequence.producer());
        return known == null ? ofUnknownProducer(sequence) : recall(sequence, known);
    }

    // A new producer starts at 1 and has at most BATCHES in flight, so a higher number means that
    // the producer was evicted. But while the table has room, no producer has been evicted yet.
    private Optional<OffsetRange> ofUnknownProducer(ProducerSequence sequence) {
        if (sequence.sequence() > BATCHES && byProducer.size() == PRODUCERS) {
            throw new ProducerForgottenException(
                    "producer %s has sequence %s, but is none of the %s that are remembered"
                            .formatted(sequence.producer(), sequence.sequence(), PRODUCERS));
        }
        return Optional.empty();
    }

    private static Optional<OffsetRange> recall(ProducerSequence sequence, Remembered known) {
        if (sequence.sequence() < known.oldest) {
            throw new OutcomeUnknownException(
                    "sequence %s of producer %s is older than what is remembered, from %s on"
                            .formatted(sequence.sequence(), sequence.producer(), known.oldest));
        }
        return Optional.ofNullable(known.batches.get(sequence.sequence()));
    }

    /// Remembers that the batch with `sequence` was stored at `offsets`.
    public void remember(ProducerSequence sequence, OffsetRange offsets) {
        if (sequence.isNone()) {
            return;
        }
        Remembered before = byProducer.remove(sequence.producer());
        Remembered known = before == null ? new Remembered() : before;
        byProducer.put(sequence.producer(), known);
        known.batches.put(sequence.sequence(), offsets);
        if (known.batches.size() > BATCHES) {
            // The batch may have arrived late, with a sequence below the remembered batches.
            known.oldest = Math.max(known.oldest, known.batches.pollFirstEntry().getKey() + 1);
        }
        if (byProducer.size() > PRODUCERS) {
            Iterator<Long> eldestFirst = byProducer.keySet().iterator();
            eldestFirst.next();
            eldestFirst.remove();
        }
    }

    /// Writes the whole state for [#readFrom].
    public void writeTo(DataOutput target) throws IOException {
        target.writeInt(byProducer.size());
        for (Map.Entry<Long, Remembered> producer : byProducer.entrySet()) {
            Remembered known = producer.getValue();
            target.writeLong(producer.getKey());
            target.writeLong(known.oldest);
            target.writeInt(known.batches.size());
            for (Map.Entry<Long, OffsetRange> batch : known.batches.entrySet()) {
                target.writeLong(batch.getKey());
                target.writeLong(batch.getValue().first());
                target.writeLong(batch.getValue().next());
            }
        }
    }

    /// Replaces the state by one that [#writeTo] has written.
    public void readFrom(DataInput source) throws IOException {
        byProducer.clear();
        for (int producers = source.readInt(); producers > 0; producers--) {
            Remembered known = new Remembered();
            byProducer.put(source.readLong(), known);
            known.oldest = source.readLong();
            for (int batches = source.readInt(); batches > 0; batches--) {
                known.batches.put(
                        source.readLong(), new OffsetRange(source.readLong(), source.readLong()));
            }
        }
    }

    /// Drops the batches with records at `offset` or above, because those records were deleted.
    public void forgetFrom(long offset) {
        for (Remembered known : byProducer.values()) {
            known.batches.values().removeIf(range -> range.next() > offset);
        }
    }
}
