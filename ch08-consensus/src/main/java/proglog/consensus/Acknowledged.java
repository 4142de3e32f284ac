package proglog.consensus;

import proglog.OffsetRange;

/// An acknowledged append, and the leader that acknowledged it. Immutable.
///
/// @param offsets of its records
/// @param term the term of the leader
/// @param leader the name of the leader
public record Acknowledged(OffsetRange offsets, long term, String leader) {}
