package proglog.topics.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.placement.BalancePlan.Node;
import proglog.topics.placement.BalancePlan.PartitionLoad;
import proglog.topics.v1.RebalanceResponse.Move;

/// Properties of the plans for random clusters. A test's argument is its seed.
final class BalancePlanTest {

    private static final long MIB = 1 << 20;
    private static final long PLENTY = Long.MAX_VALUE / 2;

    private final List<Node> nodes = new ArrayList<>();
    private final List<PartitionLoad> partitions = new ArrayList<>();

    static IntStream seeds() {
        return IntStream.range(0, 25);
    }

    // A letter for each node; a hyphen for one without a zone.
    private void addNodes(String zones) {
        for (String zone : zones.split("")) {
            nodes.add(new Node("n" + nodes.size(), zone.replace("-", ""), 256, PLENTY));
        }
    }

    private void addRandomNodes(Random random) {
        String letters = List.of("ab", "abc", "abcd", "ab-", "aaabc").get(random.nextInt(5));
        random.ints(random.nextInt(3, 10), 0, letters.length())
                .forEach(at -> addNodes(letters.substring(at, at + 1)));
    }

    // The replicas are on some of the first nodes, as in a cluster that has grown.
    private void addTopics(Random random, int topics, int mostPartitions) {
        List<String> used = new ArrayList<>(nodes.stream().map(Node::name).toList());
        used = used.subList(0, random.nextInt(3, used.size() + 1));
        for (int topic = 0; topic < topics; topic++) {
            for (int i = random.nextInt(mostPartitions); i >= 0; i--) {
                Collections.shuffle(used, random);
                List<String> replicas = List.copyOf(used.subList(0, 3));
                partitions.add(
                        new PartitionLoad(
                                PartitionNames.of("t" + topic, i),
                                random.nextInt(20) * MIB,
                                replicas));
            }
        }
    }

    private BalancePlan plan() {
        return BalancePlan.of(nodes, partitions);
    }

    private static int count(Collection<List<String>> replicas, Node node) {
        return (int) replicas.stream().filter(own -> own.contains(node.name())).count();
    }

    private int spread(Collection<List<String>> replicas, Predicate<Node> compared) {
        IntSummaryStatistics counts =
                nodes.stream()
                        .filter(compared)
                        .mapToInt(node -> count(replicas, node))
                        .summaryStatistics();
        return counts.getMax() - counts.getMin();
    }

    private static List<List<String>> leaders(BalancePlan plan) {
        return plan.replicas().values().stream().map(own -> own.subList(0, 1)).toList();
    }

    private long zones(List<String> replicas) {
        return nodes.stream()
                .filter(node -> replicas.contains(node.name()))
                .map(node -> node.zone().isEmpty() ? node.name() : node.zone())
                .distinct()
                .count();
    }

    private void adopt(BalancePlan plan) {
        partitions.replaceAll(partition ->
                new PartitionLoad(
                        partition.name(), partition.bytes(), plan.replicas(partition.name())));
    }

    private PartitionLoad partition(Move move) {
        return partitions.stream()
                .filter(partition -> partition.name().equals(move.getLog()))
                .findAny()
                .orElseThrow();
    }

