package proglog.exam;

import io.grpc.ManagedChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import proglog.Deadline;
import proglog.bench.Samples;
import proglog.consensus.ClusterNode;
import proglog.course.Client;
import proglog.course.ClientConfig;

/// A running cluster, and the clients that append to it as fast as they can, a turn at a time. For
/// one thread only.
final class Load implements Race.Runner {

    /// How many clients append at once.
    static final int CALLERS = 64;

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration TOGETHER = Duration.ofSeconds(1);
    private static final Duration ALONE = Duration.ofMillis(200);

    // A turn of a faster cluster is shorter, which bounds its memory and its disk.
    private static final double MOST_APPENDS_PER_SECOND = 15_000;

    private final Sitting sitting;
    private final Writers writers;
    private double lastRate;

    private Load(Sitting sitting, Writers writers) {
        this.sitting = sitting;
        this.writers = writers;
    }

    /// Starts the nodes of `sitting`. Closing the sitting ends the clients, too.
    static Load start(Sitting sitting, Function<ClientConfig, Client> clients) throws IOException {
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
        sitting.tell(CALLERS + " clients append as fast as they can");
        return new Load(sitting, new Writers(sitting.history(), CALLERS, clients, config));
    }

    // The single client comes last, so the followers catch up before another cluster has its turn.
    @Override
    public Race.Turn takeTurn() throws IOException, InterruptedException {
        double share = MOST_APPENDS_PER_SECOND / Math.max(MOST_APPENDS_PER_SECOND, lastRate);
        Writers.Round together =
                measure(CALLERS, Duration.ofNanos((long) (share * TOGETHER.toNanos())));
        lastRate = together.appendsPerSecond();
        return new Race.Turn(
                lastRate,
                Samples.of(together.millis(), Double::doubleValue).percentile(99),
                Samples.median(measure(1, ALONE).millis(), Double::doubleValue));
    }

    // If this process stalls for the whole time, no client begins an append.
    private Writers.Round measure(int callers, Duration time)
            throws IOException, InterruptedException {
        Deadline deadline = Deadline.after(Sitting.LIMIT);
        Writers.Round round;
        do {
            round = writers.measure(callers, time);
            sitting.requireSound();
        } while (round.millis().isEmpty() && !deadline.hasPassed());
        return round;
    }
}
