package proglog.cli.local;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.Deadline;
import proglog.agent.AgentConfig;
import proglog.agent.Configuration;
import proglog.agent.Setting;
import proglog.cli.node.ClusterDirectory;
import proglog.cli.node.ClusterPlan;
import proglog.cli.node.ClusterProbe;
import proglog.cli.node.ConsoleToken;
import proglog.cli.node.LocalNode;
import proglog.cli.node.NodeLauncher;
import proglog.cli.node.NodeSearch;
import proglog.cli.node.RunningNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.jraft.Relocation;
import proglog.grpc.cli.WaitNotice;
import proglog.topics.StoppedTopics;

/// Starts and stops the nodes of a local cluster. Not thread-safe; its caller holds the cluster's
/// lock.
record LocalCluster(
        ClusterDirectory directory, ClusterPlan plan, NodeLauncher launcher, PrintWriter err) {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration PERIOD = Duration.ofMillis(100);

    /// Starts `nodes` and waits until all of them have joined, and for their readiness. Returns the
    /// leader, or nothing if a majority of nodes is down. If a node cannot start, stops the others
    /// again.
    Optional<String> start(List<LocalNode> nodes) throws IOException, InterruptedException {
        Optional<TakenPort> taken = TakenPort.findAll(nodes);
        List<LocalNode> all = directory.nodes(plan);
        if (taken.isPresent()) {
            boolean isAlone = !NodeSearch.anyRuns(all);
            throw new IOException(taken.get().message() + (isAlone ? "" : " after ./proglog down"));
        }
        var _ = new ConsoleToken(directory.path()).readOrCreate();
        directory.writeSettings(plan);
        if (Files.exists(directory.moving())) {
            move(all);
        }
        List<RunningNode> started = new ArrayList<>();
        boolean complete = false;
        try (ClusterProbe probe = ClusterProbe.open(directory)) {
            for (LocalNode node : nodes) {
                started.add(RunningNode.start(node, launcher));
            }
            Optional<String> leader = await(started, probe, "is stopped again");
            if (leader.isPresent()) {
                ReadyWait.await(nodes, err);
            }
            complete = true;
            return leader;
        } finally {
            if (!complete) {
                stop(started, err);
            }
        }
    }

    /// Waits until the nodes that run already know their leader: a process may run and not serve.
    void awaitRunning() throws IOException, InterruptedException {
        try (ClusterProbe probe = ClusterProbe.open(directory)) {
            var _ = await(RunningNode.findAll(directory.nodes(plan)), probe, "keeps trying");
        }
    }

    // The nodes know each other by the ports they had when they last ran.
    private void move(List<LocalNode> all) throws IOException {
        List<ConsensusConfig> nodes = new ArrayList<>();
        for (LocalNode node : all) {
            Map<Setting, String> flags = Map.of(Setting.CONFIG_FILE, node.settings().toString());
            nodes.add(AgentConfig.of(Configuration.read(flags, Map.of())).node().consensus());
        }
        Relocation.move(nodes);
        StoppedTopics.move(nodes);
        Files.delete(directory.moving());
    }

    private Optional<String> await(List<RunningNode> started, ClusterProbe probe, String afterwards)
            throws IOException, InterruptedException {
        // A node that was just started may not have its lock yet.
        List<LocalNode> others = new ArrayList<>(directory.nodes(plan));
        started.forEach(each -> others.remove(each.node()));
        // In a cluster of more than three, a node that does not run is no longer a voter.
        int running = started.size() + RunningNode.findAll(others).size();
        boolean canAgree = running * 2 > plan.nodes();

        Optional<String> leader = Optional.empty();
        for (RunningNode each : started) {
            WaitNotice.waitFor(
                    each.node().name() + (canAgree ? " to join the cluster" : " to start"));
            WaitNotice.explainBy(
                    _ -> ReadyWait.problem(each.node(), Duration.ofMillis(400)).orElse(""));
            Deadline end = Deadline.after(TIMEOUT); // each node that joins is progress
            leader = Optional.empty();
            while (canAgree ? leader.isEmpty() : !ReadyWait.responds(each.node())) {
                if (each.process().awaitExit(PERIOD)) {
                    throw ended(each);
                }
                leader = canAgree ? probe.leader(each.node(), running) : Optional.empty();
                if (leader.isEmpty() && end.hasPassed()) {
                    throw new IOException(
                            "%s did not join the cluster within %s s, and %s; see %s"
                                    .formatted(
                                            each.node().name(),
                                            TIMEOUT.toSeconds(),
                                            afterwards,
                                            each.node().log()));
                }
            }
        }
        return leader;
    }

    private static IOException ended(RunningNode running) throws IOException {
        Path log = running.node().log();
        String said =
                Files.exists(log)
                        ? Files.readString(log, StandardCharsets.UTF_8)
                                .lines()
                                .reduce("", (_, line) -> line)
                        : "";
        return new IOException("%s exited: %s; see %s".formatted(running.node().name(), said, log));
    }

    /// Stops all `running` nodes at once, and waits until they have drained.
    static void stop(List<RunningNode> running, PrintWriter err)
            throws IOException, InterruptedException {
        running.forEach(node -> node.process().terminate());
        WaitNotice.explainBy(_ -> "");
        for (RunningNode each : running) {
            WaitNotice.waitFor(each.node().name() + " to stop");
            if (each.awaitStop()) {
                err.println(each.node().name() + " did not stop in time and was killed");
            }
        }
    }
}
