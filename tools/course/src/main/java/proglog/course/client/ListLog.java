package proglog.course.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import proglog.Deadline;
import proglog.course.Log;

/// The local log of a scripted server. For many threads.
final class ListLog implements Log {

    private final List<byte[]> records = new ArrayList<>(); // guarded by this

    @Override
    public synchronized long append(List<byte[]> values) {
        records.addAll(values);
        return end() - values.size();
    }

    @Override
    public synchronized Optional<byte[]> read(long offset) {
        boolean isThere = offset >= 0 && offset < end();
        return isThere ? Optional.of(records.get((int) offset)) : Optional.empty();
    }

    @Override
    public synchronized long end() {
        return records.size();
    }

    @Override
    public boolean await(long offset, Duration timeout) {
        return Deadline.after(timeout).poll(Duration.ofMillis(1), () -> offset < end());
    }

    synchronized List<String> texts() {
        return records.stream().map(value -> new String(value, UTF_8)).toList();
    }
}
