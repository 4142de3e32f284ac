package proglog.kafkasuites;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.common.utils.Utils;
import proglog.kafkasuites.standin.Seams;

/// One run: shares the test methods among workers, and shows each result as it arrives.
final class Run {

    private final Path output;
    private final Queue<TestMethod> waiting;
    private final int total;
    private final Verdict verdict;
    private final Instant begin = Instant.now();
    private final List<Result> results = new ArrayList<>(); // guarded by this
    private int done; // guarded by this

    Run(Path output, List<TestMethod> methods, Verdict verdict) {
        this.output = output.toAbsolutePath();
        this.waiting = new ConcurrentLinkedQueue<>(methods);
        this.total = methods.size();
        this.verdict = verdict;
    }

    /// Replaces the output of the last run. Returns when all workers have ended.
    List<Result> perform(int jobs) throws IOException, InterruptedException {
        Files.createDirectories(output);
        try (FileChannel lock = FileChannel.open(output.resolveSibling("run.lock"), CREATE, WRITE);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            if (lock.tryLock() == null) {
                throw new IOException("another run uses %s; wait for its end".formatted(output));
            }
            Utils.delete(output.toFile());
            WorkerProcess.requireNamespaces();
            Seams.write(WorkerProcess.classes(output));
            Callable<Boolean> job = this::work;
            for (Future<Boolean> ended : threads.invokeAll(Collections.nCopies(jobs, job))) {
                ended.get();
            }
        } catch (ExecutionException failure) {
            throw new IOException("a worker has failed: " + failure.getCause(), failure);
        }
        synchronized (this) {
            return List.copyOf(results);
        }
    }

    private boolean work() throws IOException, InterruptedException {
        while (!waiting.isEmpty()) {
            try (WorkerProcess worker = WorkerProcess.start(output)) {
                for (TestMethod method; worker.isUsable() && (method = waiting.poll()) != null; ) {
                    Instant start = Instant.now();
                    record(worker.run(method), Duration.between(start, Instant.now()));
                }
            }
        }
        return true;
    }

    private synchronized void record(List<Result> ofMethod, Duration time) throws IOException {
        done++;
        results.addAll(ofMethod);
        Files.write(
                output.resolve("results.tsv"),
                ofMethod.stream().map(Result::line).toList(),
                CREATE,
                APPEND);
        Duration elapsed = Duration.between(begin, Instant.now());
        for (Result result : ofMethod) {
            System.out.printf(
                    Locale.ROOT,
                    "%d:%02d %d/%d %s %s%s (%d s)%n",
                    elapsed.toMinutes(),
                    elapsed.toSecondsPart(),
                    done,
                    total,
                    result.test(),
                    result.outcome().name().toLowerCase(Locale.ROOT),
                    verdict.of(result).isPresent()
                            ? ", UNEXPECTED"
                            : result.outcome() == Result.Outcome.FAILED ? " as listed" : "",
                    time.dividedBy(ofMethod.size()).toSeconds());
        }
    }
}
