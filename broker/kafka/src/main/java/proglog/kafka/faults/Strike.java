package proglog.kafka.faults;

/// A fault that has struck, in words for the author of an application. Immutable.
///
/// @param what one line
/// @param meaning what a correct application does about it; empty for a user's own rule
public record Strike(String what, String meaning) {}
