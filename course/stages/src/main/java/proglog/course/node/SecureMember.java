package proglog.course.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.course.GossipNode;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;

/// The reader's secure node with a roster and admission around it, in the place of the reader's
/// `Main`. Thread-safe.
record SecureMember(ProbedNode node, GossipNode roster, Thread admission) implements RunningNode {

    private static final Duration PERIOD = Duration.ofMillis(100);

    static void main(String[] arguments) {
        System.exit(
                Launcher.run(
                        SecureMember.class,
                        SecureMember::start,
                        _ -> {
                            throw new IllegalArgumentException("this program is only a node");
                        },
                        arguments));
    }

    // A failed start ends the process, which closes what is open.
    private static SecureMember start(NodeConfig config) throws IOException {
        Path certs = ProcessCluster.certificates(config.folder().resolve("..").normalize());
        ProbedNode node = ReadersParts.startSecure(config, certs);
        ClusterNode self = config.self();
        String tag = self.raftAddress() + " " + self.rpcAddress();
        GossipNode roster = Roster.start(self.name(), config.gossipPort(), config.seeds(), tag);
        return new SecureMember(
                node,
                roster,
                Thread.ofVirtual().name("admission").start(() -> admit(node, roster)));
    }

    private static void admit(ProbedNode node, GossipNode roster) {
        try {
            while (Deadline.never().pause(PERIOD)) {
                ReadersParts.admit(node.raft(), roster.members());
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public CompletableFuture<String> failure() {
        return node.failure();
    }

    @Override
    public void close() throws IOException {
        try (node;
                roster) {
            admission.interrupt();
        }
    }
}
