package proglog.topics.placement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import proglog.topics.v1.RebalanceResponse.Move;

/// Where replicas and leaders belong in a balanced cluster. It is a pure function of the nodes and
/// the partitions. Immutable.
///
/// One [Spread] places the replicas, and a second one chooses the leaders among them.
///
/// @param replicas the nodes of each partition, the preferred leader first
/// @param moves what leads there
/// @param lackingRoom the nodes whose disk or limit keeps them below their share, and the nodes
///   that stay above their limit
/// @param lackingZones the partitions that would be in more zones if the nodes there had room
record BalancePlan(
        Map<String, List<String>> replicas,
        List<Move> moves,
        Set<String> lackingRoom,
        List<String> lackingZones) {

    /// @param zone empty if the node has none; it then counts as a zone of its own
    /// @param limit how many replicas it may have; 0 empties the node
    /// @param spareBytes how much may be moved to its disk
    /// @param isBarred whether it gets no replica and no leadership that it does not have
    record Node(String name, String zone, int limit, long spareBytes, boolean isBarred) {

        Node(String name, String zone, int limit, long spareBytes) {
            this(name, zone, limit, spareBytes, false);
        }

        private boolean isOpen() {
            return limit > 0 && !isBarred;
        }

        String domain() {
            return zone.isEmpty() ? "node " + name : zone;
        }
    }

    /// @param replicas the names of its nodes, the preferred leader first
    record PartitionLoad(String name, long bytes, List<String> replicas) {}

    /// @param nodes all that have a replica or may get one
    static BalancePlan of(List<Node> nodes, List<PartitionLoad> partitions) {
        Map<String, Integer> held = new HashMap<>();
        partitions.forEach(partition ->
                partition.replicas().forEach(node -> held.merge(node, 1, Integer::sum)));
        ToIntFunction<Node> count = node -> held.getOrDefault(node.name(), 0);
        // A node whose new replicas do not fit may get only some of them in the next attempt.
        Map<String, Set<PartitionLoad>> fitting = new HashMap<>();
        BiPredicate<PartitionLoad, Node> mayHold =
                (partition, node) ->
                        partition.replicas().contains(node.name())
                                || (!node.isBarred()
                                        && count.applyAsInt(node) < node.limit()
                                        && fitting.getOrDefault(node.name(), Set.of(partition))
                                                .contains(partition));
        while (true) {
            Map<PartitionLoad, List<Node>> placed =
                    assign(
                            nodes,
                            partitions,
                            mayHold,
                            PartitionLoad::replicas,
                            node -> Math.max(node.limit(), count.applyAsInt(node)));
            int restricted = fitting.size();
            nodes.forEach(node -> restrict(node, placed, fitting));
            if (fitting.size() == restricted) {
                Set<String> full = lackingRoom(nodes, partitions, placed, fitting.keySet());
                return withLeaders(nodes, partitions, placed, full);
            }
        }
    }

    // The node may get any of the partitions that fit together: first the planned ones, then the
    // others, and small ones before large ones.
    private static void restrict(
            Node node,
            Map<PartitionLoad, List<Node>> placed,
            Map<String, Set<PartitionLoad>> fitting) {
        Predicate<PartitionLoad> isPlanned =
                partition -> placed.getOrDefault(partition, List.of()).contains(node);
        List<PartitionLoad> absent =
                placed.keySet().stream()
                        .filter(partition -> !partition.replicas().contains(node.name()))
                        .sorted(
                                Comparator.comparing((PartitionLoad partition) ->
                                                !isPlanned.test(partition))
                                        .thenComparingLong(PartitionLoad::bytes))
                        .toList();
        Set<PartitionLoad> fit = new HashSet<>();
        long left = node.spareBytes();
        for (PartitionLoad partition : absent) {
            if (partition.bytes() + DiskRoom.EMPTY_REPLICA_BYTES <= left) {
                left -= partition.bytes() + DiskRoom.EMPTY_REPLICA_BYTES;
                fit.add(partition);
            }
        }
        if (!absent.stream().filter(isPlanned).allMatch(fit::contains)) {
            fitting.put(node.name(), fit);
        }
    }

    // Compares the plan with the plan for nodes without limits. An equally even plan lacks nothing.
    private static Set<String> lackingRoom(
            List<Node> nodes,
            List<PartitionLoad> partitions,
            Map<PartitionLoad, List<Node>> placed,
            Set<String> restricted) {
        List<Node> full =
                nodes.stream()
                        .filter(Node::isOpen)
                        .filter(node ->
                                restricted.contains(node.name())
                                        || count(placed, node.name()) >= node.limit())
                        .toList();
        if (full.isEmpty()) {
            return Set.of();
        }
        List<Node> unlimited =
                nodes.stream()
                        .filter(node -> node.limit() > 0)
                        .map(node -> new Node(node.name(), node.zone(), partitions.size(), 0))
                        .toList();
        var ideal =
                assign(unlimited, partitions, (_, _) -> true, PartitionLoad::replicas, Node::limit);
        boolean isAsEven = counts(nodes, placed).equals(counts(nodes, ideal));
        return full.stream()
                .filter(node -> {
                    long planned = count(placed, node.name());
                    return planned > node.limit()
                            || (!isAsEven && planned < count(ideal, node.name()));
                })
                .map(Node::name)
                .collect(Collectors.toSet());
    }

    private static List<Long> counts(List<Node> nodes, Map<PartitionLoad, List<Node>> placed) {
        return nodes.stream().map(node -> count(placed, node.name())).sorted().toList();
    }

    private static long count(Map<PartitionLoad, List<Node>> placed, String name) {
        return placed.values().stream()
                .flatMap(List::stream)
                .filter(node -> node.name().equals(name))
                .count();
    }

    private static BalancePlan withLeaders(
            List<Node> nodes,
            List<PartitionLoad> partitions,
            Map<PartitionLoad, List<Node>> placed,
            Set<String> full) {
        Map<PartitionLoad, List<Node>> leaders =
                assign(
                        nodes,
                        partitions,
                        (partition, node) ->
                                mayLead(node, partition, placed.getOrDefault(partition, List.of())),
                        partition -> partition.replicas().subList(0, 1),
                        _ -> partitions.size());
        Map<String, List<String>> replicas = new LinkedHashMap<>();
        List<Move> moves = new ArrayList<>();
        List<String> lackingZones = new ArrayList<>();
        long offered = zones(nodes.stream().filter(Node::isOpen).toList());
        placed.forEach((partition, own) -> {
            if (zones(own) < Math.min(own.size(), offered)) {
                lackingZones.add(partition.name());
            }
            List<Node> leader = Objects.requireNonNull(leaders.get(partition));
            own.sort(Comparator.comparing(node -> !leader.contains(node)));
            replicas.put(partition.name(), own.stream().map(Node::name).toList());
            moves.addAll(moves(partition, nodes, own));
        });
        return new BalancePlan(replicas, moves, full, lackingZones);
    }

    private static boolean mayLead(Node node, PartitionLoad partition, List<Node> planned) {
        return planned.contains(node)
                && (!node.isBarred()
                        || partition.replicas().getFirst().equals(node.name())
                        || planned.stream()
                                .allMatch(one ->
                                        one.isBarred()
                                                && !one.name()
                                                        .equals(partition.replicas().getFirst())));
    }

    private static long zones(List<Node> nodes) {
        return nodes.stream().map(Node::domain).distinct().count();
    }

    // Gives each partition as many nodes as it has at `present`.
    private static Map<PartitionLoad, List<Node>> assign(
            List<Node> nodes,
            List<PartitionLoad> partitions,
            BiPredicate<PartitionLoad, Node> isAllowed,
            Function<PartitionLoad, List<String>> present,
            ToIntFunction<Node> capacity) {
        return new Spread(nodes, isAllowed, present, capacity).of(partitions);
    }

    /// A new replica replaces one in its own zone, or else in the fullest zone, so that the
    /// partition is in no fewer zones between two moves.
    static List<Move> moves(PartitionLoad partition, List<Node> nodes, List<Node> planned) {
        List<Node> now = new ArrayList<>(nodes);
        now.removeIf(node -> !partition.replicas().contains(node.name()));
        List<Move> moves = new ArrayList<>();
        for (Node to : planned.stream().filter(node -> !now.contains(node)).toList()) {
            List<String> zones = now.stream().map(Node::domain).toList();
            Node from =
                    now.stream()
                            .filter(node -> !planned.contains(node))
                            .max(
                                    Comparator.comparing((Node node) ->
                                                    node.domain().equals(to.domain()))
                                            .thenComparingInt(node ->
                                                    Collections.frequency(zones, node.domain())))
                            .orElseThrow();
            now.set(now.indexOf(from), to);
            moves.add(
                    Move.newBuilder()
                            .setLog(partition.name())
                            .setFrom(from.name())
                            .setTo(to.name())
                            .setBytes(partition.bytes())
                            .build());
        }
        return moves;
    }

    /// The planned nodes of `partition`, the preferred leader first.
    List<String> replicas(String partition) {
        return Objects.requireNonNull(replicas.get(partition));
    }
}
