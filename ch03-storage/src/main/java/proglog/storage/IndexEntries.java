package proglog.storage;

import java.nio.ByteBuffer;

/// Consecutive entries of an index in memory, or in the mapped file. An entry is the offset of the
/// frame's first record, relative to the segment's base (4 bytes), and the frame's position (8
/// bytes), both big-endian.
///
/// @param first number of the first one
record IndexEntries(int first, ByteBuffer bytes) {

    static IndexEntries inMemory(int first, int capacity) {
        return new IndexEntries(first, ByteBuffer.allocate(capacity * Index.ENTRY_BYTES));
    }

    int capacity() {
        return bytes.capacity() / Index.ENTRY_BYTES;
    }

    int relativeOffset(int number) {
        return bytes.getInt((number - first) * Index.ENTRY_BYTES);
    }

    long position(int number) {
        return bytes.getLong((number - first) * Index.ENTRY_BYTES + Integer.BYTES);
    }

    void put(int number, int relativeOffset, long position) {
        int at = (number - first) * Index.ENTRY_BYTES;
        bytes.putInt(at, relativeOffset).putLong(at + Integer.BYTES, position);
    }
}
