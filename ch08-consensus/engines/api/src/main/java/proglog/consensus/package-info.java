/// The interface between Raft and everything that is built on it, and the network between the
/// nodes. Start with [Consensus] and [StateMachine].
///
/// **An engine.** An [Engine] starts a [Consensus] under a state machine, from a [ConsensusConfig].
/// The voters are [ClusterNode]s, and [Leadership] names their leader. An engine may lend its
/// entries as a [CommandLog], so that records are stored only once.
///
/// **The network.** [PeerNetwork] carries the calls between the nodes of one cluster, by gRPC over
/// mutual TLS, and has a [PeerChannel] to each node. Entries may use a [PeerLink] instead, which
/// saves the CPU time of HTTP/2. A call from a node with another cluster id or [ClusterIdentity] is
/// rejected.
///
/// **Invariants.** A command is acknowledged when a majority of the voters has it on disk, and this
/// node has applied it. Every future completes within a bounded time. A state machine must be
/// deterministic.
///
/// **What it leaves out.** This module has no Raft implementation, and no log of records. The
/// engines are in `jraft`, `atomix` and `course` below this package, and chapter 8 adds the log to
/// it.
@NullMarked
package proglog.consensus;

import org.jspecify.annotations.NullMarked;
