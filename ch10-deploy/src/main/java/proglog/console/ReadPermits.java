package proglog.console;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.http.BodyStream;
import proglog.limits.LogThrottle;

/// Bounds the memory of the console's reads: only a few requests hold records at a time, and the
/// others wait. A download whose client stalls is ended for them. Thread-safe.
final class ReadPermits {

    private static final int READERS = 3;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /// The message of a rejection.
    static final String BUSY =
            "only %s requests may read records at once, and this one has waited %s s: try again"
                    .formatted(READERS, PATIENCE.toSeconds());

    private static final Logger logger = LoggerFactory.getLogger(ReadPermits.class);
    private static final Duration GRACE = Duration.ofMillis(500);
    private static final long POLL_MILLIS = 100;

    private final Semaphore free = new Semaphore(READERS, true);
    private final Map<Thread, Deadline> sending = new HashMap<>(); // guarded by itself
    private final LogThrottle log = new LogThrottle(logger::warn);

    /// The right to hold records in memory, until it is closed.
    interface Permit extends AutoCloseable {
        @Override
        void close();
    }

    /// Waits for a permit. Throws a [LogUnavailableException] if none becomes free.
    Permit acquire() {
        Deadline patience = Deadline.after(PATIENCE);
        try {
            while (!free.tryAcquire(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                if (patience.hasPassed()) {
                    throw new LogUnavailableException(BUSY);
                }
                endStalled();
            }
            return free::release;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw LogUnavailableException.closed();
        }
    }

    /// Sends `piece` for a thread that has a permit. That thread is interrupted if its client takes
    /// too long while others wait.
    void send(Bytes piece, BodyStream.Sink sink) throws IOException, InterruptedException {
        synchronized (sending) {
            sending.put(Thread.currentThread(), Deadline.after(GRACE));
        }
        try {
            sink.send(piece);
        } finally {
            synchronized (sending) {
                sending.remove(Thread.currentThread());
            }
        }
    }

    private void endStalled() {
        synchronized (sending) {
            sending.entrySet().stream()
                    .filter(one -> one.getValue().hasPassed())
                    .map(Map.Entry::getKey)
                    .findAny()
                    .ifPresent(thread -> {
                        sending.remove(thread);
                        thread.interrupt();
                        log.log(
                                "",
                                () ->
                                        "ending a download of the console: its client has stalled for %s ms, and only %s requests may read records at once; use proglog consume on a slow link"
                                                .formatted(GRACE.toMillis(), READERS));
                    });
        }
    }
}
