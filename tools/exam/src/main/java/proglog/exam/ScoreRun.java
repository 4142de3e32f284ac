package proglog.exam;

import io.grpc.ManagedChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import proglog.bench.Samples;
import proglog.consensus.ClusterNode;
import proglog.course.Client;
import proglog.course.ClientConfig;

/// Measures one cluster: its failover, then many clients, then a single one. For one thread only.
///
/// @param isQuick whether it kills only once, and has fewer rounds
record ScoreRun(Sitting sitting, boolean isQuick) {

    /// How many clients append at once.
    static final int CALLERS = 64;

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration ROUND = Duration.ofSeconds(2);
    private static final Duration CALM = Duration.ofSeconds(1); // before a kill

    // The warm-up, and then the measurement, each end early after so many appends. That bounds the
    // memory and the disk of a fast cluster.
    private static final int MOST_APPENDS = 250_000;

    Scorecard.Line run(String name, Function<ClientConfig, Client> clients)
            throws IOException, InterruptedException {
        List<String> seeds = sitting.nodes().stream().map(ClusterNode::rpcAddress).toList();
        Map<String, ManagedChannel> shared = new ConcurrentHashMap<>(); // as in the benchmarks
        var config =
                new ClientConfig(
                        seeds,
                        address -> shared.computeIfAbsent(address, sitting::connect),
                        CALL_TIMEOUT,
                        Sitting.LIMIT);
        sitting.startAll();
        sitting.awaitLeaderAmong(sitting.nodes());
        try (Writers writers = new Writers(sitting.history(), CALLERS, clients, config)) {
            double failover = failoverSeconds(writers);
            sitting.tell(CALLERS + " clients append as fast as they can");
            var _ = rounds(writers, isQuick ? 2 : 15); // the JVMs warm up
            List<Writers.Round> rounds = rounds(writers, isQuick ? 1 : 3);
            List<Double> millis = rounds.stream().flatMap(one -> one.millis().stream()).toList();
            return new Scorecard.Line(
                    name,
                    Samples.median(rounds, Writers.Round::appendsPerSecond),
                    Samples.of(millis, Double::doubleValue).percentile(99),
                    Samples.median(writers.measure(1, ROUND).millis(), Double::doubleValue),
                    failover);
        }
    }

    private double failoverSeconds(Writers writers) throws IOException, InterruptedException {
        List<Duration> silences = new ArrayList<>();
        writers.startSteady();
        while (silences.size() < (isQuick ? 1 : 3)) {
            sitting.awaitAppend();
            sitting.hold(CALM);
            ClusterNode leader = sitting.awaitLeaderAmong(sitting.nodes());
            long killed = sitting.history().now();
            sitting.tell("kill -9 of the leader, " + leader.name());
            sitting.cluster().kill(List.of(leader));
            sitting.awaitAppend();
            silences.add(sitting.history().longestSilenceSince(killed));
            sitting.startAll();
        }
        writers.stopSteady(Sitting.LIMIT);
        return Samples.median(silences, silence -> silence.toNanos() / 1e9);
    }

    private List<Writers.Round> rounds(Writers writers, int count)
            throws IOException, InterruptedException {
        List<Writers.Round> rounds = new ArrayList<>();
        for (int appends = 0; rounds.size() < count && appends < MOST_APPENDS; ) {
            rounds.add(writers.measure(CALLERS, ROUND));
            appends += rounds.getLast().millis().size();
            sitting.requireSound();
        }
        return rounds;
    }
}
