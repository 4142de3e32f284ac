package proglog.course.grpc;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;

/// Provokes a lost wake-up in one call. The service looks at the call and finds that it must wait.
/// Before it gets that result, the call changes, and gRPC runs the service's handler as far as it
/// gets. For many threads.
final class Preemption {

    private final AtomicInteger looksLeft = new AtomicInteger();
    private final AtomicInteger handlers = new AtomicInteger(); // that have begun
    private volatile Runnable event = () -> {};
    private volatile @Nullable Thread inHandler; // gRPC runs one handler of a call at a time

    /// Plans `change` for this look at the call while it is not ready; the next one is number 1.
    void plan(int look, Runnable change) {
        event = change;
        looksLeft.set(look);
    }

    /// Lets the event happen now, if the service has looked less often.
    void finish() {
        if (looksLeft.getAndSet(0) > 0) {
            event.run();
        }
    }

    void afterALook() {
        if (looksLeft.getAndUpdate(left -> Math.max(0, left - 1)) == 1) {
            int earlier = handlers.get();
            event.run();
            Deadline.after(Scene.LIMIT).poll(Duration.ofMillis(1), () -> cannotGoOn(earlier));
        }
    }

    void run(Runnable handler) {
        inHandler = Thread.currentThread();
        handlers.incrementAndGet();
        try {
            handler.run();
        } finally {
            inHandler = null;
        }
    }

    // The handler has ended, or waits for the lock of the thread that looks, or is that thread.
    private boolean cannotGoOn(int earlier) {
        boolean hasBegun = handlers.get() > earlier;
        Thread thread = inHandler;
        return thread == null
                ? hasBegun
                : thread.equals(Thread.currentThread())
                        || thread.getState() != Thread.State.RUNNABLE;
    }
}
