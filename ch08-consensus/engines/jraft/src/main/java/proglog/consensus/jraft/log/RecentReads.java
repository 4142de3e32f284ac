package proglog.consensus.jraft.log;

import java.util.concurrent.TimeUnit;

/// The oldest entry that JRaft has read a moment ago. Thread-safe.
///
/// JRaft checks that it has not released an entry, and then reads it without a lock. It ends the
/// node if the entry is gone by then. So retention spares what is being read for a follower.
public final class RecentReads {

    private static final long MOMENT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private record Read(long index, long nanos) {}

    private volatile Read oldest = new Read(Long.MAX_VALUE, System.nanoTime()); // by any thread

    /// Notes that JRaft reads the entry at `index`.
    public void note(long index) {
        Read known = oldest;
        long now = System.nanoTime();
        if (index <= known.index() || now - known.nanos() > MOMENT_NANOS / 2) {
            oldest = new Read(index, now);
        }
    }

    /// The lowest index that was read a moment ago; [Long#MAX_VALUE] if there is none.
    long lowest() {
        Read known = oldest;
        return System.nanoTime() - known.nanos() > MOMENT_NANOS ? Long.MAX_VALUE : known.index();
    }
}
