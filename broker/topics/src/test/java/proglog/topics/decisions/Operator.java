package proglog.topics.decisions;

import static proglog.topics.decisions.Timeline.SECOND;

import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import proglog.consensus.ClusterNode;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.cluster.Risks;
import proglog.topics.placement.Cancellation;
import proglog.topics.placement.ExplicitAssignment;
import proglog.topics.placement.Placement;
import proglog.topics.placement.TestFounders;
import proglog.topics.placement.UncleanElection;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;

/// What clients and operators ask of the cluster. Their changes of the catalogue go through any
/// node, and may fail.
final class Operator {

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final Map<Long, Long> electingSince = new HashMap<>(); // by the partition's id
    private boolean isAppending = true;

    Operator(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.random = cluster.random;
    }

    private static String name(int number) {
        return "p" + number;
    }

    private void edit(Function<SimulatedProcess, Consumer<SimulatedCatalogue.Draft>> change) {
        List<SimulatedProcess> up = cluster.processes().toList();
        if (!up.isEmpty()) {
            SimulatedProcess through = cluster.anyOf(up);
            cluster.catalogue.edit(through, change.apply(through), _ -> {});
        }
    }

    /// Creates the first `count` partitions, as far as they are missing.
    void create(int count) {
        edit(_ ->
                draft -> {
                    for (int number = 0; number < count; number++) {
                        if (draft.find(name(number)).isEmpty()) {
                            draft.put(founded(name(number), draft));
                        }
                    }
                });
    }

    private PartitionEntry founded(String name, SimulatedCatalogue.Draft draft) {
        List<ClusterNode> members =
                new ArrayList<>(cluster.members(cluster.catalogue.latest().members()));
        Collections.shuffle(members, random);
        PartitionEntry.Builder partition =
                PartitionEntry.newBuilder().setName(name).setId(cluster.nextId(name));
        members.stream()
                .limit(Assignments.REPLICATION_FACTOR)
                .forEach(node -> TestFounders.add(partition, node));
        if (cluster.nodes.stream().allMatch(node -> node.format == ClusterFormat.OWN)) {
            draft.raiseFormat(ClusterFormat.OWN);
            return Assignments.born(partition.build());
        }
        return partition.build();
    }

    // The service decides by the catalogue of the moment, and again if it repeats its proposal.
    private void ask(PartitionEntry partition, BiConsumer<Placement, PartitionEntry> command) {
        ask(partition, command, _ -> {});
    }

    private void ask(
            PartitionEntry partition,
            BiConsumer<Placement, PartitionEntry> command,
            Consumer<String> rejected) {
        Function<Placement, CatalogueState> decide =
                placement -> {
                    try {
                        placement
                                .draft()
                                .find(partition.getName())
                                .filter(now -> now.getId() == partition.getId())
                                .ifPresent(now -> command.accept(placement, now));
                    } catch (IllegalArgumentException | StatusRuntimeException why) {
                        cluster.story.tell(
                                partition.getId(), () -> "rejected: " + why.getMessage());
                        rejected.accept(String.valueOf(why.getMessage()));
                    }
                    return placement.all();
                };
        edit(through -> draft -> draft.decide(through, decide));
    }

    /// Deletes some partitions.
    void delete() {
        some().forEach(one -> ask(one, (placement, now) -> placement.draft().delete(now)));
    }

    /// Moves replicas of some partitions by any of the commands, which may redirect or cancel a
    /// move.
    void move() {
        some().forEach(one -> {
            BiFunction<Placement, PartitionEntry, PartitionEntry> move = anyMove(one);
            ask(one, (placement, now) -> placement.with(move.apply(placement, now)));
        });
    }

    private BiFunction<Placement, PartitionEntry, PartitionEntry> anyMove(
            PartitionEntry partition) {
        String from = cluster.anyOf(partition.getReplicasList()).getNode();
        String to = random.nextBoolean() ? "" : cluster.anyOf(cluster.nodes).name;
        List<String> chosen = new ArrayList<>(cluster.names(-1));
        Collections.shuffle(chosen, random);
        var assignment =
                new ExplicitAssignment(
                        chosen.stream().limit(Assignments.REPLICATION_FACTOR).toList());
        return switch (random.nextInt(7)) {
            case 0, 1 -> (placement, now) -> assignment.reassigned(now, placement);
            case 2 -> (placement, now) -> ExplicitAssignment.before(now).reassigned(now, placement);
            case 3 ->
                    (placement, now) ->
                            Cancellation.undone(placement).getPartitionsOrThrow(now.getName());
            case 4 -> // as a rebalance does
                    (placement, now) ->
                            Assignments.with(
                                    placement.moved(now, from, to),
                                    from,
                                    own -> own.setAwaitsSync(own.getIsLeaving()));
            default -> (placement, now) -> placement.moved(now, from, to);
        };
    }

