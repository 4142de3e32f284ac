/// What all benchmarks share: rounds, figures, reports and child processes. Each command of
/// `./proglog bench` has a package below this one.
///
/// Start with [Bench] and its list of [Measurement]s, each of which returns [Figure]s.
@NullMarked
package proglog.bench;

import org.jspecify.annotations.NullMarked;
