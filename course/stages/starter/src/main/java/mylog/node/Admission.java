package mylog.node;

import java.util.Map;
import proglog.consensus.Consensus;

/// Makes voters of the members that gossip has found.
public final class Admission {

    private Admission() {}

    /// One round: if this node leads, it adds each member that is no voter yet, and waits for that.
    ///
    /// @param members the tags of the living members by name; a tag is the Raft address, a space,
    ///   and the address for clients
    public static void admit(Consensus<?> raft, Map<String, String> members)
            throws InterruptedException {
        throw new UnsupportedOperationException("stage three-nodes");
    }
}
