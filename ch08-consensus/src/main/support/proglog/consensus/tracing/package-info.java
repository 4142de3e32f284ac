/// Chapter 6's trace of an append, on the leader and in replication. Start with [ReplicationSpans].
///
/// Internal: its types are public for `proglog.consensus`, not for programs.
@NullMarked
package proglog.consensus.tracing;

import org.jspecify.annotations.NullMarked;
