package proglog.bench.partitions;

import java.util.List;
import java.util.Map;

/// What a run found out about one system. Immutable.
///
/// @param name with its version, if that is known
/// @param figures those that could be measured
/// @param notes what a reader needs to know to judge the figures
/// @param failures the waits that reached their limits, and the calls that failed
record SystemResult(
        String name, Map<Metric, Double> figures, List<String> notes, List<String> failures) {}
