package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.logs.v1.LogInfo;

final class CreationWaitTest {

    private final CreationWait wait = new CreationWait("wide", this::logs, Duration.ofMillis(1));
    private int partitions = 5;
    private int led;

    private List<LogInfo> logs() {
        return IntStream.range(0, partitions)
                .mapToObj(i ->
                        LogInfo.newBuilder()
                                .setName(i == 0 ? "wide" : "wide:" + i)
                                .setLeader(i < led ? "node-0" : "")
                                .build())
                .toList();
    }

    // Each request times out after one more election, until `most` partitions have a leader.
    private LogInfo request(int most) {
        led = Math.min(most, led + 1);
        if (led < 5) {
            throw new OutcomeUnknownException("no response");
        }
        return logs().getFirst();
    }

    @Test
    void lastsWhileMorePartitionsGetALeader() {
        assertThat(wait.await(() -> request(5)).getName()).isEqualTo("wide");
    }

    @Test
    void endsWithoutProgressAndSaysThatTheWorkGoesOn() {
        assertThatThrownBy(() -> wait.await(() -> request(3)))
                .isInstanceOf(OutcomeUnknownException.class)
                .hasMessageContainingAll("is created", "3 of its 5 partitions", "keep trying");
    }

    @Test
    void doesNotClaimATopicThatIsNotListed() {
        partitions = 0;

        assertThatThrownBy(() -> wait.await(() -> request(0)))
                .hasMessage("the creation of 'wide' is not confirmed: no response");
    }

    @Test
    void neverSaysThatNothingHappenedOnceTheTopicExists() {
        assertThatThrownBy(() ->
                        wait.await(() -> {
                            if (led > 0) {
                                throw new LogUnavailableException("no leader");
                            }
                            return request(1);
                        }))
                .isInstanceOf(OutcomeUnknownException.class);
    }
}
