package proglog.kafka.produce;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class BacklogTest {

    private final Backlog backlog = new Backlog();

    @Test
    void isStuckOnlyWhileAppendsWaitLongerThanTheirSizeExplains() {
        assertThat(backlog.isStuckFor(Duration.ZERO)).isFalse();
        backlog.began(100);
        assertThat(backlog.isStuckFor(Duration.ZERO)).isTrue();
        assertThat(backlog.isStuckFor(Duration.ofHours(1))).isFalse();
        backlog.ended();
        assertThat(backlog.isStuckFor(Duration.ZERO)).isFalse();

        backlog.began(1L << 40);
        assertThat(backlog.isStuckFor(Duration.ZERO)).isFalse();
    }
}
