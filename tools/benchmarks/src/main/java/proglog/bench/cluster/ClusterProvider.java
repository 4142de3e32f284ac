package proglog.bench.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import proglog.bench.Figure;
import proglog.bench.Scratch;

/// Provides clusters to measurements, which neither start nor stop them.
interface ClusterProvider {

    /// A measurement on a running cluster.
    @FunctionalInterface
    interface Use<C> {

        List<Figure> measure(C cluster) throws IOException, InterruptedException;
    }

    /// Provides three nodes that run `main` with these options.
    List<Figure> lend(Scratch scratch, Class<?> main, List<String> options, Use<BenchCluster> use)
            throws IOException, InterruptedException;

    /// Provides three nodes of chapter 8 and, beside them, the bare engine, to the measurement
    /// `name`.
    List<Figure> lendBoth(String name, Scratch scratch, Use<ClusterAndEngine> use)
            throws IOException, InterruptedException;

    /// Starts a new cluster for each measurement, so that none finds data of another.
    ///
    /// @param flags additional JVM flags
    /// @param recordings directory for flight recordings, if any
    record Fresh(List<String> flags, Optional<Path> recordings) implements ClusterProvider {

        @Override
        public List<Figure> lend(
                Scratch scratch, Class<?> main, List<String> options, Use<BenchCluster> use)
                throws IOException, InterruptedException {
            try (BenchCluster cluster = BenchCluster.start(scratch.next(), flags, main, options)) {
                return use.measure(cluster);
            }
        }

        @Override
        public List<Figure> lendBoth(String name, Scratch scratch, Use<ClusterAndEngine> use)
                throws IOException, InterruptedException {
            try (ClusterAndEngine both = ClusterAndEngine.start(name, scratch, flags, recordings)) {
                return use.measure(both);
            }
        }
    }
}
