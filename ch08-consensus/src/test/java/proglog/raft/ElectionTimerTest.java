package proglog.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ElectionTimerTest {

    private final ElectionTimer timer = new ElectionTimer(1000, new SplittableRandom(1), 5000);

    @Test
    void elapsesAfterOneToTwoTimeouts() {
        for (int i = 0; i < 10; i++) {
            assertThat(timer.deadlineMillis() - timer.nowMillis()).isBetween(1000L, 1999L);
            timer.advanceTo(timer.deadlineMillis() - 1);
            assertThat(timer.hasElapsed()).isFalse();
            timer.advanceTo(timer.deadlineMillis());
            assertThat(timer.hasElapsed()).isTrue();
            timer.reset();
        }
    }

    @Test
    void remembersALeaderForOneTimeout() {
        assertThat(timer.hasHeardLeaderLately()).isFalse();
        timer.heardLeader();

        timer.advanceTo(5999);
        assertThat(timer.hasHeardLeaderLately()).isTrue();
        timer.advanceTo(6000);
        assertThat(timer.hasHeardLeaderLately()).isFalse();
    }
}
