package proglog.consensus.course;

import java.time.Duration;
import proglog.consensus.ConsensusStats;
import proglog.consensus.engine.Watchdog;

/// Shows a node to its [Watchdog]. Thread-safe.
///
/// One thread stores and sends, so a node whose disk hangs falls silent by itself.
record CourseGuard(CourseConsensus<?> consensus, CourseNode<?> node) implements Watchdog.Guarded {

    private static final Duration UNLIMITED = Duration.ofDays(36_500);

    @Override
    public ConsensusStats stats() {
        return consensus.stats();
    }

    @Override
    public boolean hasWork(ConsensusStats stats) {
        return canApplyMore(stats);
    }

    /// Whether a leader could apply more without hearing from another node. A Raft need not step
    /// down without a majority, and a new voter may count before it has caught up. So a leader that
    /// waits for its followers is healthy, however long it waits.
    static boolean canApplyMore(ConsensusStats stats) {
        long voters = stats.lag().size() + 1L;
        long complete = stats.lag().values().stream().filter(lag -> lag <= 0).count() + 1;
        long due = 2 * complete > voters ? stats.lastIndex() : stats.commitIndex();
        return due > stats.appliedIndex();
    }

    // A full disk is an obstacle already, and the node goes on when there is room.
    @Override
    public Duration patience() {
        return node.store().obstacle().isPresent() ? UNLIMITED : Duration.ZERO;
    }

    @Override
    public boolean diskStandsStill() {
        return !node.thread().hasStepped();
    }

    @Override
    public boolean leads() {
        return node.duties().view().leads();
    }

    @Override
    public void handOver(String name) {
        var _ = consensus.transferLeadership(name);
    }

    @Override
    public void fail(String reason) {
        node.duties().failure().complete(reason);
        node.inputs()
                .add(_ -> {
                    throw new IllegalStateException(reason);
                });
    }
}
