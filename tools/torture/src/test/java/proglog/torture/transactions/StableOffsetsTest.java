package proglog.torture.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/// A last stable offset is stuck only if the cluster was able to move it.
final class StableOffsetsTest {

    private final List<OffsetSample> samples = new ArrayList<>();

    private void sample(int second, long end, long stable) {
        samples.add(new OffsetSample(new TopicPartition("inputs", 0), nanos(second), end, stable));
    }

    private static long nanos(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }

    private static Harness.Period working(int from, int to) {
        return new Harness.Period(nanos(from), nanos(to));
    }

    private List<String> stuck(Harness.Period... working) {
        return StableOffsets.check(samples, List.of(working)).stream()
                .map(Promise.Broken::evidence)
                .toList();
    }

    @Test
    void reportsAHoldOnceThoughItEndsLater() {
        sample(0, 3, 3);
        sample(10, 4, 3);
        sample(45, 8, 3);
        sample(50, 9, 3);
        sample(51, 9, 9);

        assertThat(stuck(working(0, 60)))
                .containsExactly(
                        "it stayed at inputs-0@3 from 10 s to 50 s of granted time, at most 30 s"
                                + " are allowed");
        assertThat(StableOffsets.longest(samples, List.of(working(0, 60)))).hasSeconds(40);
    }

    @Test
    void acceptsAnIdlePartitionAndOneWhoseTransactionsEnd() {
        sample(0, 3, 3);
        sample(100, 3, 3);
        sample(101, 5, 3);
        sample(125, 9, 5);
        sample(150, 12, 9);

        assertThat(stuck(working(0, 200))).isEmpty();
    }

    @Test
    void countsFromWhenTheRecordExistedThoughTheOffsetCreeps() {
        sample(0, 9, 1);
        sample(20, 9, 2);
        sample(40, 9, 3);

        assertThat(stuck(working(0, 60))).hasSize(1);
    }

    @Test
    void countsOnlyTimeWithinOneWorkingPeriod() {
        sample(0, 4, 3);
        sample(100, 4, 3);

        assertThat(stuck(working(0, 25), working(40, 65), working(75, 200))).isEmpty();
        assertThat(stuck(working(0, 25), working(65, 200))).hasSize(1);
    }

    @Test
    void ignoresTheOldOffsetOfADeposedLeader() {
        sample(0, 4, 3);
        sample(5, 4, 4);
        sample(50, 4, 3);

        assertThat(stuck(working(0, 60))).isEmpty();
    }
}