    private void make(Move move) {
        PartitionLoad partition = partition(move);
        List<String> replicas = new ArrayList<>(partition.replicas());
        replicas.set(replicas.indexOf(move.getFrom()), move.getTo());
        partitions.set(
                partitions.indexOf(partition),
                new PartitionLoad(partition.name(), partition.bytes(), replicas));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void spreadsReplicasLeadersAndEachTopicWithinOne(int seed) {
        Random random = new Random(seed);
        addNodes(seed % 3 == 0 ? "abc".repeat(random.nextInt(1, 4)) : "-".repeat(3 + seed % 7));
        addTopics(random, 5, 12);

        BalancePlan plan = plan();

        assertThat(spread(plan.replicas().values(), _ -> true)).isLessThanOrEqualTo(1);
        assertThat(spread(leaders(plan), _ -> true)).isLessThanOrEqualTo(1);
        assertThat(
                        partitions.stream()
                                .collect(
                                        Collectors.groupingBy(
                                                partition -> PartitionNames.topic(partition.name()),
                                                Collectors.mapping(
                                                        partition ->
                                                                plan.replicas(partition.name()),
                                                        Collectors.toList())))
                                .values())
                .allSatisfy(topic -> assertThat(spread(topic, _ -> true)).isLessThanOrEqualTo(1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void usesAllZonesThatItCanAndIsEvenWithinEach(int seed) {
        Random random = new Random(seed);
        addRandomNodes(random);
        addTopics(random, 5, 12);
        long possible = Math.min(3, zones(nodes.stream().map(Node::name).toList()));

        BalancePlan plan = plan();

        assertThat(plan.replicas().values())
                .allSatisfy(own -> assertThat(own).hasSize(3).doesNotHaveDuplicates())
                .allMatch(own -> zones(own) == possible);
        for (Node node : nodes) {
            assertThat(spread(plan.replicas().values(), other -> other.zone().equals(node.zone())))
                    .isLessThanOrEqualTo(1);
        }
        adopt(plan);
        assertThat(plan())
                .isEqualTo(new BalancePlan(plan.replicas(), List.of(), Set.of(), List.of()));
    }

    // Each node must give up what it has above its share, and the fullest may keep one more.
    @ParameterizedTest
    @MethodSource("seeds")
    void movesNoMoreThanTheLowerBound(int seed) {
        Random random = new Random(seed);
        addNodes("-".repeat(random.nextInt(3, 7)));
        addTopics(random, 40, 1);
        adopt(plan());
        addNodes("-".repeat(random.nextInt(1, 4)));
        List<List<String>> before = partitions.stream().map(PartitionLoad::replicas).toList();
        int share = 3 * partitions.size() / nodes.size();
        int[] above =
                nodes.stream()
                        .mapToInt(node -> count(before, node) - share)
                        .filter(n -> n > 0)
                        .toArray();

        assertThat(plan().moves())
                .hasSize(
                        IntStream.of(above).sum()
                                - Math.min(above.length, 3 * partitions.size() % nodes.size()));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aMoveLeavesTheRestOfThePlanAndLosesNoZone(int seed) {
        Random random = new Random(seed);
        addRandomNodes(random);
        addTopics(random, 3, 6);
        BalancePlan first = plan();

        for (int left = first.moves().size(); left > 0; left--) {
            List<Move> moves = plan().moves();
            assertThat(moves).hasSize(left);
            Move move = moves.get(random.nextInt(left));
            long zones = zones(partition(move).replicas());
            make(move);
            assertThat(zones(partition(move).replicas()))
                    .as("after %s", move)
                    .isGreaterThanOrEqualTo(zones);
        }

        assertThat(partitions)
                .allSatisfy(partition ->
                        assertThat(partition.replicas())
                                .hasSameElementsAs(first.replicas(partition.name())));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void respectsLimitsAndDisksUntilItsEnd(int seed) {
        Random random = new Random(seed);
        addRandomNodes(random);
        addTopics(random, 3, 6);
        nodes.replaceAll(node ->
                new Node(node.name(), node.zone(), random.nextInt(12), random.nextInt(100) * MIB));

        int steps = 0;
        for (BalancePlan plan = plan(); !plan.moves().isEmpty(); plan = plan()) {
            List<List<String>> now = partitions.stream().map(PartitionLoad::replicas).toList();
            for (Node node : nodes) {
                assertThat(count(plan.replicas().values(), node))
                        .isLessThanOrEqualTo(Math.max(node.limit(), count(now, node)));
                assertThat(
                                plan.moves().stream()
                                        .filter(move -> move.getTo().equals(node.name()))
                                        .mapToLong(Move::getBytes)
                                        .sum())
                        .isLessThanOrEqualTo(node.spareBytes());
            }
            make(plan.moves().getFirst());
            assertThat(++steps).isLessThanOrEqualTo(6 * partitions.size());
        }
    }

    @Test
    void emptiesANodeEvenIfItIsTheLastOfItsZone() {
        addNodes("aabc");
        addTopics(new Random(1), 4, 4);
        adopt(plan());
        nodes.set(3, new Node("n3", "c", 0, 0));

        assertThat(plan().moves())
                .hasSameSizeAs(partitions)
                .allMatch(move -> move.getFrom().equals("n3"));
    }

    @Test
    void namesANodeWhoseDiskIsFull() {
        addNodes("---");
        addTopics(new Random(1), 4, 4);
        nodes.add(new Node("full", "", 256, 0));

        assertThat(plan().moves()).isEmpty();
        assertThat(plan().lackingRoom()).containsExactly("full");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void givesANodeSmallPartitionsInPlaceOfOneThatDoesNotFit(int large) {
        addNodes("---");
        for (int i = 0; i < 25; i++) {
            partitions.add(
                    new PartitionLoad(
                            "t" + i, i == large ? 500 * MIB : 0, List.of("n0", "n1", "n2")));
        }
        nodes.add(new Node("small", "", 256, 100 * MIB));

        BalancePlan plan = plan();

        assertThat(spread(plan.replicas().values(), _ -> true)).isOne();
        assertThat(plan.lackingRoom()).isEmpty();
    }

    // Of 75 replicas, each of four nodes should have 18 or 19.
    @ParameterizedTest
    @CsvSource({"17, true", "18, false", "19, false"})
    void namesANodeWhoseLimitIsBelowItsShare(int limit, boolean isNamed) {
        addNodes("---");
        IntStream.range(0, 25)
                .forEach(i ->
                        partitions.add(new PartitionLoad("t" + i, 0, List.of("n0", "n1", "n2"))));
        nodes.add(new Node("limited", "", limit, PLENTY));

        assertThat(plan().lackingRoom()).isEqualTo(isNamed ? Set.of("limited") : Set.of());
    }

    @Test
    void namesANodeThatStaysAboveItsLimit() {
        addNodes("--");
        nodes.add(new Node("n2", "", 1, PLENTY));
        addTopics(new Random(1), 4, 4);

        assertThat(plan().lackingRoom()).containsExactly("n2");
    }

    private void addWideTopics(int count) {
        nodes.replaceAll(node -> new Node(node.name(), node.zone(), 10_000, PLENTY));
        for (int i = 0; i < count; i++) {
            partitions.add(
                    new PartitionLoad(
                            PartitionNames.of("t" + i / 100, i % 100),
                            0,
                            List.of("n0", "n1", "n2")));
        }
    }

    private void carryOut(Move move) {
        partitions.replaceAll(one ->
                one.name().equals(move.getLog())
                        ? new PartitionLoad(
                                one.name(),
                                0,
                                one.replicas().stream()
                                        .map(node ->
                                                node.equals(move.getFrom()) ? move.getTo() : node)
                                        .toList())
                        : one);
    }

    @Test
    void aPlanInSlicesEvensOutTheNodesWithinTheirZones() {
        addNodes("abcaa");
        addWideTopics(1200);

        BalancePlan plan = plan();

        assertThat(nodes)
                .map(node -> count(plan.replicas().values(), node))
                .containsExactly(400, 1200, 1200, 400, 400);
        assertThat(plan.moves()).hasSize(800);
        assertThat(plan.lackingZones()).isEmpty();
    }

    @Test
    void aPlanInSlicesEmptiesANode() {
        addNodes("----");
        addWideTopics(800);
        nodes.set(0, new Node("n0", "", 0, 0));

        assertThat(plan().moves()).hasSize(800).allMatch(move -> move.getFrom().equals("n0"));
    }

    @Test
    void aLargePlanIsFollowedUntilSomethingElseChanges() {
        addNodes("----");
        addWideTopics(260);
        Planner planner = new Planner();
        BalancePlan first = planner.plan(List.copyOf(nodes), List.copyOf(partitions));
        carryOut(first.moves().getFirst());

        BalancePlan second = planner.plan(List.copyOf(nodes), List.copyOf(partitions));
        nodes.set(3, new Node("n3", "", 10_000, 0));

        assertThat(second.replicas()).isSameAs(first.replicas());
        assertThat(second.moves()).isEqualTo(first.moves().subList(1, first.moves().size()));
        assertThat(planner.plan(nodes, partitions).lackingRoom()).containsExactly("n3");
    }

    @Test
    void plansTheLargestCluster() {
        addNodes("abcabcabc");
        IntStream.range(0, 768)
                .mapToObj(i ->
                        new PartitionLoad(
                                PartitionNames.of("t" + i / 8, i % 8),
                                0,
                                List.of("n" + i % 9, "n" + (i + 3) % 9, "n" + (i + 1) % 9)))
                .forEach(partitions::add);
        nodes.replaceAll(node -> new Node(node.name(), node.zone(), 999, PLENTY));

        assertThat(spread(plan().replicas().values(), _ -> true)).isZero();
    }
}
