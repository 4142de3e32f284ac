/// Tells a cluster that has stalled from a machine that is slow.
///
/// A [proglog.torture.progress.Wait] goes on while it sees progress, so it needs no allowance for
/// the amount of work. It counts a stall in [proglog.torture.progress.GrantedTime], so it needs
/// none for the machine's load. [proglog.torture.progress.Patience] has the stalls that fail a run.
@NullMarked
package proglog.torture.progress;

import org.jspecify.annotations.NullMarked;
