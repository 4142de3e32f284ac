package proglog.torture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Predicate;
import proglog.logs.v1.LogInfo;

/// The scenario of `--grow`: three nodes become six, rebalance, lose a zone, and become three
/// again. For one thread only.
record Growth(
        TortureCluster cluster,
        ClusterObserver observer,
        RecoveryWatch recovery,
        PartitionOperator operator,
        ClientContext context,
        ViolationLog violations) {

    static final int NODES = 6;

    private static final int ZONES = 3;
    private static final int WATCH_PAUSE_MILLIS = 300;
    private static final int ATTEMPTS = 3;
    private static final String ENDS = "a rebalance ends";

    /// Runs the next episode, and returns whether the cluster has recovered from it.
    interface Faults {
        boolean inject() throws IOException, InterruptedException;
    }

    /// Waits until all members are well, and returns whether they are.
    interface Health {
        boolean isRestored(String after) throws IOException, InterruptedException;
    }

    static String zone(TortureNode node) {
        return "zone-" + node.number() % ZONES;
    }

    /// Returns whether the run can go on.
    boolean run(ClientThreads clients, Faults faults, Health health)
            throws IOException, InterruptedException {
        List<TortureNode> first = cluster.voters();
        List<TortureNode> added = cluster.regular().subList(first.size(), NODES);
        clients.add("synced replicas", this::watch);
        synchronized (operator) { // whose random moves would unbalance the cluster
            return grow(added, health)
                    && interruptRebalance()
                    && rebalance(List.of(), faults)
                    && loseZone(zone(observer.leader(first).orElse(first.getFirst())), health)
                    && rebalance(added, faults)
                    && remove(added, health);
        }
    }

    private void watch() throws InterruptedException {
        var watch = new SyncedReplicaWatch(context.sickness()::isSick);
        while (context.pause(WATCH_PAUSE_MILLIS)) {
            watch.see(operator.list(), context.patience().time().now()).forEach(violations::add);
            context.figures().count("listings checked for three synced replicas");
        }
    }

    private boolean grow(List<TortureNode> added, Health health)
            throws IOException, InterruptedException {
        context.history().note("the cluster grows by " + added);
        for (TortureNode node : added) {
            context.sickness().begins(node.name());
            node.startUpgraded(NodeStarter.Mode.JOIN);
        }
        cluster.expect(cluster.regular());
        return health.isRestored("the growth");
    }

    private boolean interruptRebalance() throws IOException, InterruptedException {
        Process command = start(List.of());
        try {
            return awaitMove(command) || fails("a rebalance begins");
        } finally {
            command.destroyForcibly().waitFor();
            context.history().note("the rebalance is killed");
        }
    }

    // The faults begin with the first move. They may make the command give up.
    private boolean rebalance(List<TortureNode> without, Faults faults)
            throws IOException, InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Process command = start(without);
            try {
                if (attempt == 0 && awaitMove(command) && !faults.inject()) {
                    return false;
                }
                if (!observer.awaitSupervised(
                        () -> !command.isAlive(), () -> said().lines().toList())) {
                    return fails(ENDS);
                }
            } finally {
                command.destroyForcibly().waitFor();
            }
            context.history().note("the rebalance has ended with exit code " + command.exitValue());
            if (command.exitValue() == 0) {
                return isBalanced(without);
            }
            context.figures().count("rebalances that gave up");
        }
        return fails(ENDS);
    }

    private Process start(List<TortureNode> without) throws IOException {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "rebalance",
                                "--yes",
                                "--parallel=2",
                                "--addr=" + cluster.target()));
        without.forEach(node -> words.add("--without=" + node.name()));
        context.history().note(String.join(" ", words));
        Files.deleteIfExists(output());
        return cluster.spare().command(words, output());
    }

    private Path output() {
        return cluster.certificates().resolveSibling("rebalance.log");
    }

    private boolean awaitMove(Process command) throws InterruptedException {
        var _ =
                observer.awaitSupervised(
                        () -> hasMoved() || !command.isAlive(), () -> said().lines().toList());
        return hasMoved();
    }

    private boolean hasMoved() {
        return said().contains(" moves from ");
    }

    private String said() {
        try {
            return Files.readString(output());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private boolean fails(String promise) throws IOException {
        violations.add(promise, said());
        violations.dumpThreads();
        return false;
    }

    // A log that its writer has just deleted may leave a node with one replica less.
    private boolean isBalanced(List<TortureNode> without) throws InterruptedException {
        List<TortureNode> holders = new ArrayList<>(cluster.voters());
        holders.removeAll(without);
        Predicate<LogInfo> isSpread =
                log ->
                        holders.stream()
                                        .filter(node ->
                                                PartitionOperator.nodes(log).contains(node.name()))
                                        .map(Growth::zone)
                                        .distinct()
                                        .count()
                                == ZONES;
        Optional<String> wrong =
                operator.await(all ->
                        !all.isEmpty()
                                && all.stream().allMatch(isSpread)
                                && spread(all, holders) <= 2);
        wrong.ifPresent(
                logs -> violations.add("a rebalance spreads replicas over nodes and zones", logs));
        context.figures().count("rebalances completed");
        return wrong.isEmpty();
    }

    private static long spread(List<LogInfo> logs, List<TortureNode> nodes) {
        LongSummaryStatistics counts =
                nodes.stream()
                        .mapToLong(node ->
                                logs.stream()
                                        .filter(log ->
                                                PartitionOperator.nodes(log).contains(node.name()))
                                        .count())
                        .summaryStatistics();
        return counts.getMax() - counts.getMin();
    }

    private boolean loseZone(String zone, Health health) throws IOException, InterruptedException {
        List<TortureNode> all = cluster.voters();
        List<TortureNode> lost = all.stream().filter(node -> zone(node).equals(zone)).toList();
        context.history().note("%s is lost, with %s".formatted(zone, lost));
        lost.forEach(node -> context.sickness().begins(node.name()));
        cluster.expect(all.stream().filter(node -> !lost.contains(node)).toList());
        lost.forEach(TortureNode::takeDown);
        boolean isAvailable =
                recovery.measure("the loss of %s, while it is down".formatted(zone))
                        && allHaveLeaders();
        for (TortureNode node : lost) {
            node.bringUp();
        }
        cluster.expect(all);
        return isAvailable && health.isRestored("the loss of " + zone);
    }

    private boolean allHaveLeaders() throws InterruptedException {
        Optional<String> wrong =
                operator.await(all ->
                        !all.isEmpty() && all.stream().noneMatch(log -> log.getLeader().isEmpty()));
        wrong.ifPresent(logs -> violations.add("every log survives the loss of a zone", logs));
        if (!observer.awaitAppends(2)) {
            violations.add("every log survives the loss of a zone", "not the default log");
        }
        return wrong.isEmpty();
    }

    // As the command advises: one node at a time, so that the default log keeps its majority.
    private boolean remove(List<TortureNode> nodes, Health health)
            throws IOException, InterruptedException {
        for (TortureNode node : nodes) {
            context.history().note(node + " is removed");
            context.sickness().begins(node.name());
            cluster.expect(cluster.voters().stream().filter(other -> other != node).toList());
            var _ = node.stop(context.patience());
            if (!observer.awaitVoter(node, false)) {
                violations.add("a node that leaves is removed from the voters", node.name());
                return false;
            }
            context.sickness().ends(node.name());
        }
        return health.isRestored("the shrinking");
    }
}
