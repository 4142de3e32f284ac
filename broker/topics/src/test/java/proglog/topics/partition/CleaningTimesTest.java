package proglog.topics.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.storage.SegmentedLogConfig;
import proglog.topics.catalogue.CleanupPolicy;

final class CleaningTimesTest {

    private static final CleanupPolicy LAG_OF_A_MINUTE =
            new CleanupPolicy(
                    true,
                    Long.MAX_VALUE,
                    SegmentedLogConfig.FOREVER,
                    Duration.ofDays(1),
                    Duration.ofDays(1),
                    Duration.ofMinutes(1),
                    SegmentedLogConfig.FOREVER,
                    0.5,
                    Duration.ofHours(1),
                    1 << 20);

    @ParameterizedTest
    @CsvSource({
        "10, 10, 50", // until the first record is old enough
        "100, 30, 6", // later records become old enough one by one
        "100, 70, 3560" // all are old enough, so only the segment's age is left
    })
    void looksAgainOnlyWhenTimeChangesSomething(long oldest, long newest, long seconds) {
        Optional<Instant> next =
                new CleaningTimes(LAG_OF_A_MINUTE, Instant.EPOCH)
                        .next(
                                Optional.of(Duration.ofSeconds(oldest)),
                                Duration.ofSeconds(newest),
                                Optional.empty());

        assertThat(next).contains(Instant.ofEpochSecond(seconds));
    }
}
