package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.grpc.cli.StatusLine;

/// A complete run with nodes that do not replicate: the checker finds the violations.
final class FakeClusterTest {

    @Test
    void findsOutNodesThatDoNotAgree(@TempDir Path directory) throws Exception {
        TortureSettings settings =
                new TortureSettings(
                        11,
                        Set.of(FaultKind.KILL_ALL),
                        3,
                        Optional.empty(),
                        Duration.ofMillis(1), // no time for a fault
                        Timing.quick(),
                        Duration.ofSeconds(1), // they never will be alike
                        NodeProgram.of(FakeNode.class.getName()),
                        Optional.empty(),
                        DiskBudget.UNLIMITED,
                        "course", // which has no backups, either
                        Path.of("../../ch05-security/acl"),
                        0,
                        RecoveryGoal.DEFAULT,
                        false,
                        false,
                        Strain.NONE);
        StatusLine silent = new StatusLine(new PrintWriter(new StringWriter()), false);
        Capabilities bare =
                new Capabilities(Set.of(FaultKind.Need.NOTHING), List.of("only processes"));

        TortureReport report = TortureRun.of(settings, directory, bare, silent);

        assertThat(report.passed()).isFalse();
        assertThat(report.violations())
                .extracting(Violation::promise)
                .contains(
                        "all nodes have the same record at the same offset",
                        "no acknowledged record is lost",
                        "no linearizable read is stale");
    }
}
