/// The calls between the members of Raft groups. Start with [PeerRpcClient], which calls
/// [PeerRpcServer]. [JRaftOptions] sets JRaft's options, and is how that client gets its network.
///
/// **Transport.** Entries use a link, which is one TLS socket for all groups ([LinkTransport]).
/// Heartbeats, votes and snapshots use gRPC ([GrpcTransport]). [RpcStream] matches responses to
/// calls, and [RpcFrame] and [ControlBatch] have the formats. [ControlStreams] merges the
/// heartbeats of many groups, and [CommitIndexNotifier] sends a commit index that no entry will
/// carry.
///
/// **Catching up.** [FollowerProgress] tracks a follower that catches up. [CatchUpThrottle] leaves
/// room for appends, and [CatchUpMargin] says when a node is close enough to become a voter.
///
/// **Conflicts.** [Conflicts] rejects a leader that would replace committed entries. [CommitMark]
/// remembers across a restart what is committed, and [Fingerprint] tells two entries of the same
/// index and term apart.
///
/// **Invariants.**
///
/// - Periodic heartbeats and votes never share a stream with entries, and so never wait behind
///   them.
/// - A stream sends its calls in order. Its formats must stay, because nodes of different versions
///   exchange them.
/// - A leader keeps entries for a follower only while that follower advances.
/// - No entry that this node knows to be committed is replaced, even if another voter has lost its
///   disk.
@NullMarked
package proglog.consensus.jraft.rpc;

import org.jspecify.annotations.NullMarked;
