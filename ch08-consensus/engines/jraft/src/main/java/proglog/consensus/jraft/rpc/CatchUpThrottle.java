package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.google.protobuf.Message;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import proglog.consensus.jraft.threads.GroupThreads;
import proglog.consensus.jraft.threads.SharedTimer;

/// A token bucket that throttles follower catch-up while appends are in progress. Thread-safe.
///
/// Catch-up needs the same disks and processors as appends. While there are appends, followers get
/// entries and snapshots at a fixed rate and twice the bytes of the appends, so always faster than
/// the log grows. Without appends there is no limit. Times are those of [System#nanoTime].
final class CatchUpThrottle {

    /// How many bytes are sent before the throttle takes effect.
    static final long BURST_BYTES = 8_000_000;

    /// How long after an append the throttle stays in effect.
    static final long EXPECTED_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /// The longest pause. JRaft would take a response that comes much later for lost.
    static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int SHARE = 2;

    private final double nanosPerByte;
    private final long burstNanos;
    private final ReentrantLock lock = new ReentrantLock();
    private long urgentUntil; // guarded by lock
    private long paidUntil; // the sent bytes have used up the time until then; guarded by lock

    /// Starts at the time `now`.
    CatchUpThrottle(long bytesPerSecond, long now) {
        this.nanosPerByte = 1e9 / bytesPerSecond;
        this.burstNanos = nanos(BURST_BYTES);
        this.urgentUntil = now;
        this.paidUntil = now - burstNanos;
    }

    /// The pause in nanoseconds after `request`, which is sent at `now`. A request is urgent if it
    /// has an entry that is not committed yet: then there is no pause.
    long pauseAfter(AppendEntriesRequest request, long now) {
        long last = request.getPrevLogIndex() + request.getEntriesCount();
        boolean isUrgent = request.getCommittedIndex() < last;
        return charge(request.getData().size(), isUrgent, now);
    }

    /// Like `respond`, but a piece of a snapshot first waits for its turn. The follower asks for
    /// one piece at a time.
    Consumer<Message> delayingSnapshots(Consumer<Message> respond) {
        return response -> {
            long pause =
                    response instanceof GetFileResponse piece
                            ? charge(piece.getData().size(), false, System.nanoTime())
                            : 0;
            if (pause == 0) {
                respond.accept(response);
            } else {
                SharedTimer.after(
                        () -> GroupThreads.BLOCKING.execute(() -> respond.accept(response)), pause);
            }
        };
    }

    private long charge(long bytes, boolean isUrgent, long now) {
        long nanos = nanos(isUrgent ? -SHARE * bytes : bytes);
        lock.lock();
        try {
            paidUntil = now + Math.clamp(paidUntil - now + nanos, -burstNanos, MAX_PAUSE_NANOS);
            if (isUrgent) {
                urgentUntil = now + EXPECTED_NANOS;
                return 0;
            }
            return urgentUntil - now > 0 ? Math.max(0, paidUntil - now) : 0;
        } finally {
            lock.unlock();
        }
    }

    private long nanos(long bytes) {
        return (long) (bytes * nanosPerByte);
    }
}
