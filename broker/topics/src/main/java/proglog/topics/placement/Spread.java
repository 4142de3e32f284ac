package proglog.topics.placement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.placement.BalancePlan.Node;
import proglog.topics.placement.BalancePlan.PartitionLoad;
import proglog.topics.placement.MinCostFlow.Edge;
import proglog.topics.placement.MinCostFlow.Vertex;

/// Gives each partition as many nodes as it has at present, by the goals of a [BalancePlan]. For
/// one thread, and one call.
///
/// Each replica is a unit of a [MinCostFlow]. The costs are the goals, and each goal outweighs all
/// that follow it in the list of constants. A cost that grows with each unit spreads units evenly.
///
/// ```text
///   partition ─ ZONE ─▶ its part in a zone ─ MOVE ─▶ topic on node ─ TOPIC ─▶ node ─ NODE ─▶ sink
/// ```
///
/// The time of a flow grows with the square of its partitions. So thousands are spread in slices,
/// each beside the replicas of all others, and in several rounds with different slices. No slice
/// makes the whole worse, but the result may be a little short of the best one.
final class Spread {

    private static final int IN_ONE_FLOW = 768;
    private static final int SLICE = 32;
    private static final int MAX_ROUNDS = 8;

    private static final long EXCESS = 1L << 56; // a replica above a node's limit
    private static final long ZONE =
            1L << 50; // for each other replica of the partition in the zone
    private static final long NODE = 1L << 39; // for each other replica on the node
    private static final long TOPIC = 1L << 29; // for each of those that is of the same topic
    private static final long MOVE = 1L << 22; // a replica on a node that does not have it yet

    // A fixed random cost for each pair of partition and node leaves one best plan. So the plan
    // after a move is the rest of the plan before it.
    private static final int TIE = 1 << 16;

    private final List<Node> nodes;
    private final BiPredicate<PartitionLoad, Node> isAllowed;
    private final Function<PartitionLoad, List<String>> present;
    private final ToIntFunction<Node> capacity;
    // The replicas outside the slice, by the name of their node.
    private final Map<String, Integer> outside = new HashMap<>();
    private final Map<String, Map<String, Integer>> outsideByTopic = new HashMap<>();

    private record Choice(PartitionLoad partition, Node node, Edge edge) {}

    Spread(
            List<Node> nodes,
            BiPredicate<PartitionLoad, Node> isAllowed,
            Function<PartitionLoad, List<String>> present,
            ToIntFunction<Node> capacity) {
        this.nodes = nodes;
        this.isAllowed = isAllowed;
        this.present = present;
        this.capacity = capacity;
    }

    /// The nodes of each of `partitions`, in their order.
    Map<PartitionLoad, List<Node>> of(List<PartitionLoad> partitions) {
        if (partitions.size() <= IN_ONE_FLOW) {
            return flow(partitions);
        }
        Map<PartitionLoad, List<Node>> chosen = new LinkedHashMap<>();
        for (PartitionLoad partition : partitions) {
            List<String> now = present.apply(partition);
            chosen.put(
                    partition, nodes.stream().filter(node -> now.contains(node.name())).toList());
        }
        chosen.forEach((partition, own) -> count(partition, own, 1));
        List<PartitionLoad> shuffled = new ArrayList<>(partitions);
        boolean hasChanged = true;
        for (int round = 0; round < MAX_ROUNDS && hasChanged; round++) {
            Collections.shuffle(shuffled, new Random(round));
            hasChanged = false;
            for (int from = 0; from < shuffled.size(); from += SLICE) {
                hasChanged |=
                        improve(
                                shuffled.subList(from, Math.min(from + SLICE, shuffled.size())),
                                chosen);
            }
        }
        return chosen;
    }

