package proglog.loadbalance;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import proglog.Bytes;
import proglog.OffsetRange;

/// The values of one call to a [Producer], and the future that the caller got. Immutable.
///
/// @param values appended together, at consecutive offsets
/// @param bytes about how much memory they take
/// @param result completes when the log has the values, or never will
/// @param toResult makes the result from the offset of the first value
record PendingSend<T>(
        List<Bytes> values, long bytes, CompletableFuture<T> result, LongFunction<T> toResult) {

    /// About how much memory a value takes beside its bytes.
    private static final int OVERHEAD_BYTES = 96;

    static PendingSend<Long> of(Bytes value) {
        return new PendingSend<>(
                List.of(value), bytes(value), new SendFuture<>(), offset -> offset);
    }

    static PendingSend<OffsetRange> ofAll(List<Bytes> values) {
        int count = values.size();
        return new PendingSend<>(
                List.copyOf(values),
                values.stream().mapToLong(value -> bytes(value)).sum(),
                new SendFuture<>(),
                first -> new OffsetRange(first, first + count));
    }

    private static long bytes(Bytes value) {
        return (long) value.length() + OVERHEAD_BYTES;
    }

    void complete(long firstOffset) {
        result.complete(toResult.apply(firstOffset));
    }

    void fail(RuntimeException failure) {
        result.completeExceptionally(failure);
    }
}
