package mylog.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import proglog.course.Log;

/// A log in files. You write it in the stages of `ch03-storage/README.md`. The file format is
/// yours, and you may add any class.
///
/// Access files only through `folder.resolve(name)`, `Files` and `FileChannel`: in the checks,
/// `folder` is on a simulated disk.
public final class FileLog implements Log {

    /// Opens the log in `folder`, with all records that were appended before. Creates the directory
    /// if it is missing. Ignore `segmentBytes` until stage `segments`.
    public static FileLog open(Path folder, int segmentBytes) throws IOException {
        throw new UnsupportedOperationException("stage file");
    }

    /// Writes the values to the file, and returns the offset of the first one.
    @Override
    public long append(List<byte[]> values) throws IOException {
        throw new UnsupportedOperationException("stage file");
    }

    /// The value at `offset`; empty if the log has no record there.
    @Override
    public Optional<byte[]> read(long offset) throws IOException {
        throw new UnsupportedOperationException("stage file");
    }

    /// The offset after the last record that can be read.
    @Override
    public long end() {
        throw new UnsupportedOperationException("stage file");
    }

    /// Blocks until the record at `offset` can be read, as in chapter 1.
    @Override
    public boolean await(long offset, Duration timeout) throws InterruptedException {
        throw new UnsupportedOperationException("stage file");
    }

    /// Closes every file that is open.
    @Override
    public void close() throws IOException {
        throw new UnsupportedOperationException("stage file");
    }
}
