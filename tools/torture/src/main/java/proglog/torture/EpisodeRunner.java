package proglog.torture;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Chooses the nodes for the faults of an episode, and runs each fault in a thread of its own. For
/// one thread only.
final class EpisodeRunner {

    private static final Duration RESTART =
            Duration.ofSeconds(3); // between two looks for ended nodes

    private final TortureCluster cluster;
    private final ClusterObserver observer;
    private final ClientContext context;
    private final FaultInjector injector;

    EpisodeRunner(
            TortureCluster cluster,
            ClusterObserver observer,
            ClientContext context,
            FaultInjector injector) {
        this.cluster = cluster;
        this.observer = observer;
        this.context = context;
        this.injector = injector;
    }

    /// A fault that has begun.
    private record Running(List<TortureNode> nodes, Thread thread, FutureTask<Boolean> result) {}

    /// Returns when all faults of `episode` are reverted. Restarts nodes that end meanwhile.
    void run(Episode episode) throws IOException, InterruptedException {
        List<Running> begun = new ArrayList<>();
        try {
            Duration passed = Duration.ZERO;
            for (Fault fault : episode.faults()) {
                Thread.sleep(fault.delay().minus(passed));
                passed = fault.delay();
                begun.add(begin(fault, begun));
            }
            for (Running running : begun) {
                while (!running.thread().join(RESTART)) {
                    observer.restartEnded();
                }
                running.result().get();
            }
        } catch (ExecutionException failure) {
            throw new IOException("fault %s: %s".formatted(episode, failure.getCause()), failure);
        } finally {
            revert(begun);
        }
    }

    private static void revert(List<Running> begun) throws InterruptedException {
        begun.forEach(running -> running.thread().interrupt());
        for (Running running : begun) {
            running.thread().join();
        }
    }

    private Running begin(Fault fault, List<Running> earlier) throws InterruptedException {
        Random random = new Random(fault.chance());
        List<TortureNode> nodes = nodes(fault, earlier, random);
        boolean choosesNodes = fault.kind().reach() == FaultKind.Reach.LOGS;
        context.history().note("fault " + fault + (choosesNodes ? "" : " on " + nodes));
        earlier.stream()
                .filter(other -> other.thread().isAlive())
                .map(other -> Collections.disjoint(other.nodes(), nodes))
                .map(isApart -> isApart ? "on different nodes" : "on the same node")
                .forEach(where -> context.figures().count("overlaps of two faults " + where));
        sickOf(fault.kind(), nodes).forEach(node -> context.sickness().begins(node.name()));
        FutureTask<Boolean> result =
                new FutureTask<>(() -> {
                    injector.inject(fault, nodes, random);
                    context.history().note("healed " + fault.number());
                    return true;
                });
        return new Running(nodes, Thread.ofPlatform().name("fault " + fault).start(result), result);
    }

    private List<TortureNode> nodes(Fault fault, List<Running> earlier, Random random)
            throws InterruptedException {
        List<TortureNode> voters = new ArrayList<>(cluster.voters());
        Collections.shuffle(voters, random);
        return switch (fault.kind()) {
            case KILL_ALL,
                    CUT_OFF_ALL,
                    POWER_CUT_ALL,
                    BRIDGE,
                    ROLLING_RESTART,
                    REPLACE_ALL_DISKS,
                    LOSE_DISK_AND_RESTART ->
                    voters;
            case KILL_MAJORITY -> voters.subList(0, voters.size() / 2 + 1);
            case JOIN_AND_LEAVE -> List.of(cluster.spare());
            default ->
                    fault.aim() == Fault.Aim.SAME
                            ? earlier.getLast().nodes()
                            : List.of(byRole(fault.aim(), voters));
        };
    }

    // A sick node may not answer, or name a leader of the past.
    private TortureNode byRole(Fault.Aim aim, List<TortureNode> voters)
            throws InterruptedException {
        List<TortureNode> well =
                voters.stream().filter(node -> !context.sickness().isSick(node.name())).toList();
        TortureNode leader = observer.leader(well).orElse(well.getFirst());
        return aim == Fault.Aim.LEADER
                ? leader
                : well.stream().filter(node -> node != leader).findFirst().orElseThrow();
    }

    // With a bridge, a majority does without the nodes of one side. A rolling restart and the
    // faults
    // of logs mark their nodes themselves, and the spare node is no part of the majority.
    private static List<TortureNode> sickOf(FaultKind kind, List<TortureNode> nodes) {
        return switch (kind) {
            case BRIDGE -> nodes.subList(0, nodes.size() / 2);
            case ROLLING_RESTART, JOIN_AND_LEAVE -> List.of();
            default -> kind.reach() == FaultKind.Reach.LOGS ? List.of() : nodes;
        };
    }
}
