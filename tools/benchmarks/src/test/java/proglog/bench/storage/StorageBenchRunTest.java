package proglog.bench.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.bench.BenchReport;
import proglog.bench.Figure;
import proglog.bench.Scale;
import proglog.grpc.cli.StatusLine;

/// The whole bench on very little data: that every figure is there, not how fast anything is.
class StorageBenchRunTest {

    private static final int KIB = 1024;
    private static final Scale TINY =
            new Scale(
                    "tiny",
                    1,
                    Duration.ofSeconds(1),
                    256 * KIB,
                    1024 * KIB,
                    Duration.ofMillis(20),
                    5,
                    1024 * KIB);

    @TempDir private Path directory = Path.of("");

    @Test
    void measuresEveryFigureAndLeavesNothingBehind() throws Exception {
        StorageBench bench = new StorageBench();
        bench.commandLine().parseArgs("--dir", directory.toString());
        StringWriter terminal = new StringWriter();

        BenchReport report = bench.measure(TINY, new StatusLine(new PrintWriter(terminal), true));

        assertThat(report.figures())
                .extracting(Figure::name)
                .containsExactly(
                        "append-1-caller",
                        "append-4-callers",
                        "group-commit-platform",
                        "group-commit-virtual",
                        "sync-latency",
                        "open-after-kill",
                        "heap-of-large-log");
        assertThat(report.figures())
                .allSatisfy(figure -> {
                    assertThat(figure.value()).isBetween(figure.min(), figure.max());
                    assertThat(figure.details().values())
                            .allSatisfy(detail -> assertThat(detail).isFinite());
                });
        assertThat(report.machine().cores()).isPositive();
        assertThat(BenchReport.parse(report.toJson())).isEqualTo(report);
        assertThat(terminal.toString()).contains("[1/6] append-1").contains("[6/6] open");
        assertThat(directory).isEmptyDirectory();
    }
}
