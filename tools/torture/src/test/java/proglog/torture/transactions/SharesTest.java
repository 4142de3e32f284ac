package proglog.torture.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import proglog.torture.transactions.Shares.Share;

final class SharesTest {

    private static Share reads(Integer... partitions) {
        return new Share("member", true, Set.of(partitions));
    }

    private static Share away(Integer... partitions) {
        return new Share("member", false, Set.of(partitions));
    }

    @Test
    void eachPartitionHasOneReaderAndEachSubscriberAPartition() {
        assertThat(List.of(List.of(reads(0, 2), reads(1)), List.of(reads(0, 1, 2), away())))
                .allMatch(Shares::areRight);
        assertThat(
                        List.of(
                                List.of(reads(0, 2), away()),
                                List.of(reads(0, 1), reads(1, 2)),
                                List.of(reads(0, 1, 2), reads()),
                                List.of(reads(0, 1), away(2))))
                .noneMatch(Shares::areRight);
    }

    @Test
    void countsTheTimeSinceTheSharesWereRightWithinOneWorkingPeriod() {
        var working = List.of(new Harness.Period(0, 30), new Harness.Period(50, 100));
        List<Share> wrong = List.of(reads(0, 2));
        Shares shares = new Shares();

        assertThat(shares.see(wrong, 10, working)).isZero();
        assertThat(shares.see(wrong, 60, working)).isEqualTo(Duration.ofNanos(20));
        assertThat(shares.see(List.of(reads(0, 1, 2)), 70, working)).isZero();
        assertThat(shares.see(wrong, 80, working)).isZero();
    }
}
