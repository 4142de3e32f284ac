package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.torture.progress.GrantedTime;

/// The promises about progress, exits and disks hold only for nodes and majorities that are well.
final class HealthChecksTest {

    private static final DiskBudget BUDGET = new DiskBudget(1_000);

    private final AtomicLong now = new AtomicLong();
    private final Sickness sickness = new Sickness(3, now::get);
    private final GrantedTime time = new GrantedTime(now::get);
    private final Advances advances = new Advances("consumer 1", Duration.ofSeconds(10));

    @Test
    void seesAClientThatStandsStillWhileOneNodeIsSick() {
        advances.add(at(5));
        sickness.begins("n1");
        advances.add(at(16));
        advances.add(at(26));

        assertThat(advances.violations(sickness.majorityWell(), time))
                .extracting(Violation::evidence)
                .containsExactly("consumer 1 stalled from 5 s to 16 s, at most 10 s are allowed");
        assertThat(advances.longestStall(sickness.majorityWell())).hasSeconds(11);
    }

    @Test
    void seesAClientThatNeverAdvancesAgain() {
        advances.add(at(5));
        at(16);

        assertThat(advances.violations(sickness.majorityWell(), time)).hasSize(1);
    }

    @Test
    void expectsNoAdvanceWithoutAMajority() {
        advances.add(at(5));
        sickness.begins("n1");
        at(8);
        sickness.begins("n2");
        at(60);
        sickness.ends("n1");
        advances.add(at(69));

        assertThat(advances.violations(sickness.majorityWell(), time)).isEmpty();
        assertThat(advances.longestStall(sickness.majorityWell())).hasSeconds(9);
    }

    @Test
    void seesThatASickNodeEndsAnother() {
        sickness.begins("n1");
        at(60);

        assertThat(HealthChecks.exit(sickness, "n1", 1)).isEmpty();
        assertThat(HealthChecks.exit(sickness, "n2", 1).map(Violation::promise))
                .contains("a healthy node does not end");
    }

    @Test
    void letsAnyNodeEndWithoutAMajorityButNotCrash() {
        sickness.begins("n1");
        sickness.begins("n2");
        at(60);

        assertThat(HealthChecks.exit(sickness, "n3", 1)).isEmpty();
        assertThat(HealthChecks.exit(sickness, "n1", 134).map(Violation::promise))
                .contains("a node that gives up has exit code 1");
    }

    @Test
    void seesAHealthyDiskBeyondRetention() {
        long tooMuch = BUDGET.maxBytes() + 1;
        sickness.begins("n1");
        sickness.begins("n2");
        at(55);
        sickness.ends("n2");
        at(60);

        assertThat(HealthChecks.disk(sickness, "n3", tooMuch, BUDGET)).isPresent();
        assertThat(HealthChecks.disk(sickness, "n3", BUDGET.maxBytes(), BUDGET)).isEmpty();
        assertThat(HealthChecks.disk(sickness, "n1", tooMuch, BUDGET)).as("sick").isEmpty();
        assertThat(HealthChecks.disk(sickness, "n2", tooMuch, BUDGET)).as("just healed").isEmpty();
    }

    @Test
    void countsALinkedFileOnceAndDamagedFilesNever(@TempDir Path data) throws IOException {
        Path store = Files.write(data.resolve("1.store"), new byte[100]);
        Files.createLink(
                Files.createDirectory(data.resolve("snapshots")).resolve("1.store"), store);
        Files.write(data.resolve("snapshots/state"), new byte[10]);
        Files.write(Files.createDirectory(data.resolve("damaged")).resolve("vote"), new byte[1]);

        assertThat(DiskWatch.bytes(data)).isEqualTo(110);
    }

    private long at(int second) {
        now.set(Duration.ofSeconds(second).toNanos());
        return now.get();
    }
}
