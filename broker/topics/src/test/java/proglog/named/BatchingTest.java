package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class BatchingTest {

    private static final int MANY = Batching.FEW + 1;

    private boolean areStepsRunning = true;
    private final Batching batching = new Batching(() -> areStepsRunning);

    @Test
    void aFewReplicasWaitForNoBatch() {
        batching.addNews(false);

        assertThat(batching.takeNews(Batching.FEW)).isTrue();
        assertThat(batching.takeNews(Batching.FEW)).as("the same news again").isFalse();
        assertThat(batching.pause(Batching.FEW)).isLessThanOrEqualTo(Duration.ofMillis(2));
    }

    @Test
    void manyReplicasAreAnnouncedTogetherWhenTheirStepsHaveEnded() {
        batching.addNews(false);
        assertThat(batching.takeNews(MANY)).isFalse();
        assertThat(batching.pause(MANY)).isEqualTo(Batching.MAX_PAUSE);

        areStepsRunning = false;
        assertThat(batching.takeNews(MANY)).isTrue();
        assertThat(batching.pause(MANY)).isLessThan(Batching.MAX_PAUSE);
    }

    @Test
    void aPartitionInUseIsAnnouncedAtOnce() {
        batching.addNews(true);
        batching.addNews(false);

        assertThat(batching.takeNews(1000)).isTrue();
        assertThat(batching.takeNews(0)).isFalse();
    }
}
