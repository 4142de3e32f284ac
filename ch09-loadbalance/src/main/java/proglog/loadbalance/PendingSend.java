package proglog.loadbalance;

import java.util.List;
import java.util.function.LongFunction;
import proglog.Bytes;
import proglog.OffsetRange;

/// The values of one call to a [Producer], and the future that the caller got. Immutable.
///
/// @param values appended together, at consecutive offsets
/// @param bytes about how much memory they take
/// @param result completes when the log has the values, or never will
record PendingSend<T>(List<Bytes> values, long bytes, Result<T> result) {

    /// About how much memory a value takes beside its bytes.
    private static final int OVERHEAD_BYTES = 96;

    /// All that a batch keeps of a send besides its values.
    static final class Result<T> extends SendFuture<T> {

        private final int count;
        private final LongFunction<T> fromFirstOffset;
        private final boolean hasCallbacks;

        private Result(int count, LongFunction<T> fromFirstOffset, boolean hasCallbacks) {
            this.count = count;
            this.fromFirstOffset = fromFirstOffset;
            this.hasCallbacks = hasCallbacks;
        }

        /// The number of values.
        int count() {
            return count;
        }

        /// Whether it may run code of the caller when it completes.
        boolean hasCallbacks() {
            return hasCallbacks;
        }

        void stored(long firstOffset) {
            complete(fromFirstOffset.apply(firstOffset));
        }
    }

    static PendingSend<Long> of(Bytes value) {
        return new PendingSend<>(
                List.of(value), bytes(value), new Result<>(1, offset -> offset, true));
    }

    static PendingSend<OffsetRange> ofAll(List<Bytes> values) {
        return ofAll(values, true);
    }

    /// A send whose future stays within this library, where a thread only waits for it.
    static PendingSend<OffsetRange> awaited(List<Bytes> values) {
        return ofAll(values, false);
    }

    private static PendingSend<OffsetRange> ofAll(List<Bytes> values, boolean hasCallbacks) {
        int count = values.size();
        return new PendingSend<>(
                List.copyOf(values),
                values.stream().mapToLong(value -> bytes(value)).sum(),
                new Result<>(count, first -> new OffsetRange(first, first + count), hasCallbacks));
    }

    private static long bytes(Bytes value) {
        return (long) value.length() + OVERHEAD_BYTES;
    }
}
