package proglog.torture;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Collects the broken promises during a run. For many threads.
final class ViolationLog {

    private final TortureCluster cluster;
    private final History history;
    private final List<Violation> found = new ArrayList<>(); // guarded by this

    ViolationLog(TortureCluster cluster, History history) {
        this.cluster = cluster;
        this.history = history;
    }

    /// Adds a broken promise.
    synchronized void add(String promise, String evidence) {
        found.add(new Violation(promise, evidence));
        history.note("BROKEN: %s: %s".formatted(promise, evidence));
    }

    /// Adds a broken promise.
    void add(Violation violation) {
        add(violation.promise(), violation.evidence());
    }

    /// Adds that `node` has stalled, and makes all nodes print their threads.
    void addTimeout(String promise, TortureNode node, Fault fault) throws IOException {
        add(promise, "%s has stalled during fault %s".formatted(node.name(), fault));
        dumpThreads();
    }

    /// Makes all nodes print their threads to their logs.
    void dumpThreads() throws IOException {
        for (TortureNode node : cluster.all()) {
            node.signal("QUIT");
        }
    }

    synchronized List<Violation> all() {
        return List.copyOf(found);
    }
}