    private List<PartitionEntry> some() {
        List<PartitionEntry> all = new ArrayList<>(cluster.partitions());
        Collections.shuffle(all, random);
        return all.subList(0, Math.min(all.size(), 1 + random.nextInt(1 + all.size() / 4)));
    }

    /// Runs `log recover`, whether or not the partition needs it.
    void recover(PartitionEntry partition) {
        ask(partition, recovery(partition));
    }

    private static BiConsumer<Placement, PartitionEntry> recovery(PartitionEntry seen) {
        return (placement, now) ->
                placement.with(
                        new UncleanElection(new ReplicaSet(now, placement.reports()))
                                .recovered(seen.getGeneration()));
    }

    /// Reads the description of `partition`, and does what the product advises, but nothing else.
    void followAdvice(PartitionEntry partition) {
        SimulatedReports reports = cluster.anyOf(cluster.processes().toList()).reports;
        List<String> members = reports.members().stream().map(ClusterNode::name).toList();
        Risks risks = new Risks(new ReplicaSet(partition, reports::of), members, Map.of());
        if (risks.all().values().stream().anyMatch(risk -> risk.contains("log recover"))) {
            ask(
                    partition,
                    recovery(partition),
                    why -> {
                        moveFilesAway(partition, why);
                        stopANode(partition, why);
                    });
        } else {
            electingSince.remove(partition.getId());
        }
    }

    private void stopANode(PartitionEntry partition, String advice) {
        for (SimulatedNode node : cluster.nodes) {
            if (advice.contains("more than a minute, stop %s,".formatted(node.name))) {
                long now = cluster.time.now();
                if (now - electingSince.computeIfAbsent(partition.getId(), _ -> now)
                        > 60 * SECOND) {
                    electingSince.remove(partition.getId());
                    cluster.story.tell(Story.CLUSTER, () -> "the operator stops " + node.name);
                    cluster.time.after(0, node::kill);
                    cluster.time.after(10 * SECOND, node::start);
                }
            }
        }
    }

    private void moveFilesAway(PartitionEntry partition, String advice) {
        for (SimulatedNode node : cluster.nodes) {
            boolean isCorrupt =
                    node.disk
                            .find(partition.getId())
                            .filter(files ->
                                    files.isCorrupt || files.hasConflictNote || files.lacksVote)
                            .isPresent();
            if (isCorrupt
                    && advice.matches(".* on %s .* move its directory .*".formatted(node.name))) {
                cluster.time.after(
                        0,
                        () -> {
                            node.kill();
                            node.disk
                                    .find(partition.getId())
                                    .ifPresent(_ -> node.disk.keep(partition.getId()));
                            node.start();
                        });
            }
        }
    }

    /// Appends to the partitions that are in use, until [#stopAppending].
    void append() {
        Scenario scenario = cluster.scenario;
        if (isAppending && scenario.inUse() > 0) {
            Optional.ofNullable(
                            cluster.catalogue
                                    .latest()
                                    .all()
                                    .getPartitionsMap()
                                    .get(name(random.nextInt(scenario.inUse()))))
                    .ifPresent(this::append);
            cluster.time.after(
                    random.nextLong(2 * SECOND / scenario.appendsPerSecond()), this::append);
        }
    }

    private void append(PartitionEntry partition) {
        SimulatedRaft leader = cluster.leader(partition).orElse(null);
        if (leader != null) {
            leader.process.calls.run(
                    CpuBudget.APPEND, () -> leader.leading().ifPresent(role -> role.propose(1)));
        } else {
            String asked = cluster.anyOf(partition.getReplicasList()).getNode();
            Optional.ofNullable(cluster.nodes.get(cluster.index(asked)).process())
                    .ifPresent(process ->
                            process.feed(new NodeEvent.Asked(partition.getId(), Urgency.IN_USE)));
        }
    }

    void stopAppending() {
        isAppending = false;
    }
}
