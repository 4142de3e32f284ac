package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import proglog.Bytes;

/// A pause of the producer's process fails no send that can be repeated safely, and repeats no
/// other.
final class PauseTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong millis = new AtomicLong();
    private final AwakeClock clock =
            new AwakeClock(nanos::get, () -> Instant.ofEpochMilli(millis.get()));
    private final List<ProducerBatch> allSent = new ArrayList<>();
    private final BatchQueue queue =
            new BatchQueue(ProducerConfig.defaults().withBatches(1, 4), () -> 7);

    @Test
    void aStoppedProcessUsesUpNoTimeOut() {
        add();

        nanos.addAndGet(HOUR.toNanos());

        assertThat(queue.expire(now())).isEmpty();
    }

    @Test
    void timePassesWhileTheProcessRunsOrIdles() {
        add();

        for (int second = 0; second < 30; second++) {
            assertThat(queue.expire(now())).isEmpty();
            nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        }
        assertThat(queue.expire(now())).hasSize(1);

        nanos.addAndGet(HOUR.toNanos());
        assertThat(clock.afterIdling()).isEqualTo(nanos.get());
    }

    @Test
    void aFirstBatchInDoubtIsNotRepeatedAfterASuspension() {
        add();
        ProducerBatch sent = send();
        add();

        millis.addAndGet(HOUR.toMillis());
        now();
        assertThat(queue.expire(now())).as("its answer may still come").isEmpty();
        queue.timedOut();

        assertThat(queue.expire(now())).containsExactly(sent);
        assertThat(queue.hasNext()).isTrue();
    }

    @Test
    void aLaterBatchIsRepeatedBecauseTheClusterWouldSayThatItHasForgotten() {
        add();
        send();
        queue.answered();
        add();
        ProducerBatch sent = send();

        nanos.addAndGet(HOUR.toNanos());
        now();
        queue.timedOut();

        assertThat(queue.expire(now())).isEmpty();
        assertThat(queue.next()).isSameAs(sent);
    }

    @Test
    void aGapOfMoreThanThreeSecondsCountsAsOnePeriod() {
        AtomicInteger pauses = new AtomicInteger();
        for (int gap = 1; gap <= 2; gap++) {
            nanos.addAndGet(3_000_000_000L);
            millis.addAndGet(3_000);
            assertThat(clock.now(pauses::incrementAndGet)).isEqualTo(gap * 3_000_000_000L);
        }
        assertThat(pauses).hasValue(0);

        nanos.addAndGet(3_000_000_001L);

        assertThat(clock.now(pauses::incrementAndGet)).isEqualTo(6_500_000_000L);
        assertThat(pauses).hasValue(1);
    }

    private long now() {
        return clock.now(() -> allSent.forEach(ProducerBatch::paused));
    }

    private void add() {
        queue.add(PendingSend.of(Bytes.utf8("value")), now());
    }

    private ProducerBatch send() {
        ProducerBatch next = queue.next();
        next.toBatch();
        allSent.add(next);
        return next;
    }
}
