/// The ways of an append to the leader, and of its acknowledgement back. `AppendRouter` chooses the
/// way. Start with [Forwarding].
///
/// Internal: its types are public for `proglog.consensus`, not for programs.
@NullMarked
package proglog.consensus.routing;

import org.jspecify.annotations.NullMarked;
