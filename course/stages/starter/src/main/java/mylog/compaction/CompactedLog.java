package mylog.compaction;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import proglog.course.storage.KeyedLog;
import proglog.course.storage.KeyedRecord;

/// A log with keys, stored in your `FileLog`. The lesson is `ch03-storage/compaction/README.md`.
public final class CompactedLog implements KeyedLog {

    /// Opens the log in `directory`, or creates it. Pass `segmentBytes` on to `FileLog.open`.
    public static CompactedLog open(Path directory, int segmentBytes) throws IOException {
        throw new UnsupportedOperationException("stage compaction");
    }

    /// Appends a record and returns its offset. A record without a value is a tombstone.
    @Override
    public long append(String key, Optional<String> value) throws IOException {
        throw new UnsupportedOperationException("stage compaction");
    }

    /// The first record at or after `offset`; empty if there is none.
    @Override
    public Optional<KeyedRecord> readFrom(long offset) throws IOException {
        throw new UnsupportedOperationException("stage compaction");
    }

    /// Removes superseded records, and the tombstones whose offset is below `horizon`.
    @Override
    public void compact(long horizon) throws IOException {
        throw new UnsupportedOperationException("stage compaction");
    }

    /// Closes every file that is open.
    @Override
    public void close() throws IOException {
        throw new UnsupportedOperationException("stage compaction");
    }
}
