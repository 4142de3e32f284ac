package proglog.limits;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Limits how much of the heap all requests together use, so that they cannot cause an
/// `OutOfMemoryError`. Thread-safe.
///
/// A quarter is only for small requests, so that large ones do not block them. A large request is
/// always accepted when there is no other one, even beyond the limit: so on a small heap, a client
/// succeeds when it tries again.
///
/// Before a request is rejected, the clients that keep memory and have stalled are cut off: those
/// that have not moved 256 KiB in half a second.
public final class RequestMemory {

    private static final RequestMemory OF_PROCESS =
            new RequestMemory(Runtime.getRuntime().maxMemory() / 2);

    /// A request with at least this many bytes is large.
    public static final int LARGE = 1024 * 1024;

    /// How many copies of its content a request needs: as received, as a value, and as written.
    public static final int COPIES = 3;

    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int STRIDE_BYTES = 256 * 1024;
    private static final String STALLED =
            "the client has transferred less than 256 KiB of a request or response in 500 ms,"
                    + " while other clients need the memory; check its network, send less at"
                    + " once, or give the server more heap";

    private final Set<Reservation> watched = ConcurrentHashMap.newKeySet();
    private final long smallLimit;
    private final long largeLimit;
    private final AtomicLong smallBytes = new AtomicLong();
    private final AtomicLong largeBytes = new AtomicLong();
    private final AtomicInteger largeRequests = new AtomicInteger();
    private final LongAdder refused = new LongAdder();

    /// A limit of `bytes`.
    public RequestMemory(long bytes) {
        this.smallLimit = bytes / 4;
        this.largeLimit = bytes - smallLimit;
    }

    /// Half of the heap, for all servers of this process.
    public static RequestMemory ofProcess() {
        return OF_PROCESS;
    }

    /// An empty reservation for a new request.
    public Reservation reservation() {
        return new Reservation();
    }

    /// How many bytes may be reserved.
    public long limit() {
        return smallLimit + largeLimit;
    }

    /// How many bytes are reserved.
    public long reserved() {
        return smallBytes.get() + largeBytes.get();
    }

    /// How many requests were rejected so far.
    public long refused() {
        return refused.sum();
    }

    /// The memory for one request and its response. Thread-safe.
    public final class Reservation implements AutoCloseable {

        private long bytes; // guarded by this
        private boolean isLarge; // guarded by this

        private Consumer<String> cutOff = reason -> {}; // guarded by this, as those below
        private boolean isWatched;
        private boolean isWaiting; // for its client
        private long waitsSince;
        private long moved; // since then
        private LongSupplier traffic = () -> 0;
        private long trafficBefore; // at that time

        private Reservation() {}

        /// Notes that the client has moved `count` bytes, and that the server waits for more. If it
        /// stalls and the memory is needed, all is released, and `cutOff` gets the reason. That
        /// must close the connection without blocking.
        public synchronized void awaitClient(long count, Consumer<String> cutOff) {
            this.cutOff = cutOff;
            moved += count;
            if (!isWaiting || moved >= STRIDE_BYTES) {
                beginWait();
            }
            if (!isWatched) {
                isWatched = true;
                watched.add(this);
            }
        }

        private void beginWait() {
            isWaiting = true;
            waitsSince = System.nanoTime();
            moved = 0;
            trafficBefore = traffic.getAsLong();
        }

        /// Counts all bytes of a connection as progress, because its requests take turns on it.
        /// `traffic` gives their sum so far, and must not block.
        public synchronized void shareConnection(LongSupplier traffic) {
            this.traffic = traffic;
        }

        /// Notes that the client has done its part.
        public synchronized void clientIsDone() {
            isWaiting = false;
        }

        private boolean revokeIfStalled(boolean ifLarge) {
            Consumer<String> disconnect;
            synchronized (this) {
                if (!isWaiting
                        || bytes == 0
                        || isLarge != ifLarge
                        || System.nanoTime() - waitsSince < GRACE_NANOS) {
                    return false;
                }
                long graces = (System.nanoTime() - waitsSince) / GRACE_NANOS;
                if (traffic.getAsLong() - trafficBefore >= graces * STRIDE_BYTES) {
                    beginWait();
                    return false;
                }
                disconnect = cutOff;
                close();
            }
            disconnect.accept(STALLED);
            return true;
        }

        /// Reserves `more` bytes. Returns false, and changes nothing, if there are not enough: then
        /// the request must be rejected.
        public boolean reserve(long more) {
            if (tryReserve(more)) {
                return true;
            }
            boolean needsLarge = isLargeWith(more);
            for (Reservation other : watched) { // outside of this lock, for it takes theirs
                if (!other.equals(this) && other.revokeIfStalled(needsLarge) && tryReserve(more)) {
                    return true;
                }
            }
            refused.increment();
            return false;
        }

        private synchronized boolean isLargeWith(long more) {
            return isLarge || bytes + more >= LARGE;
        }

        private synchronized boolean tryReserve(long more) {
            if (more == 0) {
                return true;
            }
            boolean isReserved = isLargeWith(more) ? reserveLarge(more) : reserveSmall(more);
            if (isReserved) {
                bytes += more;
            }
            return isReserved;
        }

        private boolean reserveSmall(long more) {
            if (smallBytes.addAndGet(more) > smallLimit) {
                smallBytes.addAndGet(-more);
                return false;
            }
            return true;
        }

        // A small request that becomes large takes its bytes along.
        private boolean reserveLarge(long more) {
            long held = isLarge ? 0 : bytes;
            boolean isOnly =
                    isLarge ? largeRequests.get() == 1 : largeRequests.getAndIncrement() == 0;
            if (largeBytes.addAndGet(held + more) > largeLimit && !isOnly) {
                largeBytes.addAndGet(-held - more);
                if (!isLarge) {
                    largeRequests.decrementAndGet();
                }
                return false;
            }
            smallBytes.addAndGet(-held);
            isLarge = true;
            return true;
        }

        /// Releases everything. The reservation can be used again.
        @Override
        public synchronized void close() {
            isWaiting = false;
            if (isWatched) {
                isWatched = false;
                watched.remove(this);
            }
            release(Long.MAX_VALUE);
        }

        /// Releases `count` bytes, or all if there are fewer.
        public synchronized void release(long count) {
            long less = Math.min(bytes, count);
            bytes -= less;
            (isLarge ? largeBytes : smallBytes).addAndGet(-less);
            if (bytes == 0 && isLarge) {
                isLarge = false;
                largeRequests.decrementAndGet();
            }
        }
    }
}
