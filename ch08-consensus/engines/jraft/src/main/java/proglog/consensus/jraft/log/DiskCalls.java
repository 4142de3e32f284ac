package proglog.consensus.jraft.log;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// The calls to the disk that have not returned. Thread-safe; one thread asks [#standsStill].
///
/// Calls are counted in two generations, so that many quick ones do not hide one that hangs. A new
/// generation begins when the one before has no call left.
public final class DiskCalls {

    private volatile AtomicInteger young = new AtomicInteger(); // written by the thread that asks
    private AtomicInteger old = new AtomicInteger(); // by the thread that asks

    /// Makes `call`, and counts it meanwhile.
    public <T> T make(Supplier<T> call) {
        AtomicInteger generation = young;
        generation.incrementAndGet();
        try {
            return call.get();
        } finally {
            generation.decrementAndGet();
        }
    }

    /// Whether a call has been open since the last time this was asked.
    public boolean standsStill() {
        if (old.get() > 0) {
            return true;
        }
        AtomicInteger empty = old;
        old = young;
        young = empty;
        return false;
    }
}
