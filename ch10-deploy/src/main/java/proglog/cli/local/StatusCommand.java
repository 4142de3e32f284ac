package proglog.cli.local;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import proglog.cli.dev.DevCommand;
import proglog.cli.node.ClusterPlan;
import proglog.cli.node.ConsoleToken;
import proglog.cli.node.ListeningProcess;
import proglog.cli.node.LocalNode;
import proglog.cli.node.RunningNode;
import proglog.cli.terminal.CommandContext;
import proglog.cli.terminal.NodeFormats;
import proglog.cli.terminal.Table;
import proglog.grpc.cli.WaitNotice;
import proglog.text.StandardOutput;

/// `proglog status`: prints the state of the local cluster.
@Command(
        name = "status",
        description = {
            "Prints the role and progress of each node of the local cluster in the default log. The"
                + " lag is the number of Raft entries that a node is behind, as reported by the"
                + " leader. Standard error shows the cluster's format, the nodes that are not ready"
                + " or draining, whose files or settings differ, or that have a listener without"
                + " TLS, and a table of the partitions. While the cluster does not run, the command"
                + " prints the node of `proglog dev`, if there is one."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all nodes run, none has failed, and each partition and the default log have a"
                    + " leader",
            "1:not so",
            "2:wrong usage"
        },
        footerHeading = "%nExamples:%n",
        footer = "  ./proglog status")
public final class StatusCommand extends LocalCommand {

    private static final String NOTHING = "-";
    private static final Duration PROBE = Duration.ofSeconds(2);

    public StatusCommand(CommandContext context) {
        super(context);
    }

    private record NodeState(
            String name,
            String address,
            String zone,
            Optional<Long> pid,
            Optional<NodeMetrics> metrics) {

        static NodeState of(LocalNode node, ClusterPlan plan) throws IOException {
            Optional<Long> pid = RunningNode.find(node).map(running -> running.process().pid());
            return new NodeState(
                    node.name(),
                    node.address(),
                    plan.zone(node).orElse(""),
                    pid,
                    pid.flatMap(_ -> NodeMetrics.of(node)));
        }

        /// The node of `proglog dev`, if it has the ports of `node`.
        static Optional<NodeState> ofDev(LocalNode node) {
            return NodeMetrics.of(node)
                    .filter(NodeMetrics::isDev)
                    .map(metrics ->
                            new NodeState(
                                    DevCommand.NODE,
                                    node.address(),
                                    "",
                                    ListeningProcess.of(node.port()).map(ListeningProcess::pid),
                                    Optional.of(metrics)));
        }

        boolean leads() {
            return metrics.filter(NodeMetrics::leads).isPresent();
        }

        boolean works() {
            return metrics.filter(found -> !found.hasFailed()).isPresent();
        }

        String role() {
            if (metrics.isEmpty()) {
                return pid.isEmpty() ? "not running" : "no response";
            }
            return metrics.get().hasFailed() ? "failed" : leads() ? "leader" : "follower";
        }

        String value(String series) {
            return metrics.map(metrics -> metrics.text(series)).orElse(NOTHING);
        }

        List<String> row(Map<String, Long> lag) {
            return List.of(
                    name,
                    address,
                    role(),
                    value("proglog_raft_term"),
                    metrics.map(NodeMetrics::offsets).orElse(NOTHING),
                    value("proglog_raft_commit_index"),
                    Optional.ofNullable(lag.get(name))
                            .filter(_ -> !leads())
                            .map(String::valueOf)
                            .orElse(NOTHING),
                    pid.map(String::valueOf).orElse(NOTHING),
                    zone);
        }
    }

    // The node whose ports `proglog dev` has by default. Its directory has no token, which
    // must not reach whatever else listens there.
    private LocalNode inPlaceOfDev() {
        return new LocalNode(
                directory().path().resolve(DevCommand.NODE), 0, context().defaultPort());
    }

