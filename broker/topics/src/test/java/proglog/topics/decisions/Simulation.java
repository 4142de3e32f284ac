package proglog.topics.decisions;

import static proglog.topics.decisions.Timeline.MILLISECOND;
import static proglog.topics.decisions.Timeline.SECOND;

import com.google.common.base.Throwables;
import java.util.Optional;
import proglog.topics.catalogue.TestCatalogue;

/// One run: the partitions are created, the faults strike, and the cluster has to become whole
/// again. The scenario decides everything, so the same seed is the same run.
final class Simulation {

    // The cluster gets so much to become whole: a fixed part, and a part for each partition.
    private static final long TIME = 90 * SECOND;
    private static final long CPU_TIME_PER_REPLICA = 400 * MILLISECOND;
    private static final long STEPS = 300;
    private static final long STEPS_PER_PARTITION = 60;

    private static final int FEW = 3; // partitions, which all nodes open at once

    /// What it took to become whole after the faults.
    ///
    /// @param failure with its story; empty if all checks have passed
    record Outcome(long nanos, long steps, Optional<String> failure) {}

    private final SimulatedCluster cluster;
    private final Operator operator;
    private final Nemesis nemesis;
    private final Liveness liveness;
    private final long period;

    private Simulation(Scenario scenario, Optional<Long> subject) {
        this.cluster = new SimulatedCluster(scenario, subject);
        this.operator = new Operator(cluster);
        this.nemesis = new Nemesis(cluster, operator);
        this.liveness = new Liveness(cluster);
        this.period = SECOND / 2 + scenario.partitions() * MILLISECOND;
    }

    static Outcome run(Scenario scenario) {
        Simulation first = new Simulation(scenario, Optional.empty());
        try {
            return first.run();
        } catch (RuntimeException failure) {
            long subject = failure instanceof Violation one ? one.subject() : Story.CLUSTER;
            return new Outcome(0, 0, Optional.of(retell(scenario, subject)));
        }
    }

    /// The story of a run, whether or not it fails, about the partition with the `number`-th id.
    static String tell(Scenario scenario, int number) {
        Simulation told =
                new Simulation(
                        scenario,
                        Optional.of(TestCatalogue.partitionId(SimulatedCatalogue.ORIGIN, number)));
        try {
            var _ = told.run();
        } catch (Violation failure) {
            told.cluster.story.tell(Story.CLUSTER, failure::getMessage);
        }
        return scenario + "\n" + told.cluster.story.text();
    }

    private static String retell(Scenario scenario, long subject) {
        Simulation again = new Simulation(scenario, Optional.of(subject));
        try {
            var _ = again.run();
        } catch (RuntimeException failure) {
            String what =
                    failure instanceof Violation
                            ? failure.getMessage()
                            : Throwables.getStackTraceAsString(failure);
            return "seed %s: %s\n%s\n%s"
                    .formatted(scenario.seed(), what, scenario, again.cluster.story.text());
        }
        throw new IllegalStateException("seed %s has failed only once".formatted(scenario.seed()));
    }

    private Outcome run() {
        cluster.nodes.forEach(SimulatedNode::start);
        cluster.time.every(2 * period, liveness::requireLeaders);
        cluster.time.every(10 * SECOND, () -> cluster.story.tell(Story.CLUSTER, cluster::summary));
        cluster.time.advance(SECOND / 2);
        operator.create(cluster.scenario.partitions());
        if (cluster.scenario.isSettledFirst()) {
            cluster.time.advance(SECOND);
            var _ = await(true);
            if (cluster.scenario.partitions() <= FEW) {
                liveness.requireFirstTerms();
            }
        }
        cluster.cores = cluster.scenario.cores();
        cluster.hasAlarms = true;
        operator.append();
        cluster.time.advance(nemesis.begin());
        nemesis.end();
        cluster.story.tell(Story.CLUSTER, () -> "the faults have ended");
        Outcome outcome = await(false);
        operator.stopAppending();
        cluster.hasAlarms = false;
        var _ = await(true);
        return outcome;
    }

    private Outcome await(boolean mustQuiesce) {
        long began = cluster.time.now();
        long stepsBefore = cluster.steps();
        long allowedNanos = TIME + liveness.timeFor(CPU_TIME_PER_REPLICA);
        long allowedSteps = STEPS + STEPS_PER_PARTITION * cluster.scenario.partitions();
        while (true) {
            cluster.time.advance(period);
            long nanos = cluster.time.now() - began;
            long steps = cluster.steps() - stepsBefore;
            cluster.partitions().stream()
                    .filter(cluster.losses::mayNeedOperator)
                    .forEach(operator::followAdvice);
            Violation flaw = liveness.flaw(mustQuiesce).orElse(null);
            if (flaw == null) {
                return new Outcome(nanos, steps, Optional.empty());
            } else if (nanos > allowedNanos || steps > allowedSteps) {
                throw new Violation(
                        flaw.subject(),
                        "the cluster is not whole after %s s and %s steps: %s"
                                .formatted(nanos / SECOND, steps, flaw.getMessage()));
            }
        }
    }
}
