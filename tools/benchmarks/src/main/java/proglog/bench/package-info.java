/// Measures the logs against the raw limits of the same machine in the same run.
///
/// Start with [StorageBench] and its list of [Measurement]s, each of which returns [Figure]s. The
/// JMH classes answer one question each.
@NullMarked
package proglog.bench;

import org.jspecify.annotations.NullMarked;
