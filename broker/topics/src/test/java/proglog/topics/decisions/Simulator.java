package proglog.topics.decisions;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/// Runs a range of seeds on all CPUs, or tells the story of one seed. The page
/// `docs/development/simulator.md` has the commands.
public final class Simulator {

    private static final long PROGRESS = 10_000; // seeds between two lines

    private Simulator() {}

    /// Exits with 1 if a seed of the range fails.
    ///
    /// @param arguments `FIRST-LAST`, or `SEED` and perhaps the number of a partition, from 1
    public static void main(String[] arguments) throws InterruptedException {
        String asked = String.join(" ", arguments);
        String[] numbers = asked.split("[- ]", -1);
        if (asked.matches("\\d{1,15}-\\d{1,15}")) {
            long began = System.nanoTime();
            long first = Long.parseLong(numbers[0]);
            long end = Long.parseLong(numbers[1]) + 1;
            int threads = Runtime.getRuntime().availableProcessors();
            Optional<String> failure = firstFailure(first, end, threads, System.out);
            long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
            System.out.println(
                    failure.orElse(
                            "%s seeds passed in %s s"
                                    .formatted(Math.max(0, end - first), seconds)));
            System.exit(failure.isPresent() ? 1 : 0);
        } else if (asked.matches("\\d{1,15}( [1-9]\\d{0,8})?")) {
            int partition = numbers.length > 1 ? Integer.parseInt(numbers[1]) : 1;
            System.out.print(Simulation.tell(Scenario.of(Long.parseLong(numbers[0])), partition));
        } else {
            System.err.println(
                    "give a range of seeds to run, such as 0-999, or one seed to tell, such as 17;"
                            + " '17 2' tells it about the second partition");
            System.exit(2);
        }
    }

    /// The story of a seed in [`first`, `end`) that fails.
    static Optional<String> firstFailure(long first, long end, int threads, PrintStream progress)
            throws InterruptedException {
        AtomicLong next = new AtomicLong(first);
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        Runnable work =
                () -> {
                    for (long seed = next.getAndIncrement();
                            seed < end;
                            seed = next.getAndIncrement()) {
                        if (seed % PROGRESS == 0 && seed > first) {
                            progress.println("at seed " + seed);
                        }
                        Optional<String> found = Simulation.run(Scenario.of(seed)).failure();
                        if (found.isPresent()) {
                            next.set(end);
                            failures.add(found.get());
                        }
                    }
                };
        List<Thread> running = new ArrayList<>();
        for (int thread = 0; thread < threads; thread++) {
            running.add(
                    Thread.ofPlatform()
                            .name("simulator")
                            .daemon()
                            .uncaughtExceptionHandler((_, error) -> failures.add(error.toString()))
                            .start(work));
        }
        for (Thread thread : running) {
            thread.join();
        }
        return Optional.ofNullable(failures.peek());
    }

    /// For a [PlantedFault], which calls it through another class loader: the first failure within
    /// `patience`, or an empty text.
    public static String search(boolean isOverload, Duration patience) {
        long began = System.nanoTime();
        for (long seed = 0; System.nanoTime() - began < patience.toNanos(); seed++) {
            Scenario scenario =
                    isOverload
                            ? Scenario.overload(
                                    seed, Scenario.Trouble.LOSE_DISK_AND_RESTART, 300, 0.03)
                            : Scenario.of(seed);
            Optional<String> failure = Simulation.run(scenario).failure();
            if (failure.isPresent()) {
                return failure.get();
            }
        }
        return "";
    }
}
