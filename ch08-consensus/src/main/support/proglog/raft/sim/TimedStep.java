package proglog.raft.sim;

/// A step and when it happens, in virtual time. Immutable.
record TimedStep(long millis, ClusterStep step) {}
