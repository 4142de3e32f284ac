package proglog.grpc;

import io.grpc.Context;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Interrupts the thread that works for a call when the call is cancelled or its deadline passes.
/// That thread blocks in the log, so a callback could not stop it.
public final class CallThread implements Context.CancellationListener {

    private final ReentrantLock lock = new ReentrantLock();
    private final Thread thread = Thread.currentThread();
    private boolean isDone; // guarded by lock

    private CallThread() {}

    /// Runs `work` for the current call, on this thread.
    public static <T> T run(Supplier<T> work) {
        Context call = Context.current();
        CallThread interrupter = new CallThread();
        call.addListener(interrupter, Runnable::run);
        try {
            return work.get();
        } finally {
            call.removeListener(interrupter);
            interrupter.end();
        }
    }

    @Override
    public void cancelled(Context call) {
        lock.lock();
        try {
            if (!isDone) {
                thread.interrupt();
            }
        } finally {
            lock.unlock();
        }
    }

    private void end() {
        lock.lock();
        try {
            isDone = true;
        } finally {
            lock.unlock();
        }
        var _ = Thread.interrupted(); // the thread may work for another call next
    }
}
