package proglog.cli.node;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import proglog.Deadline;

/// A node of a local cluster and its process. Not thread-safe.
///
/// @param node the node
/// @param process its process
public record RunningNode(LocalNode node, ProcessControl process) {

    /// A node drains for ten seconds at most.
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final Duration LIMIT = Duration.ofMinutes(1);

    public static Optional<RunningNode> find(LocalNode node) throws IOException {
        return NodeSearch.processOf(node)
                .map(process -> new RunningNode(node, ProcessControl.of(process)));
    }

    /// The running nodes among `nodes`.
    public static List<RunningNode> findAll(List<LocalNode> nodes) throws IOException {
        List<RunningNode> running = new ArrayList<>();
        for (LocalNode node : nodes) {
            find(node).ifPresent(running::add);
        }
        return running;
    }

    /// All processes of `nodes`, for a caller that stops them: see [NodeSearch#allToStop].
    public static List<RunningNode> findAllToStop(
            List<LocalNode> nodes, Consumer<IOException> failures) {
        return NodeSearch.allToStop(nodes, failures).entrySet().stream()
                .map(found -> new RunningNode(found.getValue(), ProcessControl.of(found.getKey())))
                .toList();
    }

    /// Starts the node; does not wait until it is ready.
    public static RunningNode start(LocalNode node, NodeLauncher launcher) throws IOException {
        Files.createDirectories(node.folder());
        Process process = launcher.start(node, new PidFile(node.pidFile()).issueTicket());
        return new RunningNode(node, ProcessControl.of(process.toHandle()));
    }

    /// Waits until the node has stopped after SIGTERM, and kills it if it does no more work, or
    /// after a minute. Returns whether it was killed.
    public boolean awaitStop() throws IOException, InterruptedException {
        Deadline limit = Deadline.after(LIMIT);
        boolean isStopped;
        Duration used;
        do {
            used = cpuTime();
            isStopped = process.awaitExit(TIMEOUT);
        } while (!isStopped && cpuTime().compareTo(used) > 0 && !limit.hasPassed());
        kill();
        return !isStopped;
    }

    private Duration cpuTime() {
        return ProcessHandle.of(process.pid())
                .flatMap(handle -> handle.info().totalCpuDuration())
                .orElse(Duration.ZERO);
    }

    /// Sends SIGKILL, and waits until the process has ended.
    public void kill() throws IOException {
        process.kill();
        var _ = new PidFile(node.pidFile()).delete();
    }
}
