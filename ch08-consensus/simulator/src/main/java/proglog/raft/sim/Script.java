package proglog.raft.sim;

import java.util.Optional;

/// A run that leaves nothing to chance.
interface Script {

    /// Returns what goes wrong, if anything does.
    Optional<FailedRun> run();

    /// The story of a script that does not fail.
    Story story();

    /// The story of what [#run] has returned.
    default Story story(FailedRun failure) {
        return Story.of(failure);
    }
}
