package proglog.named;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import proglog.Deadline;
import proglog.named.v1.Change;
import proglog.named.v1.Registry;
import proglog.named.v1.RegistryChange;

/// Reads and changes the registry from any node. It is the gate of [ClusterFormat#REGISTRY].
/// Thread-safe.
record RegistryEditor(CatalogueEditor editor, NodeStatuses reports) {

    private static final Duration SPREAD = Duration.ofSeconds(3);
    private static final Duration POLL_PERIOD = Duration.ofMillis(50);

    /// The registry, as far as this node knows.
    Registry known() {
        return editor.catalogue().state().getRegistry();
    }

    /// The registry with every change that was committed before this call.
    Registry current(Deadline deadline) {
        return editor.current(deadline).getRegistry();
    }

    /// Whether all nodes read the registry, by their last reports. Does not block.
    boolean isWritable() {
        return known().getRevision() != 0 || (!reports.nodes().isEmpty() && lagging().isEmpty());
    }

    private List<Map.Entry<String, Integer>> lagging() {
        return reports.formatsOfAll().entrySet().stream()
                .filter(node -> node.getValue() < ClusterFormat.REGISTRY)
                .toList();
    }

    /// Edits the registry until `wanted` makes no more changes, and returns the result. So `wanted`
    /// must be idempotent. It may throw. A change is rejected until all nodes are upgraded.
    Registry edit(UnaryOperator<Registry> wanted, Deadline deadline) {
        return editor.converge(
                        "the registry",
                        all -> change(all.getRegistry(), wanted.apply(all.getRegistry())),
                        deadline)
                .getRegistry();
    }

    private Optional<Change> change(Registry before, Registry after) {
        RegistryChange change = RegistryChanges.between(before, after);
        if (RegistryChanges.isEmpty(change)) {
            return Optional.empty();
        }
        requireWritable();
        return Optional.of(Change.newBuilder().setRegistry(change).build());
    }

    private void requireWritable() {
        if (isWritable()) {
            return;
        }
        var _ = reports.askAll();
        for (Map.Entry<String, Integer> node : lagging()) {
            throw Rejection.failedPrecondition(
                    (node.getValue() < 0
                                            ? "%s does not say whether it is upgraded: all nodes"
                                                    + " must be up"
                                            : "%s is of an earlier version: upgrade all nodes")
                                    .formatted(node.getKey())
                            + " before the cluster first stores users, rules or nodes");
        }
    }

    /// Waits some seconds at most until each node that is up knows `registry`. Returns the names of
    /// those that do not.
    List<String> awaitSpread(Registry registry, Deadline deadline) {
        Deadline end = deadline.atMost(SPREAD);
        while (true) {
            List<String> behind =
                    reports.askAll().entrySet().stream()
                            .filter(node ->
                                    node.getValue()
                                            .report()
                                            .map(said ->
                                                    said.getRegistryRevision()
                                                            < registry.getRevision())
                                            .orElse(false))
                            .map(Map.Entry::getKey)
                            .toList();
            if (behind.isEmpty() || !end.pause(POLL_PERIOD)) {
                return behind;
            }
        }
    }
}
