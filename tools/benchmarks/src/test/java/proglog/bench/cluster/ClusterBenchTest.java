package proglog.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import proglog.bench.Figure;
import proglog.bench.Scale;
import proglog.bench.Scratch;
import proglog.grpc.cli.StatusLine;
import proglog.loadbalance.Main;

@Tag("cluster")
class ClusterBenchTest {

    private static final int KIB = 1024;
    private static final List<String> QUICK =
            List.of("-XX:TieredStopAtLevel=1", "-XX:-UseG1GC", "-XX:+UseSerialGC");

    // Without C2, heartbeats wait for seconds while batches are encrypted.
    private static final List<String> PATIENT = List.of("--election-timeout", "4s");

    // That every figure is there, not how fast anything is.
    private static final Scale TINY =
            new Scale(
                    "tiny",
                    1,
                    Duration.ofMillis(100),
                    256 * KIB,
                    1024 * KIB,
                    Duration.ofMillis(20),
                    5,
                    1024 * KIB,
                    Duration.ofMillis(20));

    // All but `start`, which needs jars, `timeline`, which has a test of its own, and `failover`,
    // which is `failover-tuned` without options.
    private static final List<String> MEASURED =
            List.of(
                    "batches",
                    "latency",
                    "idle",
                    "callers",
                    "reads",
                    "failover-tuned",
                    "rolling-restart",
                    "catch-up",
                    "long-log");
    private static final String FIGURES =
            """
            cluster-batched-rate cluster-batched-engine cluster-unary-engine
            cluster-large-engine cluster-memory-batched
            cluster-latency cluster-latency-large cluster-latency-follower
            cluster-idle cluster-callers
            cluster-read-linearizable cluster-read-local cluster-follow
            cluster-failover-tuned
            cluster-rolling-errors cluster-rolling-steady cluster-rolling-single
            cluster-catch-up cluster-catch-up-p99 cluster-memory-catch-up
            cluster-catch-up-started cluster-catch-up-p99-started cluster-memory-catch-up-started
            cluster-restart\
            """;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final CommandLine command =
            new ClusterBench(Optional.empty())
                    .commandLine()
                    .setOut(new PrintWriter(out))
                    .setErr(new PrintWriter(err));

    @Test
    void helpHasExamples() {
        assertThat(command.execute("--help")).isZero();

        assertThat(out.toString())
                .contains("--only=NAME", "failover-tuned", "--jfr=DIR")
                .contains("proglog bench cluster --quick\n", "Exit codes:");
    }

    @Test
    void refusesWhatItCannotMeasure() {
        assertThat(command.execute("--only=batch")).isEqualTo(2);

        assertThat(err.toString()).contains("--only is batch, must be one of batches, latency");
    }

    @Test
    @Timeout(300)
    void measuresAClusterAndLeavesNothingBehind(@TempDir Path directory) throws Exception {
        ClusterBench bench =
                new ClusterBench(Optional.of(new ClusterProvider.Fresh(QUICK, Optional.empty())));
        bench.commandLine().parseArgs("--dir", directory.toString(), "--only", "idle");

        assertThat(bench.measure(TINY, new StatusLine(new PrintWriter(err), false)).figures())
                .singleElement()
                .satisfies(figure -> {
                    assertThat(figure.name()).isEqualTo("cluster-idle");
                    assertThat(figure.value()).isBetween(figure.min(), figure.max());
                });
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    @Tag("slow")
    @Tag("minutes")
    @Timeout(900) // it has nine measurements, and restarts nodes
    void measuresEveryFigureAndLeavesNothingBehind(@TempDir Path directory) throws Exception {
        List<List<String>> options = new ArrayList<>();
        List<Figure> figures;
        try (Scratch scratch = Scratch.create(directory, 0);
                BareEngine bare = BareEngine.start(scratch.next(), QUICK)) {
            figures =
                    new ClusterProvider.Fresh(flags(scratch.next()), Optional.empty())
                            .lend(
                                    scratch,
                                    Main.class,
                                    PATIENT,
                                    cluster ->
                                            measure(
                                                    new OneForAll(cluster, bare, options),
                                                    directory));
        }

        assertThat(figures).extracting(Figure::name).containsExactly(FIGURES.split("\\s+"));
        assertThat(figures)
                .allSatisfy(figure -> {
                    assertThat(figure.value()).isBetween(figure.min(), figure.max());
                    assertThat(figure.details().values())
                            .allSatisfy(detail -> assertThat(detail).isFinite());
                });
        assertThat(options).contains(List.of("--election-timeout", "300"));
        assertThat(directory).isEmptyDirectory();
    }

    private List<Figure> measure(ClusterProvider clusters, Path directory)
            throws IOException, InterruptedException {
        ClusterBench bench = new ClusterBench(Optional.of(clusters));
        bench.commandLine()
                .parseArgs("--dir", directory.toString(), "--only", String.join(",", MEASURED));
        return bench.measure(TINY, new StatusLine(new PrintWriter(err), false)).figures();
    }

    // The first node writes a class data archive when it stops; with it, other nodes start in half
    // the time.
    private static List<String> flags(Path archive) {
        String jars =
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(place -> place.endsWith(".jar"))
                        .collect(Collectors.joining(File.pathSeparator));
        List<String> flags = new ArrayList<>(QUICK);
        flags.addAll(
                List.of(
                        "-cp",
                        jars,
                        "-XX:+AutoCreateSharedArchive",
                        "-XX:SharedArchiveFile=" + archive,
                        "-Xlog:cds=off"));
        return flags;
    }

    /// Lends the same nodes to all measurements, and notes with which options they want them.
    private record OneForAll(BenchCluster cluster, BareEngine bare, List<List<String>> options)
            implements ClusterProvider {

        @Override
        public List<Figure> lend(
                Scratch scratch, Class<?> main, List<String> options, Use<BenchCluster> use)
                throws IOException, InterruptedException {
            this.options.add(options);
            cluster.awaitEqual();
            return use.measure(cluster);
        }

        @Override
        public List<Figure> lendBoth(String name, Scratch scratch, Use<ClusterAndEngine> use)
                throws IOException, InterruptedException {
            return use.measure(new ClusterAndEngine(cluster, bare, false));
        }
    }
}
