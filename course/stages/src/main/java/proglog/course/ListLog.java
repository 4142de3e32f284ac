package proglog.course;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A node's local log, in memory, so that no check depends on the reader's chapter 3. After `close`
/// it rejects appends, reads and waits, and a check can still look at its records. For many
/// threads.
public final class ListLog implements Log {

    /// An offset beyond 32 bits, at which a check lets a long log begin.
    public static final long FAR = 5_000_000_000L;

    private final List<byte[]> records = new ArrayList<>();
    private long first; // the offset of the first of `records`
    private boolean isFull;
    private boolean wasClosed;

    public ListLog(String... texts) {
        List.of(texts).forEach(text -> records.add(text.getBytes(UTF_8)));
    }

    /// Moves the records so that the first has this offset. Each record before it reads "old".
    public synchronized ListLog from(long offset) {
        first = offset;
        return this;
    }

    @Override
    public synchronized long append(List<byte[]> values) throws IOException {
        requireOpen();
        if (values.isEmpty()) {
            throw new Story(
                    "Log.append was called with no value, and it takes one or more.",
                    List.of(),
                    "Append nothing if the log has all values of a command or a snapshot.");
        }
        if (isFull) {
            throw new IOException("No space left on device");
        }
        long offset = end();
        values.forEach(value -> records.add(value.clone()));
        notifyAll();
        return offset;
    }

    @Override
    public synchronized Optional<byte[]> read(long offset) {
        requireOpen();
        if (offset < 0 || offset >= end()) {
            return Optional.empty();
        }
        return Optional.of(
                offset < first
                        ? "old".getBytes(UTF_8)
                        : records.get((int) (offset - first)).clone());
    }

    @Override
    public synchronized long end() {
        return first + records.size();
    }

    @Override
    public synchronized boolean await(long offset, Duration timeout) throws InterruptedException {
        requireOpen();
        long deadline = System.nanoTime() + NANOSECONDS.convert(timeout);
        while (offset >= end() && deadline - System.nanoTime() > 0) {
            NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        return offset < end();
    }

    @Override
    public synchronized void close() {
        wasClosed = true;
    }

    private void requireOpen() {
        if (wasClosed) {
            throw new IllegalStateException("the log is closed");
        }
    }

    public synchronized boolean wasClosed() {
        return wasClosed;
    }

    public synchronized List<String> texts() {
        return records.stream().map(value -> new String(value, UTF_8)).toList();
    }

    /// Every later append fails.
    public synchronized void fill() {
        isFull = true;
    }
}
