package proglog.cli.local;

import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;
import proglog.cli.node.LocalNode;
import proglog.cli.node.RunningNode;
import proglog.cli.terminal.CommandContext;

/// `proglog kill`: kills a node, as a power cut would.
@Command(
        name = "kill",
        description = "Kills a node of the local cluster, as kill -9 does.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the node was killed",
            "1:the node was not running",
            "2:wrong usage, no such node"
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./proglog kill 0", "  ./proglog kill node-2"})
public final class KillCommand extends LocalCommand {

    @Parameters(paramLabel = "<i>", description = "Number or name of the node.")
    private String which = "";

    public KillCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        LocalNode node = node(which);
        try (ClusterLock _ = ClusterLock.acquire(directory(), err())) {
            Optional<RunningNode> running = RunningNode.find(node);
            if (running.isEmpty()) {
                throw new IOException(node.name() + " is not running");
            }
            running.get().kill();
            out().println("killed " + node.name());
            return ExitCode.OK;
        }
    }
}
