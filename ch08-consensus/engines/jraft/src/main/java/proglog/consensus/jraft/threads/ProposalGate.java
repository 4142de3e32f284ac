package proglog.consensus.jraft.threads;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;

/// Holds back the proposals of all Raft groups of a node for a moment. Thread-safe.
///
/// A held proposal is pending like any other, so it counts against the same limits. The proposals
/// of a group keep their order, and no proposer waits here.
public final class ProposalGate {

    private final Executor workers;
    private final List<Line> waiting = new ArrayList<>(); // guarded by this
    private Deadline opening = Deadline.never(); // the same
    private volatile int holds; // written under this

    /// @param workers pass on the proposals that were held
    public ProposalGate(Executor workers) {
        this.workers = workers;
    }

    /// Closes the gate until the result is run, and for `limit` at most. The limit of the hold that
    /// has closed the gate binds those that join it, or else a chain of backups would never open
    /// it.
    public Runnable hold(Duration limit) {
        long nanos = close(limit).remainingNanos();
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        var _ =
                end.completeOnTimeout(true, nanos, TimeUnit.NANOSECONDS)
                        .thenRun(() -> add(-1).forEach(line -> workers.execute(line::drain)));
        return () -> end.complete(true);
    }

    private synchronized Deadline close(Duration limit) {
        opening = holds == 0 ? Deadline.after(limit) : opening;
        add(1);
        return opening.atMost(limit);
    }

    // Returns the lines that may go on.
    private synchronized List<Line> add(int change) {
        int now = holds + change;
        holds = now;
        List<Line> released = now == 0 ? List.copyOf(waiting) : List.of();
        if (now == 0) {
            waiting.clear();
        }
        return released;
    }

    /// A line for the proposals of one more group.
    public Line line() {
        return new Line();
    }

    /// The held proposals of one group. The gate's lock guards them.
    public final class Line {

        private final Queue<Runnable> held = new ArrayDeque<>(0);
        private volatile boolean isHolding; // until the last held proposal has run

        private Line() {}

        /// Runs `proposal` now, or when the gate opens. It must not throw.
        public void pass(Runnable proposal) {
            if ((holds == 0 && !isHolding) || !enqueue(proposal)) {
                proposal.run();
            }
        }

        private boolean enqueue(Runnable proposal) {
            synchronized (ProposalGate.this) {
                if (!isHolding && holds > 0) {
                    isHolding = true;
                    waiting.add(this);
                }
                return isHolding && held.add(proposal);
            }
        }

        private void drain() {
            for (Runnable next = next(); next != null; next = next()) {
                next.run();
            }
        }

        private @Nullable Runnable next() {
            synchronized (ProposalGate.this) {
                isHolding = !held.isEmpty();
                return held.poll();
            }
        }

        /// Whether a proposal waits here.
        public boolean isHolding() {
            return isHolding;
        }
    }
}
