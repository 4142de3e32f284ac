package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// The short form of the fault suite: each kind of fault once, on three nodes. It leaves to
/// `.ci/full` the kills that a power cut includes, the orderly changes that `RollingRestartTest`
/// and `ThreeMachinesTest` show, and the faults of logs and clients, which take minutes.
@Tag("cluster")
@Tag("minutes")
@Tag("slow")
final class TortureTest {

    private static final Set<FaultKind> KINDS =
            EnumSet.complementOf(
                            EnumSet.of(
                                    FaultKind.KILL_FOLLOWER,
                                    FaultKind.KILL_MAJORITY,
                                    FaultKind.KILL_ALL,
                                    FaultKind.ROLLING_RESTART,
                                    FaultKind.JOIN_AND_LEAVE))
                    .stream()
                    .filter(kind -> kind.reach() != FaultKind.Reach.LOGS)
                    .collect(Collectors.toSet());
    private static final Path ACCESS_LIST = Path.of("../../ch05-security/acl");
    private static final int LAST_LINES = 25;

    // Clients leave the processors to nodes that start; an election takes less time than a fault.
    private static final Timing BRISK =
            new Timing(Duration.ofMillis(800), Duration.ofMillis(1_000), 5, Duration.ofMillis(100));
    private static final List<String> OPTIONS = List.of("--election-timeout", "400");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @Timeout(900)
    void keepsEveryPromise() throws Exception {
        RequiredCapabilities.require();
        StringWriter logFile = new StringWriter();
        StringWriter progress = new StringWriter();
        CommandLine command = Main.commandLine(settings -> settings.with(KINDS, BRISK, nodes()));
        command.setOut(new PrintWriter(logFile, true));
        command.setErr(new PrintWriter(progress, true));

        int exitCode =
                command.execute(
                        "--faults",
                        String.valueOf(KINDS.size()),
                        "--seed",
                        "1",
                        "--retain",
                        "1",
                        "--logs",
                        "1",
                        "--partitions",
                        "1",
                        "--keep",
                        directory.toString(),
                        "--acl",
                        ACCESS_LIST.toString());

        System.out.println(progress);
        System.out.println(logFile);
        if (exitCode != 0) {
            printLastLines();
        }
        assertThat(exitCode).as("%s%s", progress, logFile).isZero();
        assertThat(progress.toString()).contains("\nfault 1 ");
        assertThat(logFile.toString())
                .startsWith("# Torture: passed\n\n" + KINDS.size() + " faults in ")
                .contains("\n| longest | ");
    }

    // Jars alone, so that the nodes get a class data archive.
    private static NodeProgram nodes() {
        List<Path> jars =
                NodeProgram.of(NodeProgram.MAIN).classPath().stream()
                        .filter(place -> place.toString().endsWith(".jar"))
                        .toList();
        return new NodeProgram(jars, List.of(NodeProgram.MAIN), OPTIONS);
    }

    private void printLastLines() throws IOException {
        for (String name : List.of("history.log", "n1/said.log", "n2/said.log", "n3/said.log")) {
            Path file = directory.resolve(name);
            if (Files.exists(file)) {
                List<String> lines = Files.readAllLines(file);
                System.out.println("== the end of " + file);
                lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())
                        .forEach(System.out::println);
            }
        }
    }
}
