package proglog.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Runs classes of tests: each JVM takes the next one of its [Host], and when there is none it
/// makes room for another host's. For one thread only.
final class Suite {

    private static final Duration TICK = Duration.ofSeconds(20);

    private final Options options;
    private final Backlog backlog;
    private final Reporter reporter;
    private final Map<Thread, Throwable> broken = new ConcurrentHashMap<>();

    Suite(Options options, Backlog backlog, Reporter reporter) {
        this.options = options;
        this.backlog = backlog;
        this.reporter = reporter;
    }

    /// Runs `jobs` JVMs side by side, and returns when all classes are done.
    void run(int jobs) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < jobs; i++) {
            int number = i;
            threads.add(
                    Thread.ofPlatform()
                            .name("tests-" + i)
                            .uncaughtExceptionHandler(broken::put)
                            .start(() -> work(number)));
        }
        for (Thread thread : threads) {
            while (!thread.join(TICK)) {
                reporter.tick();
            }
        }
        broken.values().stream()
                .findFirst()
                .ifPresent(failure -> {
                    throw new IllegalStateException("the tests could not be run", failure);
                });
    }

    private void work(int number) {
        for (Optional<Host> host = backlog.join(); host.isPresent(); host = backlog.join()) {
            try {
                work(host.get(), number);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } finally {
                backlog.leave(host.get());
            }
        }
    }

    private void work(Host host, int number) throws IOException {
        Set<Module> warm = new HashSet<>();
        Optional<TestClass> next = backlog.next(host, warm);
        while (next.isPresent()) {
            try (WorkerProcess worker =
                    WorkerProcess.start(
                            host, options.selection(host.module()), options.slow(), number)) {
                while (next.isPresent() && worker.isAlive()) {
                    warm.add(next.get().module());
                    reporter.begins(next.get());
                    reporter.ended(worker.run(next.get()));
                    next = backlog.next(host, warm);
                }
            }
        }
    }
}
