package proglog.course.layers;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import proglog.course.Log;

/// A log on a disk that takes 20 seconds for each append. For many threads.
record StalledLog(Log log) implements Log {

    private static final Duration STALL = Duration.ofSeconds(20);

    @Override
    public long append(List<byte[]> values) throws IOException {
        try {
            Thread.sleep(STALL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the disk stalled", e);
        }
        return log.append(values);
    }

    @Override
    public Optional<byte[]> read(long offset) throws IOException {
        return log.read(offset);
    }

    @Override
    public long end() {
        return log.end();
    }

    @Override
    public boolean await(long offset, Duration timeout) throws InterruptedException {
        return log.await(offset, timeout);
    }

    @Override
    public void close() throws IOException {
        log.close();
    }
}
