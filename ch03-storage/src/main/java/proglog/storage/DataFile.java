package proglog.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/// An open file, read and written at positions. Thread-safe.
public interface DataFile extends Closeable {

    /// Reads `count` bytes at `position` into `target`, beginning at `target[from]`. Throws an
    /// `EOFException` when the file ends before.
    void read(byte[] target, int from, int count, long position) throws IOException;

    /// Writes all remaining bytes of `source` at `position`.
    void write(ByteBuffer source, long position) throws IOException;

    /// Syncs everything written so far to the disk.
    void force() throws IOException;

    /// Shortens the file to `size` bytes.
    void truncate(long size) throws IOException;

    /// The size of the file in bytes.
    long size() throws IOException;
}
