package proglog.cli.local;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import proglog.cli.node.ClusterDirectory;
import proglog.cli.node.ClusterFiles;
import proglog.cli.node.ClusterPlan;
import proglog.cli.node.NodeSearch;
import proglog.cli.terminal.CommandContext;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;

/// Moves a stopped cluster out of the build's directory `target`, where earlier versions kept it.
/// The caller does not hold the cluster's lock. Not thread-safe.
record ClusterMove(CommandContext context, PrintWriter err) {

    /// Does nothing if the cluster lies elsewhere or runs. One that cannot move stays in use.
    void run() throws IOException {
        ClusterDirectory former = new ClusterDirectory(context.clusterDirectory());
        if (!context.hasClusterInTarget() || !Files.isDirectory(former.path(), NOFOLLOW_LINKS)) {
            return;
        }
        // Windows renames no directory with an open file, so the lock is released first.
        try (ClusterLock _ = ClusterLock.acquire(former, err)) {
            if (NodeSearch.anyRuns(former.nodesWithFiles())) {
                return;
            }
        }
        ClusterDirectory next = new ClusterDirectory(context.usualClusterDirectory());
        try {
            if (PortableFiles.names(next.path()).equals(List.of("lock"))) {
                Files.delete(next.lock()); // which `down --delete` has left
            }
            ClusterFiles.deleteIfEmpty(next.path());
            PortableFiles.move(former.path(), next.path(), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            say(
                    "the cluster stays in %s, because it cannot move to %s: %s"
                            .formatted(former.path(), next.path(), failure));
            return;
        }
        link(former.path(), next.path());
        DurableFiles.syncDirectory(context.home());
        rewritePaths(next);
        say("moved the cluster from %s to %s".formatted(former.path(), next.path()));
    }

    // For the settings of the user's own clients, which name the certificates.
    private void link(Path former, Path next) {
        try {
            Files.createSymbolicLink(former, former.resolveSibling("").relativize(next));
        } catch (IOException | UnsupportedOperationException _) { // Windows needs a privilege
            say("change the paths in your clients' settings that begin with " + former);
        }
    }

    private static void rewritePaths(ClusterDirectory directory) throws IOException {
        ClusterPlan plan = directory.plan().orElseThrow();
        directory.writeSettings(plan);
        if (Files.exists(directory.kcatSettings())) {
            new KafkaClientFiles(directory, plan).write();
        }
    }

    private void say(String line) {
        err.println("proglog: " + line);
        err.flush();
    }
}
