package proglog.kafka.faults;

/// A fault that has struck, in words for the author of an application. Immutable.
///
/// @param what one line
/// @param meaning what the application must be ready for; empty if that is nothing, and for a rule
public record Strike(String what, String meaning) {}
