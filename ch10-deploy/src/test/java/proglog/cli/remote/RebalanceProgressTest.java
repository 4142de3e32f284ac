package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.OutcomeUnknownException;
import proglog.grpc.cli.WaitNotice;

final class RebalanceProgressTest {

    @Test
    void givesUpOnlyWhileThereIsAnObstacle() {
        RebalanceProgress progress = new RebalanceProgress(Duration.ZERO);
        progress.explain("", "copying");
        assertThatNoException().isThrownBy(() -> progress.pause(Duration.ZERO));

        progress.explain("node-3 is down", "");

        assertThatThrownBy(() -> progress.pause(Duration.ZERO))
                .isInstanceOf(OutcomeUnknownException.class)
                .hasMessageContaining("node-3 is down");
    }

    @ParameterizedTest
    @CsvSource({"'', copying", "node-3 is down, node-3 is down"})
    void aNoticeNamesTheObstacleOrTheState(String obstacle, String notice) {
        Notices.expect(
                notice,
                wait -> {
                    WaitNotice.waitFor("the rebalance");
                    new RebalanceProgress(Duration.ZERO).explain(obstacle, "copying");
                    wait.run();
                });
    }
}
