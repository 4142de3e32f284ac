package proglog.raft.sim;

import proglog.raft.Message;

/// One thing that happens in a simulated cluster. Immutable.
///
/// What is lost or late needs no step of its own: it is a message that is never delivered, or a
/// timer that runs out before it.
sealed interface ClusterStep {

    /// The server that it happens to.
    String server();

    /// The server's timer runs out.
    record Wake(String server) implements ClusterStep {}

    /// A server that counts ticks gets one, and does nothing. Stories leave these out. A tick with
    /// an effect is noted as a [Wake], which for such a server is as many ticks as it takes.
    record Tick(String server) implements ClusterStep {}

    /// A message arrives, perhaps once more.
    record Deliver(String server, Message message) implements ClusterStep {}

    /// The server's disk has stored the oldest output that it was given.
    record Sync(String server) implements ClusterStep {}

    /// The server loses what is not on its disk.
    ///
    /// @param survivors how many of the writes under way reached the disk all the same
    record Crash(String server, int survivors) implements ClusterStep {}

    /// The server comes back with what is on its disk.
    record Restart(String server) implements ClusterStep {}

    /// A server that was removed from the voters starts again with an empty disk.
    record ReplaceDisk(String server) implements ClusterStep {}

    /// A client asks the server to append the next value.
    record Append(String server) implements ClusterStep {}

    /// A client proposes a command of so many zeros, which is no value and changes no state.
    record Propose(String server, int bytes) implements ClusterStep {}

    /// A client asks the server how long the log is.
    record Read(String server) implements ClusterStep {}

    /// The host stores a snapshot of the state machine, and does not tell the server yet.
    record SaveState(String server) implements ClusterStep {}

    /// The server replaces its log by a snapshot: by the one that the host has stored earlier, if
    /// it has not been told of that.
    record TakeSnapshot(String server) implements ClusterStep {}

    /// An operator asks the server to give another one a vote.
    record AddVoter(String server, String voter) implements ClusterStep {}

    /// An operator asks the server to take the vote of another one, or its own.
    record RemoveVoter(String server, String voter) implements ClusterStep {}

    /// An operator asks the server to hand leadership over.
    record Transfer(String server, String target) implements ClusterStep {}
}
