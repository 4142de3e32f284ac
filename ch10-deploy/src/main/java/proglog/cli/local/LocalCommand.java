package proglog.cli.local;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import proglog.cli.node.ClusterDirectory;
import proglog.cli.node.ClusterPlan;
import proglog.cli.node.LocalNode;
import proglog.cli.node.NodeLauncher;
import proglog.cli.terminal.CommandContext;

/// Base class of the commands for the local cluster.
@Command(mixinStandardHelpOptions = true)
abstract class LocalCommand implements Callable<Integer> {

    private final CommandContext context;

    @Spec private CommandSpec spec = CommandSpec.create();

    LocalCommand(CommandContext context) {
        this.context = context;
    }

    CommandContext context() {
        return context;
    }

    ClusterDirectory directory() {
        return new ClusterDirectory(context.clusterDirectory());
    }

    PrintWriter out() {
        return spec.commandLine().getOut();
    }

    PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /// The plan of the existing cluster. The exception tells how to create one.
    ClusterPlan plan() throws IOException {
        return directory()
                .plan()
                .orElseThrow(() ->
                        new IOException(
                                "no cluster in %s; create one with ./proglog up"
                                        .formatted(directory().path())));
    }

    /// The node with this number or name.
    LocalNode node(String name) throws IOException {
        List<LocalNode> nodes = directory().nodes(plan());
        return nodes.stream()
                .filter(node ->
                        name.equals(node.name()) || name.equals(String.valueOf(node.index())))
                .findAny()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "no node '%s'; there are %s to %s"
                                        .formatted(
                                                name,
                                                nodes.getFirst().index(),
                                                nodes.getLast().index())));
    }

    LocalCluster cluster(ClusterPlan plan) throws IOException {
        return new LocalCluster(directory(), plan, NodeLauncher.of(context), err());
    }

    /// The leader, as text for the user.
    static String describeLeader(Optional<String> leader) {
        return leader.map(name -> name + " leads").orElse("no leader: most nodes are down");
    }
}
