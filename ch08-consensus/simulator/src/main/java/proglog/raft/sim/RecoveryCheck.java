package proglog.raft.sim;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import proglog.raft.RaftCore;
import proglog.raft.RaftRole;

/// When everything works again, a cluster must, too. Not thread-safe.
final class RecoveryCheck {

    private static final int MOST_TIMEOUTS = 30;
    // A design may need a heartbeat to go back by one entry, and a round trip to send it.
    private static final int LONG_LOG = 100;
    private static final int TIMEOUTS_OF_LONG_LOG = 40;

    private final SimulatedCluster cluster;
    private final Scheduler scheduler;
    private long askedTerm; // of the leader that was asked to append something
    private long askedIndex; // of what it appended

    private RecoveryCheck(
            Setup setup, SimulatedCluster cluster, long nowMillis, List<TimedStep> happened) {
        this.cluster = cluster;
        this.scheduler =
                new Scheduler(
                        cluster,
                        Conditions.GOOD,
                        new SplittableRandom(setup.seed()),
                        nowMillis,
                        happened);
    }

    /// Starts all servers, connects them, and waits until a leader has committed something new and
    /// all voters have applied it. Throws a [PropertyViolation] if that takes too long. What
    /// happens is added to `happened`.
    static void run(
            Setup setup, SimulatedCluster cluster, long nowMillis, List<TimedStep> happened) {
        new RecoveryCheck(setup, cluster, nowMillis, happened).run(setup);
    }

    private void run(Setup setup) {
        setup.servers().forEach(server -> scheduler.perform(new ClusterStep.Restart(server)));
        Milestone scope = setup.subject().scope();
        // A reader's Raft may go back entry by entry, so its followers may take longer.
        long timeouts =
                cluster.server(setup.servers().getFirst()).countsTicks()
                        ? 2 * MOST_TIMEOUTS
                        : MOST_TIMEOUTS;
        timeouts += longestLog() / LONG_LOG * TIMEOUTS_OF_LONG_LOG;
        long end = scheduler.nowMillis() + timeouts * Setup.ELECTION_TIMEOUT_MILLIS;
        while (!isRecovered(scope)) {
            if (scheduler.nowMillis() > end) {
                throw new PropertyViolation(
                        RaftProperty.RECOVERY,
                        "Now all servers run and all messages arrive, but after %s election timeouts there is still no leader that %s."
                                .formatted(
                                        timeouts,
                                        scope == Milestone.ELECTIONS
                                                ? "all servers follow"
                                                : "gets a new value to all voters"));
            }
            scheduler.pass(Setup.ELECTION_TIMEOUT_MILLIS / 10);
        }
        if (scope.includes(Milestone.CRASHES)) {
            setup.servers().forEach(server -> scheduler.perform(new ClusterStep.Read(server)));
        }
        scheduler.pass(Setup.ELECTION_TIMEOUT_MILLIS);
    }

    private long longestLog() {
        return cluster.servers().stream()
                .map(server -> server.raft().log())
                .mapToLong(log -> log.lastIndex() - log.snapshot().lastIncludedIndex())
                .max()
                .orElse(0);
    }

    private boolean isRecovered(Milestone scope) {
        Optional<RaftCore> leader =
                cluster.servers().stream()
                        .map(SimulatedServer::raft)
                        .filter(raft -> raft.role() == RaftRole.LEADER)
                        .max(Comparator.comparingLong(RaftCore::currentTerm));
        return leader.filter(
                        scope == Milestone.ELECTIONS
                                ? this::isFollowed
                                : one -> hasReachedAll(one, scope))
                .isPresent();
    }

    private boolean isFollowed(RaftCore leader) {
        return cluster.servers().stream()
                .allMatch(one -> one.raft().leaderId().equals(leader.id()));
    }

    private boolean hasReachedAll(RaftCore leader, Milestone scope) {
        if (leader.currentTerm() != askedTerm) {
            long before = leader.log().lastIndex();
            scheduler.perform(new ClusterStep.Append(leader.id()));
            askedIndex = leader.log().lastIndex();
            askedTerm = askedIndex > before ? leader.currentTerm() : 0;
            return false;
        }
        return leader.log().voters().servers().stream()
                .map(cluster::server)
                .mapToLong(voter ->
                        scope.includes(Milestone.COMMIT)
                                ? voter.lastApplied()
                                : voter.disk().lastIndex())
                .allMatch(index -> index >= askedIndex);
    }
}
