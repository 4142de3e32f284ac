package proglog.bench.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import proglog.bench.BenchReport;
import proglog.bench.Figure;
import proglog.bench.Scale;
import proglog.bench.Scratch;

class StorageBenchTest {

    @TempDir private Path directory = Path.of("");

    private final StorageBench bench = new StorageBench();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final CommandLine command =
            bench.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));

    @Test
    void measuresInFullUnlessTold() {
        command.parseArgs();

        assertThat(bench.scale()).isEqualTo(Scale.full());
    }

    @Test
    void measuresLessWhenTold() {
        command.parseArgs("--quick", "--rounds", "2");

        assertThat(bench.scale()).isEqualTo(Scale.quick().withRounds(2));
    }

    @ParameterizedTest
    @CsvSource({
        "--rounds=0,'--rounds is 0, must be from 1 to 1000'",
        "--rounds=1001,'--rounds is 1001, must be from 1 to 1000'",
        "--only=speed,'--only is speed, must be one of append-1, append-4, '",
        "--quik,Unknown option: '--quik'"
    })
    void refusesOptionsThatMakeNoSense(String option, String message) {
        assertThat(command.execute(option)).isEqualTo(2);

        assertThat(err.toString()).contains(message.replace("\"", ""));
    }

    @Test
    void helpHasExamples() {
        assertThat(command.execute("--help")).isZero();

        assertThat(out.toString())
                .contains("--only=NAME", "append-1,", "sync-latency")
                .contains("proglog bench storage --quick\n", "Exit codes:");
    }

    @Test
    void saysWhenNothingCanBeMeasured() throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "not a directory");

        assertThat(command.execute("--dir", file.toString())).isEqualTo(2);

        assertThat(err.toString()).startsWith("nothing could be measured: ");
    }

    @Test
    void refusesADiskWithoutRoom() {
        assertThatThrownBy(() -> Scratch.create(directory, Long.MAX_VALUE))
                .hasMessageMatching(
                        "not enough room: [0-9,]+ MiB are needed, [0-9,]+ MiB are free");
    }

    @ParameterizedTest
    @CsvSource({
        "append-allocation,AppendBenchmark -prof gc",
        "sequential-read,FollowBenchmark",
        "random-read,ReadBenchmark"
    })
    void saysHowJmhMeasuresWhatItLeavesOut(String name, String arguments) {
        assertThat(command.execute("--only", name, "--dir", directory.toString())).isZero();

        assertThat(err.toString()).contains(name + " is left out", "bench jmh " + arguments);
        assertThat(BenchReport.parse(out.toString()).figures()).isEmpty();
    }

    @Test
    void readsAReportWithTargetsAndSaysThatItChecksNone() throws Exception {
        Path json =
                Files.writeString(
                        directory.resolve("report.json"),
                        """
                        {"version": 1, "benchmark": "storage", "scale": "full", "commit": "c0ffee",
                         "machine": {"cores": 4, "memoryMiB": 2048, "loadAverage": 0.25, "jvm": "a JVM",
                                     "system": "an OS", "fileSystem": "ext4"},
                         "pass": false,
                         "figures": [{"name": "append", "question": "how fast?", "unit": "ratio",
                                      "value": 0.7, "min": 0.5, "max": 0.9, "details": {}, "pass": false,
                                      "target": {"relation": "AT_LEAST", "bound": 0.8}}]}
                        """);

        assertThat(command.execute("--from", json.toString(), "--check")).isZero();

        assertThat(err.toString()).contains("--check does nothing");
        assertThat(BenchReport.parse(out.toString()).figures())
                .containsExactly(
                        new Figure("append", "how fast?", "ratio", 0.7, 0.5, 0.9, Map.of()));
    }
}
