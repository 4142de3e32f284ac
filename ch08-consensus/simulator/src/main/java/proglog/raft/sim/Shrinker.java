package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds out which steps of a failed run are needed for it to fail. Not thread-safe.
final class Shrinker {

    private FailedRun smallest;

    private Shrinker(FailedRun failure) {
        this.smallest = failure;
    }

    /// A failure of the same property, with as few steps as can be found by leaving some out.
    static FailedRun shrink(FailedRun failure) {
        if (Boolean.getBoolean("proglog.sim.unshrunk")) { // no one reads a mutant's story
            return failure;
        }
        Shrinker shrinker = new Shrinker(failure);
        shrinker.isEnough(
                failure.setup(), failure.steps().stream().filter(step -> !step.isQuiet()).toList());
        shrinker.leaveOutSteps();
        int before;
        do {
            before = shrinker.smallest.steps().size();
            shrinker.simplifySetup();
            shrinker.leaveOutSteps();
        } while (shrinker.smallest.steps().size() < before);
        return shrinker.smallest;
    }

    // First half of all steps at once, then a quarter, and at last one by one, from the end.
    private void leaveOutSteps() {
        int length = Math.max(1, smallest.steps().size() / 2);
        while (true) {
            boolean isSmaller = false;
            for (int end = smallest.steps().size(); end > 0; end -= length) {
                end = Math.min(end, smallest.steps().size());
                isSmaller |= isEnough(smallest.setup(), without(Math.max(0, end - length), end));
            }
            if (length > 1) {
                length /= 2;
            } else if (!isSmaller) {
                return;
            }
        }
    }

    private List<TimedStep> without(int from, int to) {
        List<TimedStep> left = new ArrayList<>(smallest.steps().subList(0, from));
        left.addAll(smallest.steps().subList(to, smallest.steps().size()));
        return left;
    }

    private boolean isEnough(Setup setup, List<TimedStep> steps) {
        Optional<FailedRun> failure = Replay.run(setup, steps, smallest.violation().property());
        failure.ifPresent(found -> smallest = found);
        return failure.isPresent();
    }

    private void simplifySetup() {
        for (Setup simpler : smallest.setup().simpler()) {
            isEnough(simpler, smallest.steps());
        }
    }
}
