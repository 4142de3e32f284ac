package proglog.raft.sim;

/// A step and when it happens, in virtual time. Immutable.
record TimedStep(long millis, ClusterStep step) {

    /// Whether it is a tick without an effect.
    boolean isQuiet() {
        return step instanceof ClusterStep.Tick;
    }
}
