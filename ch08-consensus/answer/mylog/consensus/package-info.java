/// A log that several nodes agree on.
///
/// [ReplicatedLog] turns an append into a command and proposes it to Raft. When the command is
/// committed, [LogMachine] appends its values to the local log, on every node. All nodes apply the
/// same commands in the same order, so they count the same offsets.
///
/// Each record is stored twice, in Raft's log and in the local one. A snapshot holds all records. A
/// read is local, so a follower may lag.
@NullMarked
package mylog.consensus;

import org.jspecify.annotations.NullMarked;
