package mylog.http;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import proglog.course.Log;

/// A list. Not thread-safe: stage `lock` shows why.
public final class MemoryLog implements Log {

    private final List<byte[]> records = new ArrayList<>();

    @Override
    public long append(List<byte[]> values) {
        long first = end();
        for (byte[] value : values) {
            records.add(value.clone()); // the caller may use its array again
        }
        return first;
    }

    @Override
    public Optional<byte[]> read(long offset) {
        if (offset < 0 || offset >= end()) {
            return Optional.empty();
        }
        return Optional.of(records.get((int) offset).clone());
    }

    @Override
    public long end() {
        return records.size();
    }

    @Override
    public boolean await(long offset, Duration timeout) throws InterruptedException {
        throw new UnsupportedOperationException("stage waiting");
    }
}
