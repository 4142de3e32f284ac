/// The interface between a replicated log and its Raft engine. Read [Consensus] and [StateMachine]
/// first; [PeerNetwork] connects the nodes. Chapter 8 has the rest of this package.
@NullMarked
package proglog.consensus;

import org.jspecify.annotations.NullMarked;
