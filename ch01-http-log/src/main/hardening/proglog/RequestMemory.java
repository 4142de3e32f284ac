package proglog;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/// Limits how much of the heap all requests together use, so that they cannot cause an
/// `OutOfMemoryError`. For many threads.
///
/// A quarter is only for small requests, so that large ones do not block them. A large request is
/// always accepted when there is no other one, even beyond the limit: so on a small heap, a client
/// succeeds when it tries again.
public final class RequestMemory {

    private static final RequestMemory OF_PROCESS =
            new RequestMemory(Runtime.getRuntime().maxMemory() / 2);

    /// A request with at least this many bytes is large.
    public static final int LARGE = 1024 * 1024;

    /// How many copies of its content a request needs: as received, as a value, and as written.
    public static final int COPIES = 3;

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

    /// How many bytes are reserved.
    public long reserved() {
        return smallBytes.get() + largeBytes.get();
    }

    /// How many requests were refused so far.
    public long refused() {
        return refused.sum();
    }

    /// The memory for one request and its response. For many threads.
    public final class Reservation implements AutoCloseable {

        private long bytes; // guarded by this
        private boolean isLarge; // guarded by this

        private Reservation() {}

        /// Reserves `more` bytes. Returns false, and changes nothing, if there are not enough: then
        /// the request must be refused.
        public synchronized boolean reserve(long more) {
            if (more == 0) {
                return true;
            }
            boolean isReserved =
                    (isLarge || bytes + more >= LARGE) ? reserveLarge(more) : reserveSmall(more);
            if (isReserved) {
                bytes += more;
            } else {
                refused.increment();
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
            long moved = isLarge ? 0 : bytes;
            boolean isOnly =
                    isLarge ? largeRequests.get() == 1 : largeRequests.getAndIncrement() == 0;
            if (largeBytes.addAndGet(moved + more) > largeLimit && !isOnly) {
                largeBytes.addAndGet(-moved - more);
                if (!isLarge) {
                    largeRequests.decrementAndGet();
                }
                return false;
            }
            smallBytes.addAndGet(-moved);
            isLarge = true;
            return true;
        }

        /// Releases everything. The reservation can be used again.
        @Override
        public void close() {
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
