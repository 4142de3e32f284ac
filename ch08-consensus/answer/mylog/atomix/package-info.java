/// The log on Atomix's own API, without an adapter.
///
/// Each server applies operations to a [MachineService], and an [AtomixClient] sends them through a
/// session. An append is a command, which Raft replicates. Asking for the end is a query, which one
/// server answers.
@NullMarked
package mylog.atomix;

import org.jspecify.annotations.NullMarked;
