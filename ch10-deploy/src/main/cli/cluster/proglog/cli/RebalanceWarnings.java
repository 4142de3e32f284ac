package proglog.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import proglog.OutcomeUnknownException;
import proglog.named.v1.RebalanceResponse;
import proglog.named.v1.RebalanceResponse.Node;

/// What an operator must know about the result of `plan`, besides its moves. Immutable.
record RebalanceWarnings(RebalanceResponse plan) {

    private static final int SAFE_ZONES = 3;

    /// Why the cluster is not balanced after the plan.
    List<String> shortfalls() {
        List<String> all = new ArrayList<>();
        for (Node node : plan.getNodesList()) {
            if (node.getDifferencesCount() > 0) {
                all.add(
                        "%s gets no replicas and no leaders while it differs from the other nodes: %s"
                                .formatted(
                                        node.getName(),
                                        String.join("; ", node.getDifferencesList())));
            }
            if (node.getLacksRoom()) {
                all.add(
                        "%s has no room for its share; free its disk, or raise its max-log-copies"
                                .formatted(node.getName()));
            }
        }
        if (plan.getLackingZonesCount() > 0) {
            all.add(
                    "partitions in too few zones: %s, such as '%s'; in the zones that they lack, raise max-log-copies, free the disks, or add a node"
                            .formatted(plan.getLackingZonesCount(), plan.getLackingZones(0)));
        }
        return all;
    }

    /// The [#shortfalls], and the warning of [#lostZone].
    List<String> all(List<String> without) {
        return Stream.concat(shortfalls().stream(), lostZone(without).stream()).toList();
    }

    /// Fails if there are [#shortfalls].
    void requireBalanced() {
        if (!shortfalls().isEmpty()) {
            throw new OutcomeUnknownException(
                    "the cluster is not balanced: " + String.join("; ", shortfalls()));
        }
    }

    /// The warning that emptying the nodes in `without` gives up a zone that the partitions need.
    Optional<String> lostZone(List<String> without) {
        List<Node> nodes = plan.getNodesList();
        long left = zones(nodes.stream().filter(node -> !without.contains(node.getName())));
        return left < Math.min(SAFE_ZONES, zones(nodes.stream()))
                ? Optional.of(
                        "without %s, only %s left, so the failure of one zone can make partitions unavailable"
                                .formatted(
                                        String.join(", ", without),
                                        left == 1 ? "one zone is" : "two zones are"))
                : Optional.empty();
    }

    // A node without a zone counts as a zone of its own.
    private static long zones(Stream<Node> nodes) {
        return nodes.map(node ->
                        node.getZone().isEmpty() ? "node " + node.getName() : node.getZone())
                .distinct()
                .count();
    }
}
