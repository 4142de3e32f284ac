package proglog.torture;

/// A fault that is over. Immutable. Times are nanoseconds since the start of the run.
///
/// @param fault the fault
/// @param start when its episode began
/// @param reverted when all faults of its episode were reverted
/// @param end when the cluster had recovered
record FinishedFault(Fault fault, long start, long reverted, long end) {}
