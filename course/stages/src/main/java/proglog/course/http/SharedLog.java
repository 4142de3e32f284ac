package proglog.course.http;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import proglog.course.Log;

/// The log that a handler gets: it may be long, fail, and have other clients. For many threads.
final class SharedLog implements Log {

    volatile boolean isClosed;
    private final Log records;
    private final long first;
    private final AtomicReference<@Nullable IOException> failure = new AtomicReference<>();
    private volatile Runnable afterAnAppend = () -> {};

    /// @param first the offset that the first of `records` has here; those before it are empty
    SharedLog(Log records, long first) {
        this.records = records;
        this.first = first;
    }

    /// Lets the next append or read throw `next`. Returns whether the failure before it was thrown.
    boolean failOnce(@Nullable IOException next) {
        return failure.getAndSet(next) == null;
    }

    void afterAnAppend(Runnable others) {
        afterAnAppend = others;
    }

    @Override
    public long append(List<byte[]> values) throws IOException {
        failIfPlanned();
        long offset = first + records.append(values);
        afterAnAppend.run();
        return offset;
    }

    @Override
    public Optional<byte[]> read(long offset) throws IOException {
        failIfPlanned();
        return Optional.ofNullable(valueAt(offset));
    }

    /// Reads without a planned failure.
    byte @Nullable [] valueAt(long offset) {
        if (offset < first) {
            return offset < 0 ? null : new byte[0];
        }
        return Actor.unchecked(() -> records.read(offset - first)).orElse(null);
    }

    /// Appends as another client does.
    void appendForAnother() {
        var _ = Actor.unchecked(() -> records.append(Values.of("other")));
    }

    @Override
    public long end() {
        return first + records.end();
    }

    @Override
    public boolean await(long offset, Duration timeout) {
        return offset < end();
    }

    @Override
    public void close() {
        isClosed = true;
    }

    private void failIfPlanned() throws IOException {
        IOException planned = failure.getAndSet(null);
        if (planned != null) {
            throw planned;
        }
    }
}
