package proglog.loadbalance;

import io.grpc.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import proglog.LogUnavailableException;

/// Asks many partitions at once, so that a large topic does not cost a round trip for each. The
/// client library also runs on Java 21, which lacks `Gatherers.mapConcurrent`.
final class FanOut {

    private static final int WIDTH = 32;

    private FanOut() {}

    /// The results of `read` in the order of `partitions`. The first failure in that order is
    /// thrown, and cancels the remaining reads.
    ///
    /// @param read changes nothing, and takes a limited time
    static <P, R> List<R> map(List<P> partitions, Function<P, R> read) {
        ExecutorService threads =
                Executors.newFixedThreadPool(WIDTH, Thread.ofVirtual().name("fan-out").factory());
        try {
            List<Future<R>> pending = new ArrayList<>();
            for (P partition : partitions) {
                pending.add(threads.submit(Context.current().wrap(() -> read.apply(partition))));
            }
            return pending.stream().map(FanOut::await).toList();
        } finally {
            threads.shutdownNow();
        }
    }

    private static <R> R await(Future<R> result) {
        try {
            return result.get();
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failure.getCause());
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new LogUnavailableException("interrupted while asking the partitions", interrupt);
        }
    }
}
