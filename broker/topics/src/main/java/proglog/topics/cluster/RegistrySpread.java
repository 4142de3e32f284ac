package proglog.topics.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import proglog.Deadline;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.NodeEntries;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.NodeReport;

/// Finds the nodes that may still use older users and rules. A node has a version of the registry
/// only if it says so: one that is silent may be cut off, and still serve clients. Thread-safe.
public record RegistrySpread(Catalogue catalogue, NodeStatuses reports) {

    /// How long a silent node without a vote and without replicas counts as a part of the cluster.
    public static final Duration GONE = Duration.ofDays(1);

    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration POLL_PERIOD = Duration.ofMillis(50);

    /// The nodes that have not confirmed `revision`, by name. Waits some seconds for those that are
    /// not known to be down.
    List<String> await(long revision) {
        Deadline end = Deadline.after(PATIENCE);
        while (true) {
            Map<String, NodeStatuses.Response> responses = reports.askAll();
            Set<String> behind = new TreeSet<>(responses.keySet());
            behind.addAll(
                    formerVoters(
                            catalogue.state(),
                            reports.lastHeard(),
                            reports.zones().keySet(),
                            name -> reports.isSilentFor(name, GONE)));
            responses.forEach((name, response) -> {
                if (response.report()
                        .filter(its -> its.getRegistryRevision() >= revision)
                        .isPresent()) {
                    behind.remove(name);
                }
            });
            if (behind.stream().allMatch(reports::isDown) || !end.pause(POLL_PERIOD)) {
                return List.copyOf(behind);
            }
        }
    }

    /// The nodes that may be running although they are no voters: a large cluster removes a node
    /// from the voters seconds after it falls silent. A node has left if it has no replica, and has
    /// said that it stops, or `isGone`.
    ///
    /// @param heardByAny the nodes that this node or another has heard. After a restore, the
    ///   registry also has those of the former cluster
    static Set<String> formerVoters(
            CatalogueState all,
            Map<String, NodeReport> lastHeard,
            Set<String> heardByAny,
            Predicate<String> isGone) {
        Set<String> names = new TreeSet<>(all.getRegistry().getNodesMap().keySet());
        names.retainAll(heardByAny);
        names.addAll(lastHeard.keySet());
        names.removeIf(name ->
                lastHeard.getOrDefault(name, NodeReport.getDefaultInstance()).getIsStopping()
                        || isGone.test(name));
        names.addAll(NodeEntries.holders(all));
        return names;
    }
}
