package mylog.node;

import java.util.Set;
import proglog.consensus.Consensus;
import proglog.course.node.Census;

/// What a node with an empty disk does, and what the leader does about such a node.
public final class Founding {

    private Founding() {}

    /// The next step of the node `self`, whose disk is empty.
    public static Census.Step decide(String self, Census census) {
        throw new UnsupportedOperationException("stage empty-disks");
    }

    /// Runs one round on the leader: removes the voters in `empty`, which report an empty disk.
    public static void forget(Consensus<?> raft, Set<String> empty) throws InterruptedException {
        throw new UnsupportedOperationException("stage empty-disks");
    }
}
