package proglog.cli.remote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import proglog.OutcomeUnknownException;
import proglog.topics.v1.RebalanceResponse;
import proglog.topics.v1.RebalanceResponse.Node;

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

    /// The [#shortfalls], and the warnings of [#lostZone] and [#missingZone].
    List<String> all(List<String> without) {
        List<String> all = new ArrayList<>(shortfalls());
        lostZone(without).ifPresent(all::add);
        missingZone(without).ifPresent(all::add);
        return all;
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

    /// The warning that only some of the nodes that stay have a zone.
    Optional<String> missingZone(List<String> without) {
        List<Node> staying =
                plan.getNodesList().stream()
                        .filter(node -> !without.contains(node.getName()))
                        .toList();
        List<String> lacking =
                staying.stream()
                        .filter(node -> node.getZone().isEmpty())
                        .map(Node::getName)
                        .toList();
        return lacking.isEmpty() || lacking.size() == staying.size()
                ? Optional.empty()
                : Optional.of(
                        "the setting zone is missing on %s; such a node counts as a zone of its own, so partitions are at risk if it shares a zone with others: set it, and rebalance again"
                                .formatted(String.join(", ", lacking)));
    }

    // A node without a zone counts as a zone of its own.
    private static long zones(Stream<Node> nodes) {
        return nodes.map(node ->
                        node.getZone().isEmpty() ? "node " + node.getName() : node.getZone())
                .distinct()
                .count();
    }
}
