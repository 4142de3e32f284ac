package proglog.course;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A list of records that only grows. A record's place in the list is its *offset*, from 0 on. For
/// many threads.
public interface Log extends Closeable {

    /// Appends `values`, one or more, at consecutive offsets, and returns the first offset.
    ///
    /// When it returns, the records are *acknowledged*: every later read finds them. When it
    /// throws, some of them may have been stored.
    long append(List<byte[]> values) throws IOException;

    /// The value at `offset`; empty if the log has no record there.
    Optional<byte[]> read(long offset) throws IOException;

    /// The offset after the last record that can be read.
    long end();

    /// Waits until the record at `offset` can be read. Returns false if `timeout` passes first.
    boolean await(long offset, Duration timeout) throws InterruptedException;

    /// Appends one value and returns its offset.
    default long append(byte[] value) throws IOException {
        return append(List.of(value));
    }

    /// Releases what the log holds. A log in memory holds nothing.
    @Override
    default void close() throws IOException {}
}
