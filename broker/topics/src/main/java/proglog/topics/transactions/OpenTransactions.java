package proglog.topics.transactions;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import proglog.OffsetRange;
import proglog.topics.v1.Marker;
import proglog.topics.v1.OpenTransaction;
import proglog.topics.v1.ProducerEpoch;

/// The transactions that are open in one partition, each with the offsets of its records. Not
/// thread-safe.
///
/// The last stable offset can only stop at the first record of one of them. So each knows where the
/// committed records before that record end, and no marker needs to be remembered.
final class OpenTransactions {

    private final Map<Long, Open> all = new HashMap<>(); // by producer id

    private static final class Open {
        final Marker begin;
        final OffsetRanges offsets;
        long committedEnd; // before its first record

        Open(Marker begin, OffsetRanges offsets) {
            this.begin = begin;
            this.offsets = offsets;
        }

        long first() {
            return offsets.size() == 0 ? Long.MAX_VALUE : offsets.get(0).first();
        }

        OpenTransaction encode(int ranges) {
            List<Long> bounds = offsets.bounds().subList(0, 2 * Math.min(ranges, offsets.size()));
            return OpenTransaction.newBuilder()
                    .setBegin(begin)
                    .addAllOffsets(bounds)
                    .setUncommittedBefore(bounds.isEmpty() ? 0 : first() - committedEnd)
                    .build();
        }
    }

    /// Opens the transaction of `begin`, unless its producer id has an open one.
    void begin(Marker begin) {
        all.putIfAbsent(begin.getProducer().getId(), new Open(begin, new OffsetRanges()));
    }

    /// The marker that has opened the transaction of the producer id `producer`.
    Optional<Marker> of(long producer) {
        return Optional.ofNullable(all.get(producer)).map(one -> one.begin);
    }

    boolean has(ProducerEpoch producer) {
        return find(producer) != null;
    }

    private @Nullable Open find(ProducerEpoch producer) {
        Open open = all.get(producer.getId());
        return open != null && open.begin.getProducer().equals(producer) ? open : null;
    }

    /// Adds a batch, before which the committed records end at `committedEnd`. Returns false if
    /// `producer` has no open transaction.
    boolean add(ProducerEpoch producer, OffsetRange batch, long committedEnd) {
        Open open = find(producer);
        if (open == null) {
            return false;
        }
        if (open.offsets.size() == 0) {
            open.committedEnd = committedEnd;
        }
        open.offsets.add(batch);
        return true;
    }

    /// Removes the transaction of the producer id `producer`, and returns its offsets.
    OffsetRanges close(long producer, boolean commits) {
        Open closed = all.remove(producer);
        if (closed == null) {
            return new OffsetRanges();
        }
        if (commits) {
            for (Open other : all.values()) {
                long end = closed.offsets.endBelow(other.first());
                other.committedEnd = Math.max(other.committedEnd, end);
            }
        }
        return closed.offsets;
    }

    /// The first offset of all, or else `end`.
    long first(long end) {
        long first = end;
        for (Open one : all.values()) {
            first = Math.min(first, one.first());
        }
        return first;
    }

    /// Where the committed records before the [#first] offset end, or else `end`.
    long committedEnd(long end) {
        long least = end;
        for (Open one : all.values()) {
            least = one.offsets.size() == 0 ? least : Math.min(least, one.committedEnd);
        }
        return least;
    }

    boolean contains(long offset) {
        return all.values().stream().anyMatch(one -> one.offsets.at(offset).isPresent());
    }

    int size() {
        return all.size();
    }

    /// The number of runs of their records.
    int ranges() {
        int ranges = 0;
        for (Open one : all.values()) {
            ranges += one.offsets.size();
        }
        return ranges;
    }

    /// The transactions by their first offsets, each with so many `ranges` at most.
    List<OpenTransaction> encode(int ranges) {
        return all.values().stream()
                .sorted(Comparator.comparingLong(Open::first))
                .map(one -> one.encode(ranges))
                .toList();
    }

    void restore(List<OpenTransaction> stored) {
        all.clear();
        for (OpenTransaction one : stored) {
            Open open = new Open(one.getBegin(), new OffsetRanges(one.getOffsetsList()));
            open.committedEnd = open.first() - one.getUncommittedBefore();
            all.put(one.getBegin().getProducer().getId(), open);
        }
    }
}
