package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import proglog.raft.RaftRole;

/// Makes things go wrong in a cluster. Not thread-safe.
///
/// Mistakes show when something strikes at the wrong moment, so it strikes most often when a server
/// has just changed its term or role, given its vote, or committed something. And each run has only
/// a few kinds of trouble, so that the same one strikes several times in a row.
final class Nemesis {

    private final RandomGenerator random;
    private final Setup setup;
    private final SimulatedCluster cluster;
    private final Scheduler scheduler;
    private final List<Trouble> troubles = new ArrayList<>(); // of this run
    private final int percentAtTurns;
    private final int perMilleOtherwise;

    Nemesis(RandomGenerator random, Setup setup, SimulatedCluster cluster, Scheduler scheduler) {
        this.random = random;
        this.setup = setup;
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.percentAtTurns = 1 + random.nextInt(60);
        this.perMilleOtherwise = random.nextInt(60);
        List<Trouble> kinds = new ArrayList<>(setup.subject().scope().troubles());
        if (setup.isResized()) {
            troubles.add(Trouble.CHANGE_VOTERS);
            troubles.add(Trouble.CHANGE_VOTERS);
            kinds.add(Trouble.CHANGE_VOTERS);
        }
        if (kinds.contains(Trouble.SNAPSHOT)
                && cluster.server(setup.servers().getFirst()).countsTicks()) {
            troubles.add(Trouble.SNAPSHOT); // the runs of the earlier scopes have tried the rest
        }
        for (int more = 1 + random.nextInt(5); more > 0; more--) {
            troubles.add(kinds.get(random.nextInt(kinds.size())));
        }
    }

    /// Whether `trouble` is among what this run has.
    boolean strikesWith(Trouble trouble) {
        return troubles.contains(trouble);
    }

    /// Strikes, or does not, after something has happened to `server`.
    void strikeAfterStepOf(SimulatedServer server) {
        boolean strikes =
                server.takeTurn()
                        ? random.nextInt(100) < percentAtTurns
                        : random.nextInt(1000) < perMilleOtherwise;
        if (strikes) {
            for (int blows = 1 + random.nextInt(3); blows > 0; blows--) {
                strike(random.nextInt(3) == 0 ? anyServer() : server.name());
            }
        }
    }

    private void strike(String server) {
        switch (troubles.get(random.nextInt(troubles.size()))) {
            case CRASH -> {
                scheduler.perform(new ClusterStep.Crash(server, random.nextInt(4)));
                int mostMillis = random.nextBoolean() ? 10 : 200;
                scheduler.plan(1 + random.nextInt(mostMillis), new ClusterStep.Restart(server));
                if (random.nextBoolean()) {
                    scheduler.perform(new ClusterStep.Wake(anyServer()));
                }
            }
            case CUT_OFF -> scheduler.cutOff(Set.of(server));
            case CUT_OFF_AND_WAKE -> {
                scheduler.cutOff(Set.of(server));
                scheduler.perform(new ClusterStep.Wake(anyServer()));
            }
            case CUT_OFF_AND_SLOW_DOWN -> {
                scheduler.cutOff(Set.of(server));
                scheduler.slowDown(server);
            }
            case CUT_OFF_AND_PAUSE -> {
                scheduler.cutOff(Set.of(server));
                scheduler.pause(server, random.nextInt(10 * Setup.ELECTION_TIMEOUT_MILLIS));
            }
            case SPLIT -> scheduler.cutOff(Set.copyOf(List.of(server, anyServer())));
            case CONNECT -> scheduler.cutOff(Set.of());
            case WAKE -> scheduler.perform(new ClusterStep.Wake(anyServer()));
            case SNAPSHOT ->
                    scheduler.perform(
                            cluster.server(server).countsTicks() && random.nextInt(3) == 0
                                    ? new ClusterStep.SaveState(server)
                                    : new ClusterStep.TakeSnapshot(server));
            case TRANSFER -> scheduler.perform(new ClusterStep.Transfer(server, anyServer()));
            case CHANGE_VOTERS -> changeVoters(anyLeader().orElse(server));
        }
    }

    private void changeVoters(String leader) {
        scheduler.perform(
                random.nextBoolean()
                        ? new ClusterStep.RemoveVoter(leader, anyServer())
                        : new ClusterStep.AddVoter(leader, anyServer()));
    }

    /// A client's request, most often to a server that leads or believes so.
    void request() {
        Milestone scope = setup.subject().scope();
        if (scope == Milestone.ELECTIONS) {
            return;
        }
        String server = anyLeader().orElse(anyServer());
        switch (scope.includes(Milestone.CRASHES) ? random.nextInt(6) : -1) {
            case 0, 1 -> scheduler.perform(new ClusterStep.Read(server));
            case 2 -> scheduler.perform(new ClusterStep.Read(anyServer()));
            default -> scheduler.perform(new ClusterStep.Append(server));
        }
    }

    private String anyServer() {
        return setup.servers().get(random.nextInt(setup.servers().size()));
    }

    private Optional<String> anyLeader() {
        List<String> leaders =
                cluster.servers().stream()
                        .filter(SimulatedServer::isUp)
                        .filter(server -> server.raft().role() == RaftRole.LEADER)
                        .map(SimulatedServer::name)
                        .toList();
        return leaders.isEmpty()
                ? Optional.empty()
                : Optional.of(leaders.get(random.nextInt(leaders.size())));
    }
}
