package proglog.topics.partition;

import java.util.OptionalLong;

/// The greatest timestamps of a partition's latest batches, so that the response to a producer can
/// name the time of an append without reading the batch again. Thread-safe.
final class RecentTimes {

    private static final int BATCHES = 128;

    private final long[] offsets = new long[BATCHES]; // guarded by this, as those below
    private final long[] times = new long[BATCHES];
    private long added;

    synchronized void add(long firstOffset, long millis) {
        int slot = (int) (added++ % BATCHES);
        offsets[slot] = firstOffset;
        times[slot] = millis;
    }

    synchronized OptionalLong of(long firstOffset) {
        for (int slot = 0; slot < Math.min(added, BATCHES); slot++) {
            if (offsets[slot] == firstOffset) {
                return OptionalLong.of(times[slot]);
            }
        }
        return OptionalLong.empty();
    }
}
