package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import proglog.raft.RaftRole;
import proglog.raft.RaftServer;

/// Measures how long a cluster is without a leader when its leader crashes. Holds no state.
final class ElectionTime {

    private static final int RUNS = 200;
    private static final int TICK_MILLIS =
            Setup.ELECTION_TIMEOUT_MILLIS / RaftServer.ELECTION_TICKS;
    private static final int MOST_MILLIS = 30 * Setup.ELECTION_TIMEOUT_MILLIS;
    // Slow enough for split votes: a message or a write takes up to two ticks.
    private static final Conditions SLOW = new Conditions(2 * TICK_MILLIS, 0, 0, 0, 0);

    private ElectionTime() {}

    static double meanTicks(Subject subject) {
        return LongStream.range(0, RUNS).map(seed -> millis(subject, seed)).average().orElseThrow()
                / TICK_MILLIS;
    }

    private static long millis(Subject subject, long seed) {
        List<String> servers = List.of("a", "b", "c", "d", "e");
        var cluster =
                new SimulatedCluster(new Setup(subject, seed, servers, 5, false, 1000, false));
        var random = new SplittableRandom(seed);
        var scheduler = new Scheduler(cluster, SLOW, random, 0, new ArrayList<>());
        awaitLeader(cluster, scheduler);
        scheduler.pass(
                Setup.ELECTION_TIMEOUT_MILLIS + random.nextLong(Setup.ELECTION_TIMEOUT_MILLIS));
        awaitLeader(cluster, scheduler);
        leaders(cluster).forEach(leader -> scheduler.perform(new ClusterStep.Crash(leader, 0)));
        return awaitLeader(cluster, scheduler);
    }

    private static long awaitLeader(SimulatedCluster cluster, Scheduler scheduler) {
        long begin = scheduler.nowMillis();
        while (leaders(cluster).isEmpty() && scheduler.nowMillis() - begin < MOST_MILLIS) {
            scheduler.next();
        }
        return scheduler.nowMillis() - begin;
    }

    private static List<String> leaders(SimulatedCluster cluster) {
        return cluster.servers().stream()
                .filter(server -> server.isUp() && server.raft().role() == RaftRole.LEADER)
                .map(SimulatedServer::name)
                .toList();
    }
}
