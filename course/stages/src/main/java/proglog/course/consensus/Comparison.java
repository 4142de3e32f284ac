package proglog.course.consensus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import proglog.CommitLogException;
import proglog.LogUnavailableException;
import proglog.consensus.Consensus;
import proglog.consensus.EngineKind;
import proglog.consensus.StateMachine;
import proglog.course.Log;
import proglog.course.Story;

/// Three nodes with the reader's state machine meet three faults. `./learn run 8j` shows that on
/// the reader's Raft and on Atomix's, and the check of stage 8j requires the right answers on
/// Atomix's.
///
/// @param machine makes the state machine of a local log
/// @param linearizable the constructor of the reader's log
public record Comparison(Function<Log, StateMachine<Long>> machine, Factory linearizable) {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final String ROW = "%-46s%-26s%s%n";

    /// The constructor of a log whose reads wait for `timeout` at most.
    public interface Factory {

        /// A log on `raft`, which applies its commands to `local`.
        Log create(Consensus<Long> raft, Log local, Duration timeout);
    }

    /// What came of the faults.
    ///
    /// @param rows the table's column, by the names of its rows
    /// @param isStale whether the leader that was cut off denied an acknowledged record
    record Outcome(Map<String, String> rows, boolean isStale, List<String> steps) {}

    /// Prints the table.
    public void run() throws IOException {
        // The engines would warn of each call to a node that is stopped on purpose.
        System.getProperties().putIfAbsent("mylog.logging", "OFF");
        System.out.printf(ROW, "", "your Raft", "Atomix");
        Path folder = Files.createTempDirectory("mylog");
        try {
            Map<String, String> own = play(EngineKind.COURSE, folder.resolve("own")).rows();
            Map<String, String> atomix = play(EngineKind.ATOMIX, folder.resolve("atomix")).rows();
            own.forEach((row, cell) -> System.out.printf(ROW, row, cell, atomix.get(row)));
        } finally {
            Demo.delete(folder);
        }
    }

    Outcome play(EngineKind engine, Path folder) throws IOException {
        var design =
                new LocalCluster.Design(
                        engine,
                        LocalCluster.inMemory(),
                        machine,
                        (raft, local) -> linearizable.create(raft, local, TIMEOUT));
        Map<String, String> rows = new LinkedHashMap<>();
        Map<Long, String> acknowledged = new HashMap<>();
        List<String> steps = new ArrayList<>();
        try (var cluster = new LocalCluster(design, folder, steps::add)) {
            cluster.startAll();
            long first = cluster.append("red");
            acknowledged.put(first, "red");
            cluster.awaitSameRecords(first + 1);
            cluster.snapshot();

            String killed = cluster.awaitLeader();
            cluster.stop(killed);
            long start = System.nanoTime();
            acknowledged.put(cluster.append("green"), "green");
            rows.put("leader killed: the next append takes", since(start));
            cluster.restart(killed);
            cluster.awaitSameRecords(2);

            String lonely = cluster.awaitLeader();
            Log old = cluster.log(lonely);
            cluster.cutOff(lonely);
            start = System.nanoTime();
            var doomed =
                    CompletableFuture.supplyAsync(() -> append(old), Thread::startVirtualThread);
            long last = cluster.append("blue");
            acknowledged.put(last, "blue");
            rows.put("leader cut off: the next append takes", since(start));
            boolean isStale = false;
            String answer;
            try {
                long end = old.end();
                isStale = end <= last;
                answer = "%s, but it is %s".formatted(end, last + 1);
            } catch (LogUnavailableException e) {
                answer = e.getClass().getSimpleName();
            }
            rows.put("  end() at the old leader", answer);
            steps.add("end() at `%s`: %s.".formatted(lonely, answer));
            rows.put("  append at the old leader", doomed.join());

            cluster.restartAll();
            start = System.nanoTime();
            long end = cluster.append("white") + 1;
            rows.put("all restarted: the next append takes", since(start));
            List<String> records = cluster.awaitSameRecords(Math.max(end, last + 1));
            acknowledged.forEach((offset, value) -> {
                if (!records.get(offset.intValue()).equals(value)) {
                    throw new Story(
                            "The acknowledged record %s is not at offset %s."
                                    .formatted(value, offset),
                            steps,
                            "Are the stages before this one green? ./learn check 8");
                }
            });
            rows.put("  records on every node", String.join(" ", records));
            return new Outcome(rows, isStale, steps);
        }
    }

    private static String append(Log log) {
        try {
            return "offset " + log.append(Values.of("black"));
        } catch (IOException | CommitLogException e) {
            return e.getClass().getSimpleName();
        }
    }

    private static String since(long start) {
        return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - start) / 1e9);
    }
}
