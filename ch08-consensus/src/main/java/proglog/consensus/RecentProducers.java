package proglog.consensus;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.ProducerForgottenException;
import proglog.ProducerSequence;
import proglog.Producers;

/// The last batches of every producer that has appended in the last ten minutes, by the times of
/// the appends. Any thread may ask for room and usage, but the other calls must not overlap a
/// change.
///
/// Chapter 1's [Producers] evicts a producer when 1,024 others have appended, which may be between
/// a batch and its retry. Only the leader's check before a proposal asks this table, so replicas of
/// versions without it store the same records.
final class RecentProducers {

    /// With so many, a further producer must wait.
    static final int MAX_PRODUCERS = 200_000;

    /// Much longer than a client retries.
    static final Duration KEPT = Duration.ofMinutes(10);

    private static final int WIDTH = 3; // sequence, first offset, next offset

    private final SequencedMap<Long, Recent> byProducer = new LinkedHashMap<>(); // the idlest first
    private final AgeLimits limits;
    private volatile boolean isCrowded; // written under the lock

    RecentProducers(AgeLimits limits) {
        this.limits = limits;
    }

    private static final class Recent {
        long timeNanos;
        long complete; // no stored batch from this sequence on is missing
        long[] batches = new long[0];

        void add(long sequence, long first, long next) {
            int at = batches.length;
            if (at < Producers.BATCHES * WIDTH) {
                batches = Arrays.copyOf(batches, at + WIDTH);
            } else {
                complete = Math.max(complete, batches[0] + 1);
                at -= WIDTH;
                System.arraycopy(batches, WIDTH, batches, 0, at);
            }
            batches[at] = sequence;
            batches[at + 1] = first;
            batches[at + 2] = next;
        }
    }

    /// The offsets of the batch with `sequence` if it was stored, as [Producers#find] of `latest`
    /// returns them, but also for a producer that `latest` has evicted.
    Optional<OffsetRange> find(ProducerSequence sequence, Producers latest) {
        Recent known = byProducer.get(sequence.producer());
        if (known == null || sequence.sequence() < known.complete) {
            return latest.find(sequence);
        }
        for (int at = 0; at < known.batches.length; at += WIDTH) {
            if (known.batches[at] == sequence.sequence()) {
                return Optional.of(new OffsetRange(known.batches[at + 1], known.batches[at + 2]));
            }
        }
        try {
            return latest.find(sequence);
        } catch (ProducerForgottenException _) {
            return Optional.empty();
        }
    }

    /// Notes a batch that was appended at `timeNanos`, and drops the producers that have expired.
    synchronized void remember(ProducerSequence sequence, OffsetRange offsets, long timeNanos) {
        if (!sequence.isNone()) {
            Recent known = byProducer.get(sequence.producer());
            if (known == null) {
                known = new Recent();
                known.complete = sequence.sequence() > Producers.BATCHES ? sequence.sequence() : 0;
            }
            known.timeNanos = timeNanos;
            known.add(sequence.sequence(), offsets.first(), offsets.next());
            byProducer.putLast(sequence.producer(), known);
        }
        while (hasExpired(timeNanos)) {
            byProducer.pollFirstEntry();
        }
        isCrowded = isFull();
    }

    // No new producer waits for a longer limit.
    private boolean hasExpired(long timeNanos) {
        Duration kept = isFull() ? KEPT : limits.of(KEPT, timeNanos);
        return !byProducer.isEmpty()
                && timeNanos - byProducer.firstEntry().getValue().timeNanos > kept.toNanos();
    }

    /// The fraction of the limit that the producers take which have not expired at `timeNanos`.
    synchronized double usage(long timeNanos) {
        long expired =
                byProducer.values().stream()
                        .takeWhile(one -> timeNanos - one.timeNanos > KEPT.toNanos())
                        .count();
        return (double) (byProducer.size() - expired) / MAX_PRODUCERS;
    }

    boolean isFull() {
        return byProducer.size() >= MAX_PRODUCERS;
    }

    /// Fails if the producer of `sequence` is a further one, and there is no room at `timeNanos`.
    synchronized void requireRoom(ProducerSequence sequence, long timeNanos) {
        if (isFull() && !hasExpired(timeNanos) && !byProducer.containsKey(sequence.producer())) {
            throw new LogUnavailableException(
                    ("%s producers have appended within %s minutes, and a new producer must wait:"
                                    + " reuse clients")
                            .formatted(MAX_PRODUCERS, KEPT.toMinutes()));
        }
    }

    /// The same at the time of `clock`. It takes no lock while there is room.
    void requireRoom(ProducerSequence sequence, InstantSource clock) {
        if (isCrowded && !sequence.isNone()) {
            requireRoom(sequence, RaftLogReader.nanos(clock.instant()));
        }
    }

    void writeTo(DataOutput out) throws IOException {
        out.writeInt(byProducer.size());
        for (Map.Entry<Long, Recent> producer : byProducer.entrySet()) {
            Recent known = producer.getValue();
            out.writeLong(producer.getKey());
            out.writeLong(known.timeNanos);
            out.writeLong(known.complete);
            out.writeByte(known.batches.length / WIDTH);
            for (long field : known.batches) {
                out.writeLong(field);
            }
        }
    }

    synchronized void clear() {
        byProducer.clear();
    }

    /// Adds what [#writeTo] has written.
    synchronized void readFrom(DataInput in) throws IOException {
        for (int producers = in.readInt(); producers > 0; producers--) {
            Recent known = new Recent();
            byProducer.put(in.readLong(), known);
            known.timeNanos = in.readLong();
            known.complete = in.readLong();
            for (int batches = in.readByte(); batches > 0; batches--) {
                known.add(in.readLong(), in.readLong(), in.readLong());
            }
        }
    }
}
