package proglog.course.http;

import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// The values "a1" and "a2". The thread that takes the second one stops until [#close], as if the
/// operating system had given its processor to another thread.
final class PausingBatch extends AbstractList<byte[]> implements AutoCloseable {

    private final List<byte[]> values = Values.of("a1", "a2");
    private final CountDownLatch paused = new CountDownLatch(1);
    private final CountDownLatch resumed = new CountDownLatch(1);

    @Override
    public byte[] get(int index) {
        if (index == 1) {
            paused.countDown();
            try {
                var _ = resumed.await(30, TimeUnit.SECONDS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
        return values.get(index);
    }

    @Override
    public int size() {
        return values.size();
    }

    /// Waits until `appender` has stopped here, or has ended.
    void awaitPause(Actor<?> appender) throws InterruptedException {
        for (int i = 0; i < 500 && !appender.isDone(); i++) {
            if (paused.await(10, TimeUnit.MILLISECONDS)) {
                return;
            }
        }
    }

    @Override
    public void close() {
        resumed.countDown();
    }
}
