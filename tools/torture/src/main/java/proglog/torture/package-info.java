/// Tests a cluster of processes under faults, and checks that it keeps its promises.
///
/// Start with [proglog.torture.FaultKind] for the faults, [proglog.torture.Checker] for the
/// promises, and [proglog.torture.TortureRun] for the whole. Kafka's transactions have a package of
/// their own, and so have the waits.
@NullMarked
package proglog.torture;

import org.jspecify.annotations.NullMarked;
