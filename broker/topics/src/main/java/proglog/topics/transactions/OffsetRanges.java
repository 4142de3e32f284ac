package proglog.topics.transactions;

import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import proglog.OffsetRange;

/// A set of offsets, as ascending ranges of 16 bytes each that do not touch. Adding near the end is
/// cheap. Not thread-safe.
public final class OffsetRanges {

    private long[] bounds; // the first and the next offset of each range
    private int length;

    OffsetRanges() {
        this(List.of());
    }

    /// The set with these [#bounds].
    OffsetRanges(List<Long> bounds) {
        this.bounds = Longs.toArray(bounds);
        this.length = bounds.size();
    }

    /// The first and the next offset of each range, until the next change.
    List<Long> bounds() {
        return Longs.asList(bounds).subList(0, length);
    }

    /// The number of ranges.
    int size() {
        return length / 2;
    }

    OffsetRange get(int index) {
        return new OffsetRange(bounds[2 * index], bounds[2 * index + 1]);
    }

    // The number of bounds up to `offset`. It is odd if and only if the set has the offset.
    private int rank(long offset) {
        int found = Arrays.binarySearch(bounds, 0, length, offset);
        return found >= 0 ? found + 1 : -found - 1;
    }

    /// The range that has `offset`.
    public Optional<OffsetRange> at(long offset) {
        int rank = rank(offset);
        return rank % 2 == 1 ? Optional.of(get(rank / 2)) : Optional.empty();
    }

    /// The end of the last range that ends at `offset` or before; 0 if there is none.
    long endBelow(long offset) {
        int count = countBelow(offset);
        return count == 0 ? 0 : get(count - 1).next();
    }

    /// At most `most` ranges, from the first one that ends after `offset`.
    List<OffsetRange> from(long offset, int most) {
        List<OffsetRange> found = new ArrayList<>();
        for (int index = countBelow(offset); index < size() && found.size() < most; index++) {
            found.add(get(index));
        }
        return found;
    }

    /// Adds `range`, which is not empty.
    void add(OffsetRange range) {
        int from = rank(range.first() - 1);
        int to = rank(range.next());
        long first = from % 2 == 1 ? bounds[--from] : range.first();
        long next = to % 2 == 1 ? bounds[to++] : range.next();
        int after = length + 2 - (to - from);
        if (after > bounds.length) {
            bounds = Arrays.copyOf(bounds, after + after / 4);
        }
        System.arraycopy(bounds, to, bounds, from + 2, length - to);
        bounds[from] = first;
        bounds[from + 1] = next;
        length = after;
    }

    /// The number of ranges that end at `offset` or before.
    int countBelow(long offset) {
        return rank(offset) / 2;
    }

    /// Removes the ranges that end at `offset` or before.
    void removeBelow(long offset) {
        int removed = 2 * countBelow(offset);
        if (removed > 0) {
            bounds = Arrays.copyOfRange(bounds, removed, length);
            length = bounds.length;
        }
    }
}
