package proglog.cli.local;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;
import proglog.cli.node.LocalNode;
import proglog.cli.node.RunningNode;
import proglog.cli.terminal.CommandContext;

/// `proglog start`: restarts a node that was killed.
@Command(
        name = "start",
        description = "Restarts a node of the local cluster with its data.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:it runs",
            "1:a port is in use, or the node cannot start",
            "2:wrong usage, no such node, or a variable with another setting than the cluster's"
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./proglog start 0", "  ./proglog start node-2"})
public final class StartCommand extends LocalCommand {

    @Parameters(paramLabel = "<i>", description = "Number or name of the node.")
    private String which = "";

    public StartCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        LocalNode node = node(which);
        try (ClusterLock _ = ClusterLock.acquire(directory(), err())) {
            ClusterVariables.of(context(), Optional.empty()).requireInEffect(plan());
            if (RunningNode.find(node).isPresent()) {
                out().println(node.name() + " is running already");
                return ExitCode.OK;
            }
            Optional<String> leader = cluster(plan()).start(List.of(node));
            out().printf("%s is up; %s%n", node.name(), describeLeader(leader));
            out().flush();
            return ExitCode.OK;
        }
    }
}
