package proglog.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/// `proglog down`: stops the local cluster.
@Command(
        name = "down",
        description = {
            "Stops all nodes of the local cluster after they have completed the"
                    + " requests in flight. Their data is kept for the next start."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all nodes are stopped",
            "1:a node could not be stopped, or another process uses the data to delete",
            "2:wrong usage"
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ./proglog down", "  ./proglog down --delete"})
final class DownCommand extends LocalCommand {

    @Option(
            names = "--delete",
            description = "Also delete the records, the certificates and the server logs.")
    private boolean deletes;

    DownCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!Files.exists(directory().path())) {
            out().println("no cluster in " + directory().path());
            return ExitCode.OK;
        }
        try (ClusterLock _ = ClusterLock.acquire(directory(), err())) {
            List<String> failures = new ArrayList<>();
            List<RunningNode> running =
                    RunningNode.findAllToStop(
                            directory().nodesWithFiles(),
                            failure -> failures.add(failure.getMessage()));
            LocalCluster.stop(running, err());
            int nodes = (int) running.stream().map(RunningNode::node).distinct().count();
            if (!failures.isEmpty()) {
                if (nodes > 0) {
                    out().println(stopped(nodes) + "; data stays in " + directory().path());
                }
                throw new IOException(String.join("; ", failures));
            }
            if (deletes) {
                directory().delete();
            }
            String what = deletes ? "; deleted " : "; data stays in ";
            out().println(stopped(nodes) + what + directory().path());
            return ExitCode.OK;
        }
    }

    private static String stopped(int nodes) {
        return switch (nodes) {
            case 0 -> "no node was running";
            case 1 -> "1 node has stopped";
            default -> nodes + " nodes have stopped";
        };
    }
}
