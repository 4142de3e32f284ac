package proglog.raft;

/// What servers send each other: the paper's RPCs, with request and reply as separate messages.
///
/// The network may lose, delay, repeat and reorder them. Immutable.
public sealed interface Message {

    /// The sender's currentTerm.
    long term();

    /// The server that sent it.
    String from();

    /// Asks another server for something.
    sealed interface Request extends Message
            permits AppendEntries, InstallSnapshot, PreVote, ReadIndex, RequestVote, TimeoutNow {}

    /// Answers a request.
    sealed interface Reply extends Message
            permits AppendEntries.Reply,
                    InstallSnapshot.Reply,
                    PreVote.Reply,
                    ReadIndex.Reply,
                    RequestVote.Reply {}
}
