package proglog.bench.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import proglog.Batch;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.ProducerSequence;
import proglog.bench.Figure;
import proglog.bench.Measurement;
import proglog.bench.RawFiles;
import proglog.bench.Samples;
import proglog.bench.Scale;
import proglog.bench.Scratch;
import proglog.bench.Workload;
import proglog.consensus.Main;
import proglog.grpc.RemoteLog;

/// Measures the time from killing the leader to the next acknowledged append, by a client that
/// calls both remaining nodes. For one thread only.
///
/// @param clusters provides the cluster
/// @param name of the figure
/// @param options of the nodes
record Failover(ClusterProvider clusters, String name, List<String> options)
        implements Measurement {

    private static final int MAX_KILLS = 10;

    /// Nodes with default settings.
    static Failover standard(ClusterProvider clusters) {
        return new Failover(clusters, "cluster-failover", List.of());
    }

    /// Nodes with a shorter election time-out.
    static Failover tuned(ClusterProvider clusters) {
        return new Failover(
                clusters, "cluster-failover-tuned", List.of("--election-timeout", "300"));
    }

    @Override
    public List<Figure> run(Scratch scratch, Scale scale) throws IOException, InterruptedException {
        return clusters.lend(
                scratch,
                Main.class,
                options,
                cluster -> {
                    int kills = Math.clamp(scale.rounds() / 2, 1, MAX_KILLS);
                    List<Double> seconds = new ArrayList<>();
                    for (int kill = 0; kill < kills; kill++) {
                        seconds.add(kill(cluster));
                    }
                    return List.of(
                            Figure.of(
                                    name,
                                    "kill -9 of the leader to the next acknowledged append"
                                            + (options.isEmpty()
                                                    ? ""
                                                    : ", with " + String.join(" ", options)),
                                    "s",
                                    Samples.of(seconds, Double::doubleValue),
                                    Map.of("kills", (double) kills)));
                });
    }

    private static double kill(BenchCluster cluster) throws IOException, InterruptedException {
        cluster.awaitEqual();
        BenchNode leader = cluster.leader();
        List<BenchNode> left = cluster.followers();
        long start = System.nanoTime();
        leader.kill();
        appendToAny(left);
        double seconds = RawFiles.seconds(start);
        leader.restart();
        return seconds;
    }

    private static void appendToAny(List<BenchNode> nodes)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + BenchNode.TIMEOUT.toNanos();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var asked = new ExecutorCompletionService<Boolean>(threads);
            nodes.forEach(node -> asked.submit(() -> append(new RemoteLog(node.channel()), end)));
            if (!asked.take().get()) {
                throw new IOException("no append was acknowledged in " + BenchNode.TIMEOUT);
            }
            threads.shutdownNow();
        } catch (ExecutionException failure) {
            throw new IOException("a client failed", failure.getCause());
        }
    }

    // Repeats the same batch and sequence until it is acknowledged, as a careful producer does.
    private static boolean append(RemoteLog log, long end) {
        Batch batch =
                new Batch(
                        Workload.batch(1).values(),
                        new ProducerSequence(
                                RandomGenerator.getDefault().nextLong(1, 1L << 62), 1));
        while (System.nanoTime() - end < 0 && !Thread.currentThread().isInterrupted()) {
            try {
                var _ = log.append(batch, Deadline.after(BenchNode.TIMEOUT));
                return true;
            } catch (CommitLogException _) { // no leader yet
                LockSupport.parkNanos(1_000_000);
            }
        }
        return false;
    }
}
