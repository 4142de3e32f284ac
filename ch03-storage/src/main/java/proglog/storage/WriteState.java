package proglog.storage;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.HighWaterMark;
import proglog.LogUnavailableException;

/// Whether a log may be written to, and the syncs and changes that decide it. Thread-safe.
///
/// After a failed sync it is unknown what is on the disk, and after a failed change how much of it
/// was done. So the log rejects all writes until it is opened again. It can still be read, except
/// for the segments that a failed [Truncation] has closed.
final class WriteState {

    private static final Logger logger = LoggerFactory.getLogger(WriteState.class);

    /// A change of the files other than an append.
    @FunctionalInterface
    interface Change {
        void run() throws IOException;
    }

    private final HighWaterMark mark;
    private final Segments segments;
    private final StorageListener listener;
    private volatile String failure = ""; // why nothing may be written; written under this

    WriteState(HighWaterMark mark, Segments segments, StorageListener listener) {
        this.mark = mark;
        this.segments = segments;
        this.listener = listener;
    }

    boolean isWritable() {
        return !hasFailed() && !mark.isClosed();
    }

    boolean hasFailed() {
        return !failure.isEmpty();
    }

    /// Rejects all writes from now on. The first reason is kept.
    synchronized void fail(String reason) {
        if (!hasFailed()) {
            failure = reason;
            logger.error("the log is closed for writing: {}", reason);
        }
    }

    /// The same, because of a failed sync.
    void failSync(IOException failedSync) {
        fail(
                "a sync failed (%s): open the log again to see what is on the disk"
                        .formatted(failedSync.getMessage()));
    }

    /// The failure of a write that was rejected.
    LogUnavailableException refusal() {
        return mark.isClosed()
                ? LogUnavailableException.closed()
                : new LogUnavailableException(
                        "the log is closed for writing: " + failure,
                        new IOException(failure)); // as a cause, it is not sent to clients
    }

    /// Syncs everything that was written to `segment`.
    void sync(Segment segment) throws IOException {
        if (segment.store().synced() != segment.store().size()) {
            forceOrFail(segment);
        }
    }

    /// The same for a full segment, whose file gets its final size.
    void syncFull(Segment segment) throws IOException {
        if (segment.store().cutReserve()) {
            forceOrFail(segment);
        } else {
            sync(segment);
        }
    }

    private void forceOrFail(Segment segment) throws IOException {
        try {
            force(segment.store());
        } catch (IOException e) {
            failSync(e);
            throw e;
        }
    }

    /// Syncs the active segment while other threads may append.
    void syncInBackground() {
        if (!isWritable()) {
            return;
        }
        Segment segment = segments.active();
        try {
            force(segment.store());
        } catch (IOException e) {
            if (segments.keeps(segment)) { // else it was closed because it was deleted
                failSync(e);
            }
        }
    }

    private void force(Store store) throws IOException {
        long start = System.nanoTime();
        long bytes = store.force();
        if (bytes > 0) {
            listener.synced(bytes, System.nanoTime() - start);
        }
    }

    /// Runs `change`, whose name is in the message if it fails. The caller makes sure that nothing
    /// else is written meanwhile.
    void change(String name, Change change) {
        if (!isWritable()) {
            throw refusal();
        }
        try {
            change.run();
        } catch (IOException e) {
            fail("a %s failed (%s): open the log again".formatted(name, e.getMessage()));
            throw new LogUnavailableException(name + " failed: " + e.getMessage(), e);
        }
    }
}
