package proglog.bench.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import proglog.bench.Await;
import proglog.bench.BenchProcess;
import proglog.bench.Figure;
import proglog.bench.Measurement;
import proglog.bench.RawFiles;
import proglog.bench.Samples;
import proglog.bench.Scale;
import proglog.bench.Scratch;
import proglog.consensus.Main;

/// Restarts a node whose log is long, and lets it catch up with appends it missed. For one thread
/// only.
record LongLog(ClusterProvider clusters, Optional<Path> recordings) implements Measurement {

    private static final int MAX_RESTARTS = 5;
    static final int BEHIND_SHARE = 4;

    @Override
    public List<Figure> run(Scratch scratch, Scale scale) throws IOException, InterruptedException {
        return clusters.lend(
                scratch,
                Main.class,
                List.of(),
                cluster -> {
                    double emptyMillis = restartMillis(cluster);
                    FollowerCatchUp followerCatchUp =
                            new FollowerCatchUp(cluster, FollowerOutage.STOPPED, scale, recordings);
                    List<Figure> figures =
                            new ArrayList<>(followerCatchUp.run(scale.openBytes() / BEHIND_SHARE));
                    figures.add(restart(cluster, emptyMillis, scale));
                    return figures;
                });
    }

    private static Figure restart(BenchCluster cluster, double emptyMillis, Scale scale)
            throws IOException, InterruptedException {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < Math.min(MAX_RESTARTS, scale.rounds()); i++) {
            millis.add(restartMillis(cluster));
        }
        return Figure.of(
                "cluster-restart",
                String.format(
                        Locale.ROOT,
                        "start of a killed node with a log of more than %.2f GiB until it takes"
                                + " calls and knows the leader",
                        scale.openBytes() / (double) (1 << 30)),
                "s",
                Samples.of(millis, each -> each / 1e3),
                Map.of("jvmMillis", BenchProcess.emptyMillis(), "emptyLogMillis", emptyMillis));
    }

    private static double restartMillis(BenchCluster cluster)
            throws IOException, InterruptedException {
        cluster.awaitEqual();
        BenchNode node = cluster.followers().getFirst();
        node.kill();
        long start = System.nanoTime();
        node.restart();
        Await.until(node.name() + " is ready", BenchNode.TIMEOUT, node::isReady);
        return RawFiles.seconds(start) * 1e3;
    }
}
