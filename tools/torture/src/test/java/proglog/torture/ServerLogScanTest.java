package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Which exceptions in a server log fail a run.
final class ServerLogScanTest {

    @Test
    void acceptsARootCauseOnlyAfterItsFault() {
        String log =
                """
                19:15:00.160 WARN  Roller - an index could not be sealed
                proglog.LogUnavailableException: closed
                \tat proglog.storage.FailedSyncException.orFail(FailedSyncException.java:20)
                Caused by: java.io.IOException: No space left on device
                """;

        assertThat(scan(log, FaultKind.FULL_DISK)).isEmpty();
        assertThat(scan(log, FaultKind.FAILING_SYNC))
                .singleElement()
                .asString()
                .startsWith("`java.io.IOException: No space left on device` on n1, at `19:15");
    }

    @Test
    void aLackOfDescriptorsExplainsAListingThatFailsWithoutACause() {
        String log =
                """
                19:15:00.117 ERROR LocalSnapshotStorage - Fail to destroy snapshot /d/snapshots/temp.
                java.io.IOException: Unknown I/O error listing contents of directory: /d/snapshots/temp
                19:15:00.169 WARN  A - retrying: java.io.IOException: /d/snapshots/temp cannot be emptied
                """;

        assertThat(scan(log, FaultKind.NO_DESCRIPTORS)).isEmpty();
        assertThat(scan(log, FaultKind.FULL_DISK)).hasSize(2);
    }

    @Test
    void listsEachDistinctExceptionOnce() {
        String log =
                """
                19:15:00.160 WARN  A - retrying: java.lang.IllegalStateException: entry 7
                19:15:00.161 WARN  A - retrying: java.lang.IllegalStateException: entry 81
                19:15:00.162 WARN  B - java.net.ConnectException: refused
                Exception in thread "main" java.lang.OutOfMemoryError
                """;

        assertThat(scan(log, FaultKind.values()))
                .satisfiesExactly(
                        first -> assertThat(first).contains("entry 7").endsWith("(2 in all)"),
                        second -> assertThat(second).contains("OutOfMemoryError"));
    }

    @Test
    void believesANodeThatCallsAFailureUnexpected() {
        String cause = "\njava.util.concurrent.TimeoutException";

        assertThat(scan("19:15:00.160 WARN  A - retrying" + cause)).isEmpty();
        assertThat(scan("19:15:00.160 WARN  A - logs has failed unexpectedly" + cause)).hasSize(1);
    }

    private static List<String> scan(String log, FaultKind... injected) {
        var scan = new ServerLogScan(Set.of(injected));
        scan.read("n1", log.lines());
        return scan.violations().stream().map(Violation::evidence).toList();
    }
}
