package proglog.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class CatchUpMarginTest {

    private static final long WINDOW = 1_000;

    private final CatchUpMargin margin = new CatchUpMargin(WINDOW);

    @Test
    void isZeroOnAnIdleLeader() {
        assertThat(margin.entries(0, 500, 1)).isZero();
        assertThat(margin.entries(WINDOW, 500, 1)).isZero();
    }

    @Test
    void isWhatABusyLeaderAppendsInAWindow() {
        var _ = margin.entries(0, 500, 1);

        assertThat(margin.entries(WINDOW, 700, 1)).isEqualTo(200);
        assertThat(margin.entries(WINDOW * 5 / 2, 1_000, 1)).isEqualTo(200);
    }

    @Test
    void neverIncludesTheLatestConfiguration() {
        var _ = margin.entries(0, 500, 501);

        assertThat(margin.entries(WINDOW, 700, 650)).isEqualTo(50);
        assertThat(margin.entries(2 * WINDOW, 900, 900)).isZero();
    }

    @Test
    void ignoresACallThatWasLongAgo() {
        var _ = margin.entries(0, 500, 1);

        assertThat(margin.entries(100 * WINDOW, 90_000, 1)).isZero();
    }
}
