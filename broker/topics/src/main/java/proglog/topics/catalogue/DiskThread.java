package proglog.topics.catalogue;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.background.BackgroundThread;

/// A background thread whose work uses the disk, and so may hang. It is a platform thread, because
/// a hung disk would block a virtual thread's carrier. Thread-safe.
public record DiskThread(String name, BackgroundThread thread) {

    private static final Logger logger = LoggerFactory.getLogger(DiskThread.class);

    public static DiskThread start(String name, BackgroundThread.Work work) {
        var thread = new BackgroundThread(Thread.ofPlatform().daemon().name(name), work);
        thread.start();
        return new DiskThread(name, thread);
    }

    /// Interrupts the thread, and abandons it unless it ends within `patience`.
    public void close(Duration patience) {
        // Even the interrupt can block: it closes the file channel that the thread is using.
        Thread closing = Thread.ofPlatform().daemon().name(name + "-close").start(thread::close);
        Uninterruptibles.joinUninterruptibly(closing, patience);
        if (closing.isAlive()) {
            logger.warn("the node stops without its thread {}, which hangs; check the disk", name);
        }
    }
}
