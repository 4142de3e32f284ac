package proglog.console;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.Deadline;
import proglog.InMemoryLog;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;

/// A log in memory whose reads and appends a test can watch, or make fail.
final class ScriptedLog implements CommitLog {

    final List<Consistency> reads = new ArrayList<>();

    /// The first offset, as retention would move it.
    long first;

    Optional<RuntimeException> rejection = Optional.empty();

    private final InMemoryLog log = new InMemoryLog();

    /// Appends `count` records of `bytes` each.
    ScriptedLog fill(int count, int bytes) {
        var _ = log.append(Collections.nCopies(count, Bytes.wrap(new byte[bytes])));
        return this;
    }

    @Override
    public OffsetRange append(Batch batch, Deadline deadline) {
        if (rejection.isPresent()) {
            throw rejection.get();
        }
        return log.append(batch, Deadline.never()); // a busy machine may miss the caller's
    }

    @Override
    public LogRecord read(long offset, Consistency consistency, Deadline deadline) {
        reads.add(consistency);
        return log.read(offset, consistency, deadline);
    }

    @Override
    public OffsetRange offsets() {
        return new OffsetRange(first, log.offsets().next());
    }

    @Override
    public long offsetAt(Instant time) {
        return log.offsetAt(time);
    }

    @Override
    public LogCursor follow(long offset) {
        if (offset < first) {
            throw new OffsetOutOfRangeException(offset, offsets());
        }
        return log.follow(offset);
    }

    @Override
    public void close() {}
}
