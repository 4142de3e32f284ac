package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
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

    @Test
    void lastsWhileMoreReplicasOpenAlthoughEveryOtherListIsLate() {
        AtomicInteger requests = new AtomicInteger();
        AtomicInteger lists = new AtomicInteger();
        Supplier<List<LogInfo>> late =
                () -> {
                    int open = lists.getAndIncrement() % 2 == 0 ? requests.get() : 0;
                    var log = LogInfo.newBuilder().setName("wide");
                    for (int i = 0; i < 5; i++) {
                        log.addCopiesBuilder().setProblem(i < open ? "" : "not open yet");
                    }
                    return List.of(log.build());
                };

        assertThatThrownBy(() ->
                        new CreationWait("wide", late, Duration.ofMillis(1))
                                .await(() -> timeOut(requests)))
                .hasMessageContaining("0 of its 1 partitions");
        assertThat(requests).as("one for each replica, and one in vain").hasValue(6);
    }

    private static LogInfo timeOut(AtomicInteger requests) {
        requests.incrementAndGet();
        throw new OutcomeUnknownException("no response");
    }

    @Test
    void endsWhenNothingCanBeListedOrOnlyOtherTopics() {
        Supplier<List<LogInfo>> unreachable =
                () -> {
                    throw new LogUnavailableException("no server");
                };

        for (var lists : List.<Supplier<List<LogInfo>>>of(unreachable, this::logs)) {
            AtomicInteger requests = new AtomicInteger();
            var narrow = new CreationWait("narrow", lists, Duration.ofHours(1));

            assertThatThrownBy(() -> narrow.await(() -> timeOut(requests)))
                    .hasMessageContaining("is not confirmed");
            assertThat(requests).hasValue(1);
        }
    }
}
