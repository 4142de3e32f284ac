package proglog.consensus.course;

import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import proglog.raft.RaftCore;

/// What happens to Raft, in order: any thread adds, and Raft's thread takes. Thread-safe.
final class RaftInputs {

    private final BlockingQueue<Consumer<RaftCore>> queue = new LinkedBlockingQueue<>();
    private volatile boolean isClosed; // set once, by close

    /// Tells Raft something soon.
    void add(Consumer<RaftCore> input) {
        if (!isClosed) {
            queue.add(input);
        }
    }

    /// Waits for an input, at most this long.
    Optional<Consumer<RaftCore>> await(long millis) throws InterruptedException {
        return Optional.ofNullable(queue.poll(millis, TimeUnit.MILLISECONDS));
    }

    /// The next input that is there.
    Optional<Consumer<RaftCore>> next() {
        return Optional.ofNullable(queue.poll());
    }

    /// Drops all inputs from now on.
    void close() {
        isClosed = true;
        queue.clear();
    }
}
