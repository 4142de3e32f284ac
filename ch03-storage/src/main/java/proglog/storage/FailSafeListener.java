package proglog.storage;

import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Catches the exceptions of a listener, and logs the first one. Thread-safe.
final class FailSafeListener implements StorageListener {

    private static final Logger logger = LoggerFactory.getLogger(FailSafeListener.class);

    private final StorageListener target;
    private volatile boolean hasFailed; // written by the thread that catches the first exception

    FailSafeListener(StorageListener target) {
        this.target = target;
    }

    @Override
    public void synced(long bytes, long nanos) {
        call(listener -> listener.synced(bytes, nanos));
    }

    @Override
    public void rolled(SegmentInfo full) {
        call(listener -> listener.rolled(full));
    }

    @Override
    public void dropped(SegmentInfo oldest) {
        call(listener -> listener.dropped(oldest));
    }

    private void call(Consumer<StorageListener> event) {
        try {
            event.accept(target);
        } catch (RuntimeException e) { // an append must not fail because of a listener
            if (!hasFailed) {
                hasFailed = true;
                logger.warn("a storage listener failed: later failures are not logged", e);
            }
        }
    }
}
