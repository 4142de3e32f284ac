package proglog.course.storage;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;

/// A log whose records have keys, and which compaction leaves with gaps. For one thread at a time.
public interface KeyedLog extends Closeable {

    /// Appends a record durably and returns its offset. A record without a value is a tombstone.
    long append(String key, Optional<String> value) throws IOException;

    /// The first record at or after `offset`; empty if there is none.
    Optional<KeyedRecord> readFrom(long offset) throws IOException;

    /// Removes every record that a later record of its key supersedes, and every tombstone whose
    /// offset is below `horizon`. The last record of the log may stay.
    void compact(long horizon) throws IOException;
}
