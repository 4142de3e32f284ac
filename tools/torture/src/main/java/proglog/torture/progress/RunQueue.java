package proglog.torture.progress;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;
import proglog.Deadline;

/// Tells a [GrantedTime] how many threads are runnable on this machine. For many threads.
///
/// Linux's pressure stall information would only say that some thread waits for a core, which on
/// two cores is true for most of a run.
public final class RunQueue implements AutoCloseable {

    private static final Path LOAD = Path.of("/proc/loadavg");
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final GrantedTime time;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("run queue").unstarted(this::run);

    private RunQueue(GrantedTime time) {
        this.time = time;
    }

    /// Starts to sample, for a clock that is based on `elapsed`.
    public static RunQueue start(LongSupplier elapsed) {
        RunQueue queue = new RunQueue(new GrantedTime(elapsed));
        queue.thread.start();
        return queue;
    }

    /// The clock.
    public GrantedTime time() {
        return time;
    }

    private void run() {
        int cores = Runtime.getRuntime().availableProcessors();
        do {
            try {
                time.load(otherRunnable(Files.readString(LOAD)), cores);
            } catch (IOException _) { // without Linux's count, all elapsed time is granted
                time.load(0, cores);
            }
        } while (Deadline.never().pause(PAUSE));
    }

    /// The runnable threads in a line such as `0.20 0.18 0.12 3/80 11206`, without its reader.
    static int otherRunnable(String line) {
        return Integer.parseInt(line.split("[ /]", -1)[3]) - 1;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
