package proglog.background;

import java.time.Duration;

/// A thread that does its work until it is closed. If the work fails, the thread tells
/// [BackgroundFailures], and begins it again after a second. Thread-safe.
public final class BackgroundThread implements AutoCloseable {

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    private final Thread thread;
    private volatile boolean isClosed; // work that fails may have consumed the interrupt

    /// What the thread does; an interrupt ends it.
    @FunctionalInterface
    public interface Work {

        /// Runs until the work is done, or the thread is interrupted.
        void run() throws InterruptedException;
    }

    /// A thread of this kind for `work`, which [#start] starts.
    public BackgroundThread(Thread.Builder kind, Work work) {
        this.thread = kind.unstarted(() -> run(work));
    }

    /// Starts `work` on a virtual thread.
    public static BackgroundThread start(String name, Work work) {
        BackgroundThread started = new BackgroundThread(Thread.ofVirtual().name(name), work);
        started.start();
        return started;
    }

    /// Runs `task` again and again on a virtual thread, each time after a pause.
    public static BackgroundThread repeat(String name, Duration pause, Runnable task) {
        return start(
                name,
                () -> {
                    while (true) {
                        Thread.sleep(pause);
                        BackgroundFailures.attempt(name, pause, task);
                    }
                });
    }

    /// Runs `task` once on a virtual thread, and passes its failure to [BackgroundFailures].
    public static void once(String name, Runnable task) {
        Thread.ofVirtual().name(name).start(() -> BackgroundFailures.attempt(name, task));
    }

    /// Starts the thread, once.
    public void start() {
        BackgroundFailures.register(thread.getName());
        thread.start();
    }

    private void run(Work work) {
        try {
            while (!completes(work) && !isClosed) {
                Thread.sleep(AFTER_FAILURE);
            }
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt(); // closed
        }
    }

    private static boolean completes(Work work) throws InterruptedException {
        try {
            work.run();
            return true;
        } catch (RuntimeException | Error failure) {
            BackgroundFailures.report(Thread.currentThread().getName(), failure);
            return false;
        }
    }

    /// Interrupts the thread and waits until it has ended, even if the caller is interrupted. The
    /// thread itself does not wait. Closing again does nothing.
    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
        boolean isInterrupted = false;
        while (thread.isAlive() && !thread.equals(Thread.currentThread())) {
            try {
                thread.join();
            } catch (InterruptedException interrupt) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
