/// One log on several nodes. Read in this order: [Consensus] and [StateMachine] (`engines/api`),
/// which separate Raft from the log; [ReplicatedLog]; `BatchCommand`, the bytes of a command;
/// `LogStateMachine`, which counts offsets; `LeaderAppender`, which proposes each batch once;
/// `AppendRouter`, which routes to the leader; `ReadableOffsets`, what may be read; `VoterChange`
/// and `Voters`, which nodes vote. Programs use no class from `BatchCommand` on. [NodeCommand]
/// starts a node.
@NullMarked
package proglog.consensus;

import org.jspecify.annotations.NullMarked;
