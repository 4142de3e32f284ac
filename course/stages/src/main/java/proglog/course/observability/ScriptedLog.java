package proglog.course.observability;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import proglog.course.ListLog;
import proglog.course.Log;

/// A log in memory that does what a check says inside its next call. For many threads.
final class ScriptedLog implements Log {

    @FunctionalInterface
    interface Step {
        void run() throws IOException;
    }

    /// All calls but those of `end`.
    final List<String> calls = new CopyOnWriteArrayList<>();

    private final ListLog records = new ListLog();
    private final AtomicReference<Step> next = new AtomicReference<>(() -> {});
    private final AtomicInteger ends = new AtomicInteger();

    /// The number of all calls so far.
    int uses() {
        return calls.size() + ends.get();
    }

    /// Makes the empty log a long one.
    void lengthen() {
        records.from(ListLog.FAR);
    }

    /// Runs `step` at the start of the next call other than `end`, on its thread.
    void duringNext(Step step) {
        next.set(step);
    }

    @Override
    public long append(List<byte[]> values) throws IOException {
        begin("append(" + values.stream().map(Arrays::toString).toList() + ")");
        return records.append(values);
    }

    @Override
    public Optional<byte[]> read(long offset) throws IOException {
        begin("read(" + offset + ")");
        return records.read(offset);
    }

    @Override
    public long end() {
        ends.incrementAndGet();
        return records.end();
    }

    @Override
    public boolean await(long offset, Duration timeout) throws InterruptedException {
        try {
            begin("await(" + offset + ", " + timeout + ")");
        } catch (IOException _) {
            throw new InterruptedException(); // the one checked exception of await
        }
        return offset < records.end();
    }

    @Override
    public void close() throws IOException {
        begin("close()");
    }

    private void begin(String call) throws IOException {
        calls.add(call);
        next.getAndSet(() -> {}).run();
    }
}
