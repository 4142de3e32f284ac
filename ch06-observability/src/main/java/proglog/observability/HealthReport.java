package proglog.observability;

import java.util.List;

/// The results of the health checks.
///
/// @param checks in the order in which they were added
public record HealthReport(List<Finding> checks) {

    /// The result of one check.
    ///
    /// @param name of the check
    /// @param problem empty if the check holds
    public record Finding(String name, String problem) {

        /// Whether the check holds.
        public boolean holds() {
            return problem.isEmpty();
        }
    }

    /// Whether all checks hold.
    public boolean holds() {
        return checks.stream().allMatch(Finding::holds);
    }
}
