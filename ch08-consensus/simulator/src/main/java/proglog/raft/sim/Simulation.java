package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import proglog.raft.RaftRole;

/// One run of a cluster in which whatever may go wrong does. The seed decides everything: the same
/// seed is the same run. Not thread-safe.
final class Simulation {

    private static final int STEPS = 1000;
    private static final int STRICT_STEPS = 400; // a broken rule shows sooner than its harm
    private static final int QUIET_PER_STEP = 5; // a Raft may do nothing at all
    private static final int CONTESTED = 6; // one of so many runs has a Rivalry as its only trouble
    private static final int PLAIN = 10; // the first seeds, which lessons show, have small numbers
    private static final int BURSTING = 13; // one of so many runs has a burst of appends
    private static final int BURST = 130; // leads past 127, the last index with a shared box

    private final SplittableRandom random;
    private final Setup setup;
    private final SimulatedCluster cluster;
    private final Scheduler scheduler;
    private final Nemesis nemesis;
    private final Optional<Rivalry> rivalry;
    private final List<TimedStep> steps = new ArrayList<>();
    private final List<TimedStep> recovery = new ArrayList<>();

    private Simulation(Subject subject, long seed) {
        this.random = new SplittableRandom(seed);
        this.setup = Setup.random(subject, seed, random);
        this.cluster = new SimulatedCluster(setup);
        this.scheduler = new Scheduler(cluster, Conditions.random(random), random, 0, steps);
        this.nemesis = new Nemesis(random, setup, cluster, scheduler);
        this.rivalry =
                seed % CONTESTED == CONTESTED - 1 && subject.scope().includes(Milestone.CRASHES)
                        ? Optional.of(new Rivalry(random, setup, cluster, scheduler))
                        : Optional.empty();
    }

    /// Whether `trouble` strikes in the run of `seed`.
    static boolean has(Trouble trouble, long seed) {
        return new Simulation(Subject.RAFT, seed).has(trouble);
    }

    private boolean has(Trouble trouble) {
        return rivalry.isEmpty() && nemesis.strikesWith(trouble);
    }

    /// Returns what went wrong in the run of `seed`, if anything did. A failure with large numbers
    /// is told with the smallest numbers that show it, too.
    static Optional<FailedRun> run(Subject subject, long seed) {
        List<Origin> origins = origins(subject, seed);
        return runOnce(subject.from(origins.getLast()), seed)
                .map(failure ->
                        origins.subList(0, origins.size() - 1).stream()
                                .flatMap(origin -> runOnce(subject.from(origin), seed).stream())
                                .findFirst()
                                .orElse(failure));
    }

    // A run begins with a snapshot only if it takes snapshots anyway.
    private static List<Origin> origins(Subject subject, long seed) {
        if (seed >= Setup.FIRST_WIDE_SEED) {
            boolean hasSnapshots = new Simulation(subject, seed).has(Trouble.SNAPSHOT);
            return List.of(Origin.ZERO, Origin.drawn(new SplittableRandom(~seed), hasSnapshots));
        }
        return seed >= PLAIN && seed % 5 < 2
                ? Origin.all(new Simulation(subject, seed).has(Trouble.SNAPSHOT))
                : List.of(Origin.ZERO);
    }

    private static Optional<FailedRun> runOnce(Subject subject, long seed) {
        Simulation simulation = new Simulation(subject, seed);
        try {
            simulation.run();
            return Optional.empty();
        } catch (PropertyViolation violation) {
            return Optional.of(
                    FailedRun.of(
                            simulation.setup, simulation.steps, simulation.recovery, violation));
        }
    }

    /// The first steps of a run in which nothing goes wrong.
    static Story tell(Subject subject, long seed, int mostSteps) {
        Simulation simulation =
                new Simulation(subject.from(origins(subject, seed).getLast()), seed);
        simulation.run();
        return Story.beginningOf(simulation.setup, simulation.steps, mostSteps);
    }

    private void run() {
        int requestMillis = 3 + random.nextInt(40); // between two requests, on average
        long nextRequest = 0;
        int quiet = 0;
        int most = setup.subject().isStrict() ? STRICT_STEPS : STEPS;
        boolean awaitsBurst =
                setup.seed() % BURSTING == BURSTING - 1
                        && setup.subject().scope().includes(Milestone.REPLICATION);
        while (steps.size() - quiet < most && quiet < QUIET_PER_STEP * most) {
            int before = steps.size();
            SimulatedServer server = scheduler.next();
            if (steps.size() > before && steps.getLast().isQuiet()) {
                quiet++;
                continue;
            }
            if (awaitsBurst && server.isUp() && server.raft().role() == RaftRole.LEADER) {
                awaitsBurst = false;
                most += 3 * BURST;
                burst(server.name());
            }
            rivalry.ifPresentOrElse(
                    contest -> contest.strikeAfterStepOf(server),
                    () -> nemesis.strikeAfterStepOf(server));
            if (scheduler.nowMillis() >= nextRequest) {
                nextRequest = scheduler.nowMillis() + random.nextInt(2 * requestMillis);
                nemesis.request();
            }
        }
        RecoveryCheck.run(setup, cluster, scheduler.nowMillis(), recovery);
    }

    // What the leader sends meanwhile is lost, so its followers are far behind.
    private void burst(String leader) {
        var append = new TimedStep(scheduler.nowMillis(), new ClusterStep.Append(leader));
        for (int i = 0; i < BURST; i++) {
            var _ = cluster.perform(append, steps);
        }
    }
}
