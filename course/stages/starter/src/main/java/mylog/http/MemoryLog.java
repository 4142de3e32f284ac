package mylog.http;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import proglog.course.Log;

/// A log in memory. Stage `list` makes it a list, stage `lock` makes it thread-safe, and stage
/// `waiting` lets a reader wait at its end. The lesson is `ch01-http-log/README.md`.
public final class MemoryLog implements Log {

    /// Adds a copy of each value at the end, and returns the offset of the first.
    @Override
    public long append(List<byte[]> values) {
        throw new UnsupportedOperationException("stage list");
    }

    /// A copy of the value at `offset`; empty if there is no record.
    @Override
    public Optional<byte[]> read(long offset) {
        throw new UnsupportedOperationException("stage list");
    }

    /// The offset that the next record will get.
    @Override
    public long end() {
        throw new UnsupportedOperationException("stage list");
    }

    /// Blocks, without polling, until there is a record at `offset`. Returns false if `timeout`
    /// passes first.
    @Override
    public boolean await(long offset, Duration timeout) throws InterruptedException {
        throw new UnsupportedOperationException("stage waiting");
    }
}
