package proglog.exam;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import proglog.consensus.ClusterNode;
import proglog.torture.CheckedHistory.Finding;

/// Collects the failures of a sitting, and at its end checks the nodes' logs against the history.
/// For one thread only.
final class Verdict {

    // The sitting has failed already, and the logs can only improve its story.
    private static final Duration LIMIT_AFTER_FAILURE = Duration.ofSeconds(10);

    private final Sitting sitting;
    private final List<Story.Event> failures = new ArrayList<>();

    Verdict(Sitting sitting) {
        this.sitting = sitting;
    }

    void add(IOException failure) {
        add(String.valueOf(failure.getMessage()));
    }

    void add(String failure) {
        failures.add(new Story.Event(sitting.history().now(), failure));
        sitting.history().note(failure);
    }

    /// Reads the logs, after the clients have stopped. Empty if all is well.
    Optional<Story> story() throws InterruptedException {
        boolean canRead = sitting.history().end() > 0 && sitting.hasRoom();
        List<Finding> findings = canRead ? sitting.history().check(logs()) : List.of();
        if (findings.isEmpty() && sitting.history().hasContradiction()) {
            add("the responses in history.txt contradict each other");
        }
        return findings.isEmpty() && failures.isEmpty()
                ? Optional.empty()
                : Optional.of(new Story(sitting.events(), findings, failures));
    }

    private SortedMap<String, List<byte[]>> logs() throws InterruptedException {
        boolean hasFailed = !failures.isEmpty();
        Duration limit = hasFailed ? LIMIT_AFTER_FAILURE : Sitting.LIMIT;
        Map<String, Future<List<byte[]>>> reads = new LinkedHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ClusterNode node : sitting.nodes()) {
                if (sitting.cluster().process(node).isPresent()) {
                    NodeReader reader = NodeReader.connect(sitting, node);
                    reads.put(node.name(), threads.submit(() -> reader.wholeLog(limit)));
                }
            }
        }
        try {
            if (!hasFailed) {
                sitting.requireSound();
            }
        } catch (IOException failure) {
            add(failure);
        }
        SortedMap<String, List<byte[]>> logs = new TreeMap<>();
        for (var read : reads.entrySet()) {
            try {
                logs.put(read.getKey(), read.getValue().get());
            } catch (ExecutionException failure) {
                add(failure.getCause() instanceof IOException own ? own : new IOException(failure));
            }
        }
        return logs;
    }
}
