package mylog.node;

import java.io.Closeable;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.course.GossipNode;

/// Makes voters of the members that gossip has found, while this node leads.
public final class Admission {

    private static final Duration PERIOD = Duration.ofMillis(100);

    private Admission() {}

    /// What a node tells the others about itself.
    static String tag(ClusterNode node) {
        return node.raftAddress() + " " + node.rpcAddress();
    }

    /// Compares the two lists again and again. An event "joined" would not do: it may come during
    /// an election, or to a leader that dies before it has acted.
    static Closeable start(Consensus<?> raft, GossipNode gossip) {
        return Thread.ofVirtual().name("admission").start(() -> repeat(raft, gossip))::interrupt;
    }

    private static void repeat(Consensus<?> raft, GossipNode gossip) {
        try {
            while (true) {
                admit(raft, gossip.members());
                Thread.sleep(PERIOD);
            }
        } catch (InterruptedException _) {
            // The node stops.
        }
    }

    /// One round, for the tags of the living members by name.
    public static void admit(Consensus<?> raft, Map<String, String> members)
            throws InterruptedException {
        for (var member : members.entrySet()) {
            String[] addresses = member.getValue().split(" ");
            if (addresses.length == 2 && raft.leadership().isSelf()) {
                add(raft, new ClusterNode(member.getKey(), addresses[0], addresses[1]));
            }
        }
    }

    private static void add(Consensus<?> raft, ClusterNode node) throws InterruptedException {
        try {
            if (!raft.nodes().contains(node)) {
                raft.addVoter(node).get(); // Raft changes one voter at a time
            }
        } catch (ExecutionException failure) {
            System.err.println(node.name() + " is no voter yet: " + failure.getCause());
        }
    }
}