    // Returns whether the nodes of a partition have changed.
    private boolean improve(List<PartitionLoad> slice, Map<PartitionLoad, List<Node>> chosen) {
        LockSupport.parkNanos(1); // nothing preempts a virtual thread, and clients' calls must run
        slice.forEach(partition -> count(partition, chosen.getOrDefault(partition, List.of()), -1));
        boolean hasChanged = false;
        for (Map.Entry<PartitionLoad, List<Node>> one : flow(slice).entrySet()) {
            count(one.getKey(), one.getValue(), 1);
            hasChanged |= !one.getValue().equals(chosen.put(one.getKey(), one.getValue()));
        }
        return hasChanged;
    }

    private void count(PartitionLoad partition, List<Node> own, int sign) {
        Map<String, Integer> ofTopic =
                outsideByTopic.computeIfAbsent(
                        PartitionNames.topic(partition.name()), _ -> new HashMap<>());
        for (Node node : own) {
            outside.merge(node.name(), sign, Integer::sum);
            ofTopic.merge(node.name(), sign, Integer::sum);
        }
    }

    // The count of `node`, with each gap between two nodes cut down to one that no slice can close.
    // The slice is spread as with the true counts, and no cost outgrows that of an earlier goal.
    private long level(Map<String, Integer> counts, Node node) {
        TreeSet<Integer> all = new TreeSet<>();
        nodes.forEach(one -> all.add(counts.getOrDefault(one.name(), 0)));
        long level = 0;
        int below = all.first();
        for (int count : all.headSet(counts.getOrDefault(node.name(), 0), true)) {
            level += Math.min(count - below, SLICE + 1);
            below = count;
        }
        return level;
    }

    private Map<PartitionLoad, List<Node>> flow(List<PartitionLoad> slice) {
        MinCostFlow flow = new MinCostFlow();
        List<Choice> choices = new ArrayList<>();
        List<Vertex> units = new ArrayList<>();
        for (PartitionLoad partition : slice) {
            Vertex source = new Vertex();
            List<String> now = present.apply(partition);
            Map<String, Vertex> zones = new HashMap<>();
            for (Node node :
                    nodes.stream().filter(one -> isAllowed.test(partition, one)).toList()) {
                Vertex ofTopic = ofTopic(flow, node, PartitionNames.topic(partition.name()));
                if (!zones.containsKey(node.domain())) {
                    Vertex inZone = new Vertex();
                    var _ = flow.connect(source, inZone, now.size(), others -> ZONE * others);
                    zones.put(node.domain(), inZone);
                }
                long cost = (now.contains(node.name()) ? 0 : MOVE) + tie(partition, node);
                Vertex inZone = Objects.requireNonNull(zones.get(node.domain()));
                choices.add(
                        new Choice(partition, node, flow.connect(inZone, ofTopic, 1, _ -> cost)));
            }
            units.addAll(Collections.nCopies(now.size(), source));
        }
        units.forEach(flow::send);
        Map<PartitionLoad, List<Node>> chosen = new LinkedHashMap<>();
        choices.stream()
                .filter(choice -> choice.edge().isUsed())
                .forEach(choice ->
                        chosen.computeIfAbsent(choice.partition(), _ -> new ArrayList<>())
                                .add(choice.node()));
        return chosen;
    }

    private Vertex ofTopic(MinCostFlow flow, Node node, String topic) {
        int held = outside.getOrDefault(node.name(), 0);
        long ofAll = level(outside, node);
        long ofTopic = level(outsideByTopic.getOrDefault(topic, Map.of()), node);
        Vertex onNode =
                flow.vertex(
                        List.of(node.name()),
                        flow.sink(),
                        Math.max(0, capacity.applyAsInt(node) - held),
                        others ->
                                NODE * (ofAll + others)
                                        + (held + others < node.limit() ? 0 : EXCESS));
        return flow.vertex(
                List.of(node.name(), topic),
                onNode,
                Integer.MAX_VALUE,
                others -> TOPIC * (ofTopic + others));
    }

    private static int tie(PartitionLoad partition, Node node) {
        long seed = ((long) partition.name().hashCode() << Integer.SIZE) + node.name().hashCode();
        return new SplittableRandom(seed).nextInt(TIE);
    }
}
