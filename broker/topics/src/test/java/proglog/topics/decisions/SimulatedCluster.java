package proglog.topics.decisions;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.consensus.ClusterNode;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.catalogue.TestCatalogue;
import proglog.topics.placement.DiskRoom;
import proglog.topics.placement.Draft;
import proglog.topics.placement.Placement;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;

/// The nodes of one run, and what they share. A set of nodes is an `int` with one bit for each.
final class SimulatedCluster {

    final Scenario scenario;
    final SplittableRandom random;
    final Timeline time = new Timeline();
    final Story story;
    final List<SimulatedNode> nodes = new ArrayList<>();
    final SimulatedNetwork network;
    final SimulatedCatalogue catalogue;
    final Safety safety = new Safety(this);
    final Losses losses = new Losses(this);

    /// The CPU time of each node in a second. Nothing takes any away before the faults.
    double cores = 2;

    /// Whether a replica that is quiescent may have an alarm, which wakes it again.
    boolean hasAlarms;

    private final Map<Integer, List<ClusterNode>> addresses = new HashMap<>();
    private final Map<Long, String> names = new HashMap<>(); // of all partitions ever, by id
    private final Map<Step.Lane, Long> steps = new EnumMap<>(Step.Lane.class);
    private BiConsumer<SimulatedProcess, Step.Lane> onStep = (_, _) -> {};

    private long numbers;

    /// @param subject as in [Story]
    SimulatedCluster(Scenario scenario, Optional<Long> subject) {
        this.scenario = scenario;
        this.random = new SplittableRandom(scenario.seed()).split();
        this.story = new Story(time, subject);
        this.network = new SimulatedNetwork(time, random, scenario.nodes());
        this.catalogue = new SimulatedCatalogue(this, scenario.nodes());
        for (int index = 0; index < scenario.nodes(); index++) {
            boolean isOld = index < scenario.oldNodes();
            nodes.add(
                    new SimulatedNode(
                            this, index, isOld ? SimulatedNode.EARLIER_FORMAT : ClusterFormat.OWN));
        }
    }

    /// A ticket or an epoch, which never repeats.
    long nextNumber() {
        return ++numbers;
    }

    /// Allocates the id of a new partition.
    long nextId(String name) {
        long id = TestCatalogue.partitionId(SimulatedCatalogue.ORIGIN, names.size() + 1);
        names.put(id, name);
        return id;
    }

    /// The partition `id` in the latest catalogue.
    Optional<PartitionEntry> partition(long id) {
        return Optional.ofNullable(catalogue.latest().all().getPartitionsMap().get(names.get(id)))
                .filter(partition -> partition.getId() == id);
    }

    List<PartitionEntry> partitions() {
        return List.copyOf(catalogue.latest().all().getPartitionsMap().values());
    }

    boolean hasLostMajority(long id) {
        return partition(id).filter(losses::mayNeedOperator).isPresent();
    }

    /// The leader of `partition` in the highest term, even if it is paused or cut off.
    Optional<SimulatedRaft> leader(PartitionEntry partition) {
        SimulatedRaft leader = null;
        for (SimulatedNode node : nodes) {
            SimulatedRaft member = node.member(partition.getId()).orElse(null);
            if (member != null
                    && member.leading().isPresent()
                    && member.generation == partition.getGeneration()
                    && (leader == null || member.files.term > leader.files.term)) {
                leader = member;
            }
        }
        return Optional.ofNullable(leader);
    }

    /// Those that are not paused.
    Stream<SimulatedProcess> processes() {
        return nodes.stream()
                .filter(SimulatedNode::isRunning)
                .map(node -> Objects.requireNonNull(node.process()));
    }

    void began(SimulatedProcess process, Step step) {
        steps.merge(step.lane(), 1L, Long::sum);
        onStep.accept(process, step.lane());
    }

    void onStep(BiConsumer<SimulatedProcess, Step.Lane> listener) {
        onStep = listener;
    }

    /// How many steps all nodes have begun.
    long steps() {
        return steps.values().stream().mapToLong(Long::longValue).sum();
    }

    /// The state of all replicas, and the steps so far.
    String summary() {
        return processes().map(SimulatedProcess::summary).collect(Collectors.joining("; "))
                + "; steps: "
                + steps;
    }

    /// How `process` places replicas, by its reports.
    Placement placement(SimulatedProcess process, CatalogueState all) {
        SimulatedReports reports = process.reports;
        return new Placement(
                new Draft(all, new DiskRoom(reports::of)),
                reports.members(),
                node -> reports.of(node).filter(its -> !its.getIsStopping()).isPresent(),
                _ -> Integer.MAX_VALUE,
                _ -> "",
                _ -> false,
                reports::of,
                _ -> List.of());
    }

    <T> T anyOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    void forEach(int set, IntConsumer action) {
        for (int node = 0; node < nodes.size(); node++) {
            if ((set & 1 << node) != 0) {
                action.accept(node);
            }
        }
    }

    String name(int node) {
        return nodes.get(node).name;
    }

    int index(String name) {
        return name.charAt(1) - '1';
    }

    int set(List<String> some) {
        return some.stream().mapToInt(name -> 1 << index(name)).sum();
    }

    int founders(PartitionEntry partition) {
        return set(partition.getFoundersList().stream().map(one -> one.getName()).toList());
    }

    List<String> names(int set) {
        return members(set).stream().map(ClusterNode::name).toList();
    }

    List<ClusterNode> members(int set) {
        return addresses.computeIfAbsent(
                set,
                _ ->
                        nodes.stream()
                                .filter(node -> (set & 1 << node.index) != 0)
                                .map(node -> node.address)
                                .toList());
    }
}
