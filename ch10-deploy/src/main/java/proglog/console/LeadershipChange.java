package proglog.console;

/// A change of leader, as observed by this node. Immutable.
///
/// @param at when, in milliseconds since 1970
/// @param term the term at that time
/// @param leader the leader, or empty if none is known
record LeadershipChange(long at, long term, String leader) {}
