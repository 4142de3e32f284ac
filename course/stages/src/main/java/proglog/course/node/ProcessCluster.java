package proglog.course.node;

import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import proglog.consensus.ClusterNode;
import proglog.consensus.EngineKind;

/// The processes of `./learn run 10`, for a program that decides by itself what happens to them.
/// For one thread at a time, but any thread may close it.
public final class ProcessCluster implements AutoCloseable {

    private final Processes processes;
    private final Observer observer;

    private ProcessCluster(Processes processes, Function<String, ManagedChannel> connect) {
        this.processes = processes;
        this.observer = new Observer(processes, connect);
    }

    /// Prepares the files in `folder`, and starts no node yet. The first node is the founder.
    ///
    /// @param connect opens a channel to a node's address for clients
    public static ProcessCluster open(
            NodeProgram program,
            List<ClusterNode> nodes,
            Path folder,
            Function<String, ManagedChannel> connect)
            throws IOException {
        Layout layout = new Layout(EngineKind.COURSE, folder, nodes);
        return new ProcessCluster(Processes.open(program, layout), connect);
    }

    /// The certificates of the cluster whose files are in `folder`.
    public static Path certificates(Path folder) {
        return Layout.certs(folder);
    }

    /// Starts these nodes on their files, and waits until they listen.
    public void start(List<ClusterNode> nodes) throws IOException {
        processes.start(nodes);
    }

    /// Ends these nodes without warning, and waits until they are gone.
    public void kill(List<ClusterNode> nodes) {
        processes.kill(nodes);
    }

    /// The process of `node`, if it runs.
    public Optional<Process> process(ClusterNode node) {
        return processes.process(node).filter(Process::isAlive);
    }

    /// Loses the messages of Raft from `node` to exactly the nodes `unreachable`, until the next
    /// call or the node's next start. Clients are not affected.
    public void cutLinks(ClusterNode node, List<ClusterNode> unreachable) throws IOException {
        Optional<Process> process = process(node);
        if (process.isPresent()) {
            OutputStream orders = process.get().getOutputStream();
            orders.write(CutLinks.line(unreachable));
            orders.flush();
        }
    }

    /// The one of `asked` that a majority of the cluster names as the leader, once all nodes are
    /// voters. The other nodes are not asked.
    public Optional<ClusterNode> leaderAmong(List<ClusterNode> asked) {
        return observer.leaderAmong(asked);
    }

    /// Throws, with what it has printed, if a node has ended that was not killed.
    public void requireRunning() throws IOException {
        processes.requireRunning();
    }

    /// Kills all nodes.
    @Override
    public void close() {
        processes.close();
        observer.close();
    }
}
