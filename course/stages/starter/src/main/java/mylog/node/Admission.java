package mylog.node;

import java.util.Map;
import proglog.consensus.Consensus;

/// Adds the members that gossip has discovered to Raft's voters.
public final class Admission {

    private Admission() {}

    /// Runs one round: if this node is the leader, it adds each member that is not a voter yet, and
    /// waits for the change.
    ///
    /// @param members the tags of the live members by name; a tag is the Raft address, a space, and
    ///   the address for clients
    public static void admit(Consensus<?> raft, Map<String, String> members)
            throws InterruptedException {
        throw new UnsupportedOperationException("stage three-nodes");
    }
}
