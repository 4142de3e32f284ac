package proglog.consensus.jraft.log;

import java.nio.ByteBuffer;

/// An entry to be appended. The content of its payload's buffer must not change any more.
///
/// @param index one past the last index
/// @param term the term in which it was proposed
/// @param kind the kind of entry
/// @param payload its content, from the buffer's position to its limit
public record NewEntry(long index, long term, EntryKind kind, ByteBuffer payload) {}
