package proglog.consensus.course;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import proglog.raft.Output;
import proglog.raft.RaftCore;

/// The thread that owns Raft. It tells Raft what happens, and does what Raft asks for: it sends
/// messages, stores and syncs, and then sends what others rely on.
///
/// ```text
///   messages, calls, time ──▶ Raft ──▶ Output ──▶ messages, disk, state machine
///                              ▲                    │
///                              └────── stored ──────┘
/// ```
final class RaftThread implements AutoCloseable {

    /// What else is done on this thread, for this node's callers.
    interface Duties {

        /// Each time before Raft is asked what to do: a stored vote may have elected this node.
        void begin(RaftCore raft, long nowMillis);

        /// Raft asks for this.
        void learn(Output output);

        /// After it is done, as far as possible.
        void end(RaftCore raft);

        /// The thread has failed, and stops.
        void fail(Throwable cause);

        /// The thread does nothing any more.
        void stopped();
    }

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private final AtomicBoolean hasStepped = new AtomicBoolean();
    private final RaftCore raft;
    private final RaftInputs inputs;
    private final PeerMessages peers;
    private final OutputStore store;
    private final Duties duties;
    private final long stepNanos;
    private final Thread thread;
    private long lastNanos = System.nanoTime(); // when the clock was set
    private long clockNanos; // since the start; by this thread
    private volatile boolean isClosed; // set once, by close

    /// @param stepMillis how often it wakes at least
    RaftThread(
            RaftCore raft,
            RaftInputs inputs,
            PeerMessages peers,
            OutputStore store,
            Duties duties,
            long stepMillis) {
        this.raft = raft;
        this.inputs = inputs;
        this.peers = peers;
        this.store = store;
        this.duties = duties;
        this.stepNanos = TimeUnit.MILLISECONDS.toNanos(stepMillis);
        this.thread = Thread.ofPlatform().name("raft-" + raft.id()).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            while (!isClosed) {
                step(
                        inputs.await(
                                Math.min(untilTimer(), TimeUnit.NANOSECONDS.toMillis(stepNanos))));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // no other thread interrupts this one
        } catch (IOException | RuntimeException e) {
            duties.fail(e);
        } finally {
            inputs.close();
            duties.stopped();
        }
    }

    private long untilTimer() {
        return Math.max(0, raft.wakeAtMillis() - nowMillis());
    }

    private long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(clockNanos);
    }

    // All that came meanwhile shares one output: one message to each follower, and one sync.
    private void step(Optional<Consumer<RaftCore>> first) throws IOException {
        hasStepped.set(true);
        setClock();
        raft.tick(nowMillis());
        for (Optional<Consumer<RaftCore>> next = first; next.isPresent(); next = inputs.next()) {
            next.get().accept(raft);
        }
        do {
            duties.begin(raft, nowMillis());
            Output output = raft.output();
            output.messages().forEach(peers::send);
            duties.learn(output);
            store.add(output);
        } while (store.proceed(raft, nowMillis()));
        duties.end(raft);
    }

    // While this thread waits for a slow disk, or its process is stopped, messages wait, too. So
    // the clock goes on by two steps at most: the leader is heard before its silence counts.
    private void setClock() {
        long now = System.nanoTime();
        clockNanos += Math.min(now - lastNanos, 2 * stepNanos);
        lastNanos = now;
    }

    /// Whether it has begun a step since the last time this was asked. Not thread-safe.
    boolean hasStepped() {
        return hasStepped.getAndSet(false);
    }

    /// Returns when it has stopped, or after some time if its disk hangs.
    @Override
    public void close() {
        isClosed = true;
        inputs.add(_ -> {});
        try {
            var _ = thread.join(STOP_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
