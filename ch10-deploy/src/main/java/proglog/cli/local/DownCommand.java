package proglog.cli.local;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import proglog.cli.node.ClusterDirectory;
import proglog.cli.node.ClusterFiles;
import proglog.cli.node.RunningNode;
import proglog.cli.terminal.CommandContext;
import proglog.text.VisibleText;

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
public final class DownCommand extends LocalCommand {

    @Option(
            names = "--delete",
            description =
                    "Also delete the records, the certificates and the server logs. Files that"
                            + " Proglog has not made stay.")
    private boolean deletes;

    public DownCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        ClusterDirectory directory = directory();
        ClusterFiles files = new ClusterFiles(directory);
        if (!files.isOurs()) {
            out().println("no cluster in " + directory.path());
            return ExitCode.OK;
        }
        String stopped;
        try (ClusterLock _ = ClusterLock.acquire(directory, err())) {
            stopped = stop(directory);
            if (deletes) {
                out().println(stopped + "; deleted " + describe(directory, files.delete()));
                return ExitCode.OK;
            }
        }
        new ClusterMove(context(), err()).run();
        out().println(stopped + "; data stays in " + directory().path());
        return ExitCode.OK;
    }

    private String stop(ClusterDirectory directory) throws IOException, InterruptedException {
        List<String> failures = new ArrayList<>();
        List<RunningNode> running =
                RunningNode.findAllToStop(
                        directory.nodesWithFiles(), failure -> failures.add(failure.getMessage()));
        LocalCluster.stop(running, err());
        int nodes = (int) running.stream().map(RunningNode::node).distinct().count();
        if (!failures.isEmpty()) {
            if (nodes > 0) {
                out().println(stopped(nodes) + "; data stays in " + directory.path());
            }
            throw new IOException(String.join("; ", failures));
        }
        return stopped(nodes);
    }

    private static String describe(ClusterDirectory directory, List<String> kept) {
        return kept.isEmpty()
                ? directory.path().toString()
                : "the cluster in %s, and kept what Proglog has not made: %s"
                        .formatted(directory.path(), VisibleText.line(String.join(", ", kept)));
    }

    private static String stopped(int nodes) {
        return switch (nodes) {
            case 0 -> "no node was running";
            case 1 -> "1 node has stopped";
            default -> nodes + " nodes have stopped";
        };
    }
}