    private List<NodeState> find() throws IOException {
        if (RunningNode.findAll(directory().nodes()).isEmpty()) {
            Optional<NodeState> dev = NodeState.ofDev(inPlaceOfDev());
            if (dev.isPresent()) {
                return List.of(dev.get());
            }
        }
        List<NodeState> found = new ArrayList<>();
        ClusterPlan plan = plan();
        for (LocalNode node : directory().nodes(plan)) {
            WaitNotice.waitFor("the metrics of " + node.name());
            found.add(NodeState.of(node, plan));
        }
        return List.copyOf(found);
    }

    @Override
    public Integer call() throws IOException {
        List<NodeState> found = find();
        WaitNotice.end();
        Map<String, Long> lag =
                found.stream()
                        .filter(NodeState::leads)
                        .flatMap(each -> each.metrics().stream())
                        .findFirst()
                        .map(NodeMetrics::lag)
                        .orElse(Map.of());
        String zone = found.getFirst().zone().isEmpty() ? "" : "zone";
        Table table =
                new Table(
                        "node", "address", "role", "term", "offsets", "commit", "lag", "pid", zone);
        found.forEach(each -> table.add(each.row(lag)));
        table.print(out());
        StandardOutput.requireWritten(out());
        Map<String, NodeMetrics> responding = new HashMap<>();
        found.forEach(each -> each.metrics().ifPresent(its -> responding.put(each.name(), its)));
        // Scripts take each line of standard output for a node.
        if (responding.values().stream().anyMatch(NodeMetrics::hasTopics)) {
            Map<String, Integer> formats = new HashMap<>();
            for (NodeMetrics node : responding.values()) {
                node.formats().forEach((name, format) -> formats.merge(name, format, Math::max));
            }
            err().println(new NodeFormats(formats).line());
        }
        printDenials(found);
        printNotes(responding);
        PartitionStatus partitions = new PartitionStatus(responding);
        if (!partitions.logs().isEmpty()) {
            err().println();
            partitions.table().print(err());
        }
        if (partitions.omitted() > 0) {
            err().printf("and %s more; ./proglog log list shows all%n", partitions.omitted());
        }
        if (partitions.idle() > 0) {
            err().printf(
                            "%n%s idle partitions are in sync; ./proglog log list shows them%n",
                            partitions.idle());
        }
        boolean isHealthy =
                found.stream().allMatch(NodeState::works)
                        && found.stream().anyMatch(NodeState::leads)
                        && partitions.allHaveLeaders();
        return isHealthy ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private void printDenials(List<NodeState> found) throws IOException {
        List<String> silent =
                found.stream()
                        .filter(each -> each.pid().isPresent() && each.metrics().isEmpty())
                        .map(NodeState::name)
                        .toList();
        for (LocalNode node : directory().nodes()) {
            if (silent.contains(node.name())
                    && AdminPage.of(node, "/metrics", PROBE)
                            .filter(AdminPage::isDenied)
                            .isPresent()) {
                err().printf(
                                "%s denies its metrics: you must be able to read %s, and root needs"
                                        + " the permission inspect%n",
                                node.name(), new ConsoleToken(node.cluster()).file());
            }
        }
    }

    private void printNotes(Map<String, NodeMetrics> responding) throws IOException {
        List<LocalNode> nodes =
                responding.containsKey(DevCommand.NODE)
                        ? List.of(inPlaceOfDev())
                        : directory().nodes().stream()
                                .filter(node -> responding.containsKey(node.name()))
                                .toList();
        for (LocalNode node : nodes) {
            String name = responding.containsKey(DevCommand.NODE) ? DevCommand.NODE : node.name();
            ReadyWait.problem(node, PROBE)
                    .ifPresent(why -> err().println(name + " is not ready: " + why));
        }
        // Each node of this version knows about all nodes.
        nodes.stream()
                .flatMap(node -> ConsoleNotes.of(node).stream())
                .findFirst()
                .ifPresent(notes -> notes.print(err()));
    }
}
