package proglog.exam;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Measures clusters on equal terms. They all run from the start to the end, and in each round each
/// has one turn, so a change of the machine's speed strikes them alike. A cluster that fails drops
/// out. For one thread only.
final class Race {

    /// What a cluster has achieved in one turn.
    ///
    /// @param p99Millis the latency that 99% of the appends of many clients do not exceed
    /// @param aloneMillis the median latency of a single client
    record Turn(double appendsPerSecond, double p99Millis, double aloneMillis) {}

    /// A running cluster.
    interface Runner {
        Turn takeTurn() throws IOException, InterruptedException;
    }

    /// Starts a cluster.
    interface Starter {
        Runner start() throws IOException;
    }

    /// A cluster's measured turns, one for each round, or else why it has dropped out.
    record Result(String name, List<Turn> turns, Optional<String> failure) {}

    private final Map<String, List<Turn>> turns = new LinkedHashMap<>();
    private final Map<String, Runner> runners = new LinkedHashMap<>();
    private final Map<String, String> failures = new HashMap<>();

    void enter(String name, Starter cluster) {
        turns.put(name, new ArrayList<>());
        try {
            runners.put(name, cluster.start());
        } catch (IOException | RuntimeException failure) {
            dropOut(name, failure);
        }
    }

    /// Runs rounds that warm the clusters and their clients up, and then the measured ones. In a
    /// lap, each cluster has each place once in a forward order, and once in a backward order, so
    /// none always follows the same other.
    List<Result> run(int warmUpRounds, int laps) throws InterruptedException {
        List<String> order = new ArrayList<>(runners.keySet());
        rotate(order, warmUpRounds);
        turns.values().forEach(List::clear);
        for (int half = 0; half < 2 * laps; half++) {
            rotate(order, order.size());
            Collections.reverse(order);
        }
        return turns.entrySet().stream()
                .map(its ->
                        new Result(
                                its.getKey(),
                                List.copyOf(its.getValue()),
                                Optional.ofNullable(failures.get(its.getKey()))))
                .toList();
    }

    private void rotate(List<String> order, int rounds) throws InterruptedException {
        for (int round = 0; round < rounds; round++) {
            for (String name : order) {
                giveTurn(name);
            }
            Collections.rotate(order, -1);
        }
    }

    private void giveTurn(String name) throws InterruptedException {
        Runner runner = runners.get(name);
        try {
            if (runner != null) {
                Objects.requireNonNull(turns.get(name)).add(runner.takeTurn());
            }
        } catch (IOException | RuntimeException failure) {
            dropOut(name, failure);
        }
    }

    private void dropOut(String name, Exception failure) {
        runners.remove(name);
        failures.put(name, Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
    }
}
