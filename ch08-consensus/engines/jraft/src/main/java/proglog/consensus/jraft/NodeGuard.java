package proglog.consensus.jraft;

import com.alipay.sofa.jraft.core.State;
import java.time.Duration;
import proglog.consensus.ConsensusStats;
import proglog.consensus.engine.Watchdog;

/// Shows a JRaft node to its [Watchdog]. Thread-safe.
record NodeGuard(
        JRaftNode raft,
        JRaftStats figures,
        ConfigurationChanges changes,
        StateSnapshots<?> snapshots)
        implements Watchdog.Guarded {

    private static final Duration UNLIMITED = Duration.ofDays(36_500);

    // Unlike the figures for operators, it waits for the locks: that is how their loss shows.
    @Override
    public ConsensusStats stats() {
        return figures.read();
    }

    // The figures have the end of the disk. Entries may be in memory only, or still be queued.
    @Override
    public boolean hasWork(ConsensusStats stats) {
        return stats.role() == ConsensusStats.Role.LEADER
                && (raft.hasCommands() || raft.node().getLastLogIndex() > stats.appliedIndex());
    }

    // A full disk is an obstacle already, and the node goes on when there is room. An only voter
    // cannot give way to another while it writes a snapshot.
    @Override
    public Duration patience() {
        if (raft.log().retry().obstacle().isPresent()
                || (snapshots.isSaving() && raft.node().voters().size() == 1)) {
            return UNLIMITED;
        }
        return leads() ? raft.patience(_ -> true) : Duration.ZERO;
    }

    @Override
    public boolean diskStandsStill() {
        boolean log = raft.log().calls().standsStill();
        boolean vote = raft.votes().calls().standsStill();
        return vote || (log && raft.log().retry().obstacle().isEmpty());
    }

    @Override
    public boolean leads() {
        State state = raft.node().getNodeState();
        return state == State.STATE_LEADER || state == State.STATE_TRANSFERRING;
    }

    @Override
    public void handOver(String name) {
        var _ = changes.transfer(name);
    }

    @Override
    public void fail(String reason) {
        raft.fail(reason);
    }
}
