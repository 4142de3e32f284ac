package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;

/// A run that ended with something wrong. Immutable.
///
/// @param steps what happened until then
/// @param recovery what happened after everything had been put in order, if the cluster has not
///   recovered
/// @param violation what was wrong
record FailedRun(
        Setup setup, List<TimedStep> steps, List<TimedStep> recovery, PropertyViolation violation) {

    static FailedRun of(
            Setup setup,
            List<TimedStep> steps,
            List<TimedStep> recovery,
            PropertyViolation violation) {
        if (violation.property() == RaftProperty.RECOVERY) {
            return new FailedRun(setup, List.copyOf(steps), List.copyOf(recovery), violation);
        }
        List<TimedStep> all = new ArrayList<>(steps);
        all.addAll(recovery);
        return new FailedRun(setup, List.copyOf(all), List.of(), violation);
    }
}
