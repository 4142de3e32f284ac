package proglog.torture;

/// A promise that was broken. Immutable.
///
/// @param promise the promise
/// @param evidence what was observed
record Violation(String promise, String evidence) {}
