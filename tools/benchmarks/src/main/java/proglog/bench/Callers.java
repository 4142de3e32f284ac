package proglog.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Concurrent callers, each on its own virtual thread.
public final class Callers {

    private Callers() {}

    @FunctionalInterface
    public interface Call {
        void make() throws IOException, InterruptedException;
    }

    /// Lets `callers` callers repeat `call` for `duration`; returns the number of calls per second.
    public static double rate(int callers, Duration duration, Call call)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        long end = start + duration.toNanos();
        List<Future<Long>> made = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < callers; i++) {
                made.add(threads.submit(() -> until(end, call)));
            }
        }
        long count = 0;
        for (Future<Long> one : made) {
            count += result(one);
        }
        return count / RawFiles.seconds(start);
    }

    private static long until(long end, Call call) throws IOException, InterruptedException {
        long count = 0;
        while (System.nanoTime() - end < 0) {
            call.make();
            count++;
        }
        return count;
    }

    private static long result(Future<Long> one) throws IOException, InterruptedException {
        try {
            return one.get();
        } catch (ExecutionException failure) {
            throw new IOException("a caller failed", failure.getCause());
        }
    }
}
