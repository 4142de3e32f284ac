package proglog.named;

import static proglog.named.Timeline.SECOND;

import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import proglog.consensus.ClusterNode;
import proglog.named.v1.LogState;

/// What clients and operators ask of the cluster. Their changes of the catalogue go through any
/// node, and may fail.
final class Operator {

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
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

    private LogState founded(String name, SimulatedCatalogue.Draft draft) {
        List<ClusterNode> members =
                new ArrayList<>(cluster.members(cluster.catalogue.latest().members()));
        Collections.shuffle(members, random);
        LogState.Builder partition =
                LogState.newBuilder().setName(name).setId(cluster.nextId(name));
        members.stream()
                .limit(Assignments.REPLICATION_FACTOR)
                .forEach(node -> Founding.addFounder(partition, node));
        if (cluster.nodes.stream().allMatch(node -> node.format == ClusterFormat.OWN)) {
            draft.raiseFormat(ClusterFormat.OWN);
            return Assignments.born(partition.build());
        }
        return partition.build();
    }

    /// Deletes some partitions.
    void delete() {
        List<LogState> chosen = some();
        edit(_ ->
                draft ->
                        chosen.forEach(one ->
                                draft.find(one.getName())
                                        .filter(now -> now.getId() == one.getId())
                                        .ifPresent(draft::delete)));
    }

    /// Moves a replica of some partitions, which may redirect or cancel a move.
    void move(Predicate<LogState> isSafe) {
        List<LogState> chosen = some();
        edit(through -> {
            Placement placement = cluster.placement(through, through.catalogue().all());
            Map<LogState, LogState> moves = new LinkedHashMap<>();
            chosen.forEach(one -> moves.put(one, moved(placement, one)));
            return draft ->
                    moves.forEach((was, now) -> {
                        if (draft.find(was.getName()).equals(Optional.of(was))
                                && isSafe.test(was)) {
                            draft.put(now);
                        }
                    });
        });
    }

    private LogState moved(Placement placement, LogState partition) {
        String from = cluster.anyOf(partition.getCopiesList()).getNode();
        String to = random.nextBoolean() ? "" : cluster.anyOf(cluster.nodes).name;
        try {
            LogState moved = placement.moved(partition, from, to);
            boolean awaitsSync = random.nextBoolean();
            return Assignments.with(
                    moved, from, own -> own.setAwaitsSync(awaitsSync && own.getIsLeaving()));
        } catch (IllegalArgumentException | StatusRuntimeException _) {
            return partition; // the operator has read why that is impossible
        }
    }

    private List<LogState> some() {
        List<LogState> all = new ArrayList<>(cluster.partitions());
        Collections.shuffle(all, random);
        return all.subList(0, Math.min(all.size(), 1 + random.nextInt(1 + all.size() / 4)));
    }

    /// Recovers `partition` from one of the `intact` nodes, or deletes it if there is none.
    void recover(LogState partition, Function<LogState, List<String>> intact) {
        edit(_ ->
                draft ->
                        draft.find(partition.getName())
                                .filter(now ->
                                        Assignments.group(now).equals(Assignments.group(partition)))
                                .ifPresent(now ->
                                        intact.apply(now).stream()
                                                .findFirst()
                                                .ifPresentOrElse(
                                                        node ->
                                                                draft.put(
                                                                        Catalogue.seeded(
                                                                                now, node)),
                                                        () -> draft.delete(now))));
    }

    /// Appends to the partitions that are in use, until [#stopAppending].
    void append() {
        Scenario scenario = cluster.scenario;
        if (isAppending && scenario.inUse() > 0) {
            Optional.ofNullable(
                            cluster.catalogue
                                    .latest()
                                    .all()
                                    .getLogsMap()
                                    .get(name(random.nextInt(scenario.inUse()))))
                    .ifPresent(this::append);
            cluster.time.after(
                    random.nextLong(2 * SECOND / scenario.appendsPerSecond()), this::append);
        }
    }

    private void append(LogState partition) {
        SimulatedRaft leader = cluster.leader(partition).orElse(null);
        if (leader != null) {
            leader.process.calls.run(
                    CpuBudget.APPEND, () -> leader.leading().ifPresent(role -> role.propose(1)));
        } else {
            String asked = cluster.anyOf(partition.getCopiesList()).getNode();
            Optional.ofNullable(cluster.nodes.get(cluster.index(asked)).process())
                    .ifPresent(process ->
                            process.feed(new NodeEvent.Asked(partition.getId(), Urgency.IN_USE)));
        }
    }

    void stopAppending() {
        isAppending = false;
    }
}
