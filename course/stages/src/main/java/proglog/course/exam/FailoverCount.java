package proglog.course.exam;

import static proglog.raft.RaftServer.ELECTION_TICKS;
import static proglog.raft.RaftServer.HEARTBEAT_TICKS;

import java.time.Duration;
import java.util.stream.LongStream;
import proglog.raft.RaftCore;

/// Counts how long a Raft with a node's election timeout is without a leader. Immutable.
record FailoverCount(RaftCore.Factory raft, Duration electionTimeout) {

    /// For how long a living leader may stall.
    private static final int STALL_TICKS = 5;

    /// The shortest election timeout that outlasts the time between two heartbeats and a stall.
    static final int SAFE_TIMEOUT_TICKS =
            Math.ceilDiv(STALL_TICKS * ELECTION_TICKS, ELECTION_TICKS - HEARTBEAT_TICKS);

    // That of the default election timeout. A node's own ticks shrink with its timeout.
    private static final int TICK_MILLIS = 50;
    private static final int SEEDS = 101;

    /// The median of the ticks from a leader's last heartbeat to its successor's first commit.
    int ticks() {
        long[] millis = LongStream.range(0, SEEDS).map(this::millis).sorted().toArray();
        return (int) Math.ceilDiv(millis[SEEDS / 2], TICK_MILLIS);
    }

    private long millis(long seed) {
        TickedCluster cluster = new TickedCluster(raft, electionTimeout, seed);
        RaftCore leader = cluster.awaitLeader();
        requirePatience(cluster, leader);
        cluster.awaitHeartbeat(leader);
        cluster.kill(leader);
        long killed = cluster.nowMillis();
        RaftCore successor = cluster.awaitLeader();
        long millis = cluster.nowMillis() - killed;
        requireMajority(cluster, successor);
        return millis;
    }

    private void requirePatience(TickedCluster cluster, RaftCore leader) {
        long term = leader.currentTerm();
        cluster.awaitHeartbeat(leader);
        cluster.stall(leader, STALL_TICKS * TICK_MILLIS);
        if (cluster.latestTerm() != term) {
            throw new BrokenPromise(
                    "A living leader stalls for %s ms when its heartbeat is due.%nA follower deposes it, with an election timeout of %s ms."
                            .formatted(STALL_TICKS * TICK_MILLIS, electionTimeout.toMillis()));
        }
    }

    private static void requireMajority(TickedCluster cluster, RaftCore successor) {
        if (!cluster.allHave(successor.log().get(successor.commitIndex()))) {
            throw new BrokenPromise(
                    "After a failover, the new leader commits an entry that no majority has.");
        }
    }
}
