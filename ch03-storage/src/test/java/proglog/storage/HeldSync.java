package proglog.storage;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import proglog.Background;
import proglog.storage.FaultyDisk.Operation;

/// Holds the next sync of a disk until the test lets it end, and counts the syncs.
final class HeldSync {

    private final AtomicInteger syncs = new AtomicInteger();
    private final CountDownLatch released = new CountDownLatch(1);
    private volatile boolean fails;

    private HeldSync() {}

    static HeldSync on(FaultyDisk disk) {
        HeldSync held = new HeldSync();
        disk.breakWith((operation, _, _) -> {
            if (operation == Operation.FORCE && held.syncs.incrementAndGet() == 1) {
                held.hold();
            }
        });
        return held;
    }

    private void hold() throws IOException {
        try {
            released.await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
        if (fails) {
            throw new IOException("Input/output error");
        }
    }

    /// Starts `append`, and returns when it is in the sync. Fails at once if it ends without one.
    <T> Background<T> enter(Callable<T> append) throws InterruptedException {
        AtomicBoolean hasEnded = new AtomicBoolean();
        Background<T> caller =
                Background.start(() -> {
                    try {
                        return append.call();
                    } finally {
                        hasEnded.set(true);
                    }
                });
        Background.until(() -> syncs.get() > 0 || hasEnded.get());
        if (syncs.get() == 0) {
            succeed(); // closing the log syncs, too
            caller.result(); // its exception says more
            throw new AssertionError(
                    "the append returned without a sync, so a power cut would lose it");
        }
        return caller;
    }

    void succeed() {
        released.countDown();
    }

    void fail() {
        fails = true;
        released.countDown();
    }

    int syncs() {
        return syncs.get();
    }
}
