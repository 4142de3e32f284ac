package proglog.course.node;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import proglog.Deadline;
import proglog.consensus.ClusterNode;

/// Keeps a cluster running: it says who leads, and starts a killed node again. For one thread only.
final class Supervisor {

    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration DOWNTIME = Duration.ofSeconds(10);
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private final Processes processes;
    private final Layout layout;
    private final PrintStream out;
    private final Map<ClusterNode, Deadline> restarts = new HashMap<>();
    private Optional<ClusterNode> leader = Optional.empty();
    private Deadline complaint = Deadline.never();

    Supervisor(Processes processes, Layout layout, PrintStream out) {
        this.processes = processes;
        this.layout = layout;
        this.out = out;
    }

    /// Runs until the thread is interrupted.
    ///
    /// @throws IOException if a node fails, which a restart would not mend
    void run() throws IOException {
        start(layout.nodes());
        String addresses =
                layout.nodes().stream()
                        .map(ClusterNode::rpcAddress)
                        .collect(Collectors.joining(","));
        out.println("clients use --addr proglog:///" + addresses);
        complaint = Deadline.after(SILENCE);
        try (Observer observer = new Observer(processes)) {
            do {
                for (ClusterNode node : layout.nodes()) {
                    keepRunning(node);
                }
                tell(observer.leader());
            } while (Deadline.never().pause(POLL));
        }
    }

    private void start(List<ClusterNode> nodes) throws IOException {
        processes.start(nodes);
        for (ClusterNode node : nodes) {
            out.printf("%s listens on %s%s%n", node.name(), node.rpcAddress(), pid(node));
        }
    }

    private void keepRunning(ClusterNode node) throws IOException {
        Optional<Process> ended = processes.process(node).filter(process -> !process.isAlive());
        if (ended.isPresent()) {
            if (ended.get().exitValue() == NodeProcess.FAILED) {
                processes.requireRunning(); // throws, with what the node has printed
            }
            processes.kill(List.of(node));
            restarts.put(node, Deadline.after(DOWNTIME));
            out.printf(
                    "%s has ended, and starts again in %s s%n", node.name(), DOWNTIME.toSeconds());
        } else if (restarts.getOrDefault(node, Deadline.never()).hasPassed()) {
            restarts.remove(node);
            start(List.of(node));
        }
    }

    private void tell(Optional<ClusterNode> now) {
        if (!now.equals(leader)) {
            now.ifPresent(node -> out.printf("%s leads%s%n", node.name(), pid(node)));
            complaint = now.isPresent() ? Deadline.never() : Deadline.after(SILENCE);
            leader = now;
        } else if (complaint.hasPassed()) {
            out.printf(
                    "no leader has all nodes as voters yet; the nodes' output is in %s%n",
                    layout.folder());
            complaint = Deadline.never();
        }
    }

    private String pid(ClusterNode node) {
        return processes.process(node).map(process -> ", pid " + process.pid()).orElse("");
    }
}
