package mylog.node;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import proglog.course.Log;

/// Keeps the newest records in memory, and appends them to the files in large batches. Thread-safe.
///
/// It may only stand below Raft. A crash loses the buffer, but Raft has synced every command before
/// it is applied, and applies it again after the restart. A snapshot contains all records. If it
/// only referred to the files, they would have to be synced first.
final class BufferedLog implements Log {

    private static final int BUFFER_BYTES = 256 * 1024;
    private static final int RECORD_BYTES = 32; // in memory, besides the value

    private final Log files;
    private final List<byte[]> buffer = new ArrayList<>(); // guarded by this, like all below
    private long first; // the offset of the buffer's first record
    private long bytes;

    BufferedLog(Log files) {
        this.files = files;
        this.first = files.end();
    }

    @Override
    public synchronized long append(List<byte[]> values) throws IOException {
        if (bytes >= BUFFER_BYTES) {
            flush();
        }
        long offset = end();
        for (byte[] value : values) {
            buffer.add(value.clone());
            bytes += RECORD_BYTES + value.length;
        }
        notifyAll();
        return offset;
    }

    private void flush() throws IOException {
        if (!buffer.isEmpty()) {
            files.append(List.copyOf(buffer));
            first += buffer.size();
            buffer.clear();
            bytes = 0;
        }
    }

    @Override
    public Optional<byte[]> read(long offset) throws IOException {
        synchronized (this) {
            if (offset >= first) {
                return offset < end()
                        ? Optional.of(buffer.get((int) (offset - first)).clone())
                        : Optional.empty();
            }
        }
        return files.read(offset); // without the lock, so that a slow read delays no append
    }

    @Override
    public synchronized long end() {
        return first + buffer.size();
    }

    @Override
    public synchronized boolean await(long offset, Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        long limit = TimeUnit.NANOSECONDS.convert(timeout);
        for (long left = limit; offset >= end() && left > 0; ) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
            left = limit - (System.nanoTime() - start);
        }
        return offset < end();
    }

    @Override
    public synchronized void close() throws IOException {
        try (files) {
            flush();
        }
    }
}
