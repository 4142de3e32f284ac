package proglog.torture;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/// The periods without an acknowledged append. Immutable.
final class Unavailability {

    private final long[] acknowledged; // times of acknowledgements, sorted

    private Unavailability(long[] acknowledged) {
        this.acknowledged = acknowledged;
    }

    static Unavailability of(List<Operation.Append> appends) {
        return new Unavailability(
                appends.stream()
                        .filter(append ->
                                append.outcome() instanceof Operation.Outcome.Acknowledged)
                        .mapToLong(Operation.Append::end)
                        .sorted()
                        .toArray());
    }

    /// The longest period between two acknowledgements.
    Duration longest() {
        return longest(Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /// The longest period between two acknowledgements that overlaps the time from `start` to
    /// `end`.
    Duration longest(long start, long end) {
        int first = Math.max(1, place(start));
        long longest = 0;
        for (int i = first; i < acknowledged.length && acknowledged[i - 1] < end; i++) {
            longest = Math.max(longest, acknowledged[i] - acknowledged[i - 1]);
        }
        return Duration.ofNanos(longest);
    }

    // The index of the first acknowledgement after `time`.
    private int place(long time) {
        int found = Arrays.binarySearch(acknowledged, time);
        return found < 0 ? -found - 1 : found + 1;
    }
}
