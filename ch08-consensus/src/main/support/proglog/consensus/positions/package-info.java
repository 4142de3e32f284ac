/// The positions that consumers save in the cluster. Start with [PositionCommand].
///
/// Internal: its types are public for `proglog.consensus`, not for programs.
@NullMarked
package proglog.consensus.positions;

import org.jspecify.annotations.NullMarked;
