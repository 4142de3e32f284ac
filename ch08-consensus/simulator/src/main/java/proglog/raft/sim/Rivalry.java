package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import proglog.raft.RaftRole;

/// Makes elections contested. Not thread-safe.
///
/// A server that breaks its vote does harm only if two candidates ask it in the same term, and
/// something happens to it in between. Random delays seldom arrange that. So the requests from and
/// to a new candidate are held back, and a rival is woken. When another server then changes its
/// vote or role, it may crash or lose patience, and the held requests may reach it just then.
final class Rivalry {

    private static final int MOST_STEPS = 60; // of a contest, and between two of them

    private final RandomGenerator random;
    private final List<String> voters;
    private final SimulatedCluster cluster;
    private final Scheduler scheduler;
    private boolean isContested;
    private String candidate = ""; // whose requests are held
    private int stepsLeft = MOST_STEPS;

    Rivalry(RandomGenerator random, Setup setup, SimulatedCluster cluster, Scheduler scheduler) {
        this.random = random;
        this.voters = setup.servers().subList(0, setup.voters());
        this.cluster = cluster;
        this.scheduler = scheduler;
    }

    /// Takes the next step of a contest, after something has happened to `server`.
    void strikeAfterStepOf(SimulatedServer server) {
        boolean hasTurned = server.takeTurn() && server.isUp();
        stepsLeft--;
        if (stepsLeft == 0) {
            stepsLeft = MOST_STEPS;
            end();
        } else if (hasTurned && isContested && !server.name().equals(candidate)) {
            disturb(server);
        } else if (hasTurned && !isContested && server.raft().role() == RaftRole.CANDIDATE) {
            begin(server.name());
        }
    }

    private void begin(String server) {
        isContested = true;
        candidate = server;
        stepsLeft = MOST_STEPS;
        scheduler.holdRequestsOf(server);
        List<String> rivals = new ArrayList<>(voters);
        rivals.remove(server);
        if (!rivals.isEmpty()) {
            scheduler.perform(new ClusterStep.Wake(rivals.get(random.nextInt(rivals.size()))));
        }
    }

    private void disturb(SimulatedServer server) {
        String name = server.name();
        if (server.raft().role() != RaftRole.FOLLOWER) {
            return;
        }
        switch (random.nextInt(3)) {
            case 0 -> {
                restart(name);
                scheduler.release(name);
            }
            case 1 -> scheduler.perform(new ClusterStep.Wake(name));
            default -> scheduler.release(name);
        }
    }

    // A contest ends with all requests delivered; a calm ends with the loss of the leader.
    private void end() {
        if (isContested) {
            isContested = false;
            scheduler.holdRequestsOf("");
            cluster.servers().forEach(server -> scheduler.release(server.name()));
        } else {
            cluster.servers().stream()
                    .filter(server -> server.raft().role() == RaftRole.LEADER)
                    .forEach(leader -> restart(leader.name()));
        }
    }

    private void restart(String server) {
        scheduler.perform(new ClusterStep.Crash(server, random.nextInt(2)));
        scheduler.perform(new ClusterStep.Restart(server));
    }
}
