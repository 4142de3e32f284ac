package proglog.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import proglog.bench.MachineInfo;

class ConditionsTest {

    @Test
    void aMachineIsBusyWhenOthersUseMoreThanATenthOfIt() {
        assertThat(notice(10, 10, 0)).isEmpty();
        assertThat(notice(11, OtherWork.UNKNOWN, 0).orElseThrow())
                .contains("busy: other programs used 11 % of its CPU time before the run");
        assertThat(notice(0, 40, 0).orElseThrow()).contains("busy: other programs used up to 40 %");
    }

    @Test
    void theLoadAverageCountsOnlyWhereNothingBetterIsKnown() {
        assertThat(notice(0, 0, 5.6)).isEmpty();
        assertThat(notice(OtherWork.UNKNOWN, OtherWork.UNKNOWN, 1)).isEmpty();
        assertThat(notice(OtherWork.UNKNOWN, OtherWork.UNKNOWN, 5.6).orElseThrow())
                .contains("busy: its load average was 5.60");
    }

    @Test
    void neitherTheRunNorTheKernelIsOtherWork() {
        OtherWork before = OtherWork.parse("cpu  100 0 0 900 0 0 0 0 0 0", List.of(process(50, 0)));
        // Of 1,000 ticks, 600 are user time, 450 of them the run's, and 50 were stolen.
        OtherWork after =
                OtherWork.parse(
                        "cpu  690 10 200 1000 30 10 10 50 0 0",
                        List.of(process(150, 50), process(300, 0)));

        assertThat(after.percentSince(before)).isEqualTo(20);
        assertThat(after.percentSince(after)).isEqualTo(OtherWork.UNKNOWN);
    }

    @Test
    void eachProductThatWasNotSteadyIsNamedOnce() {
        List<WarmUp.Outcome> warmUps =
                List.of(
                        new WarmUp.Outcome("ours", 60, true, List.of()),
                        new WarmUp.Outcome("kafka-sync", 60, false, List.of()),
                        new WarmUp.Outcome("kafka", 60, false, List.of()),
                        new WarmUp.Outcome("ours-kafka", 60, false, List.of()));

        assertThat(new Conditions(0, 0, warmUps).unsteadyNotice().orElseThrow())
                .startsWith("Kafka and Proglog were still warming up, so their throughput");
        assertThat(new Conditions(0, 0, warmUps.subList(0, 1)).unsteadyNotice()).isEmpty();
    }

    private static String process(int user, int endedChildren) {
        return "7 (a) b) S 1 7 7 0 -1 0 9 9 9 9 %s 99 %s 99 20 0".formatted(user, endedChildren);
    }

    private static Optional<String> notice(double before, double during, double loadAverage) {
        return new Conditions(before, during, List.of())
                .busyNotice(new MachineInfo(2, 2048, loadAverage, "", "", ""));
    }
}
