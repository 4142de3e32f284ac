package proglog.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import proglog.bench.Scale;
import proglog.bench.compare.others.OtherSystems;
import proglog.grpc.cli.StatusLine;

class CompareBenchTest {

    // That every figure is there, not how fast anything is.
    static final Scale TINY =
            new Scale("tiny", 1, Duration.ofMillis(10), 1, 1, Duration.ofMillis(50), 5, 1);

    private static final long STALL_MINUTES = 5;

    private final StringWriter progress = new StringWriter(); // a line for each load
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final CommandLine command =
            new CommandLine(new CompareBench())
                    .setOut(new PrintWriter(out))
                    .setErr(new PrintWriter(err));

    @Test
    void helpHasExamples() {
        assertThat(command.execute("--help")).isZero();

        assertThat(out.toString())
                .contains("--only=NAME", "large-batches", "--systems=NAME", "kafka-sync")
                .contains("proglog bench compare --quick\n", "Exit code: 0; 1 when", "; 2 when");
    }

    @Test
    void refusesWhatItCannotMeasure() {
        assertThat(command.execute("--only=batch")).isEqualTo(2);
        assertThat(command.execute("--systems=pulsar")).isEqualTo(2);
        assertThat(command.execute("--hold=-1")).isEqualTo(2);
        assertThat(command.execute("--profiler=missing.so")).isEqualTo(2);

        assertThat(err.toString())
                .contains("--only is batch, must be one of after-batches, batches, reads")
                .contains("--hold is -1, must be 0 or more")
                .contains("--profiler is missing.so, must be a file")
                .contains("--systems is pulsar, must be one of kafka-sync, kafka");
    }

    @Test
    @Tag("slow") // it downloads Kafka and starts nine servers
    @Tag("cluster")
    @Tag("minutes")
    @Timeout(value = 3, unit = TimeUnit.HOURS) // it fails when it stalls
    void measuresEverySystemAndLeavesNothingBehind(@TempDir Path directory) throws Exception {
        CompareReport report =
                unlessItStalls(() ->
                        run(
                                directory,
                                List.copyOf(ComparedLoad.all().keySet()),
                                OtherSystems.NAMES));

        assertThat(report.absent()).isEmpty();
        assertThat(report.systems()).hasSize(1 + OtherSystems.NAMES.size());
        assertThat(report.comparisons())
                .filteredOn(comparison -> !comparison.name().equals("rebalance"))
                .filteredOn(comparison -> !EventLoads.measured(comparison))
                .hasSize(13)
                .allSatisfy(comparison ->
                        assertThat(comparison.results()).hasSize(1 + OtherSystems.NAMES.size()));
        assertThat(report.comparisons())
                .filteredOn(EventLoads::measured)
                .hasSize(26)
                .allSatisfy(comparison -> assertThat(comparison.results()).hasSize(3));
        assertThat(directory).isEmptyDirectory();
    }

    private CompareReport unlessItStalls(Callable<CompareReport> comparison) throws Exception {
        try (var thread = Executors.newSingleThreadExecutor()) {
            Future<CompareReport> report = thread.submit(comparison);
            try {
                while (true) {
                    String shown = progress.toString();
                    try {
                        return report.get(STALL_MINUTES, TimeUnit.MINUTES);
                    } catch (TimeoutException _) {
                        assertThat(progress.toString()).as("the progress").isNotEqualTo(shown);
                    }
                }
            } finally {
                thread.shutdownNow();
            }
        }
    }

    private CompareReport run(Path directory, List<String> loads, List<String> systems)
            throws Exception {
        return new CompareRun(
                        directory,
                        TINY,
                        loads,
                        systems,
                        false,
                        Duration.ofMillis(100),
                        1,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        new PrintWriter(err),
                        new StatusLine(new PrintWriter(progress), true))
                .run();
    }
}
