package proglog.topics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class WarningTest {

    private static final long GIB = 1L << 30;
    private static final Vitals.Disk EMPTY = new Vitals.Disk(GIB, GIB, Optional.empty());

    private static List<Warning> warnings(Vitals node) {
        return Stream.of(Warning.values()).filter(one -> one.of(node).isPresent()).toList();
    }

    private static Trend trend(int minutes, IntToLongFunction byMinute) {
        Trend trend = new Trend();
        IntStream.rangeClosed(0, minutes)
                .forEach(at -> trend.add(Duration.ofMinutes(at), byMinute.applyAsLong(at)));
        return trend;
    }

    private static Vitals withDisk(int minutes, IntToLongFunction gibibytes) {
        var disk =
                new Vitals.Disk(
                        GIB * gibibytes.applyAsLong(minutes),
                        1000 * GIB,
                        trend(minutes, at -> GIB * gibibytes.applyAsLong(at)).timeToZero());
        return new Vitals(disk, List.of(), Duration.ZERO, 0, false, List.of(), Optional.empty());
    }

    @Test
    void aDiskThatFillsSteadilyIsReportedSixHoursAhead() {
        assertThat(warnings(withDisk(140, at -> 1000 - 2L * at))).isEmpty();
        assertThat(Warning.DISK_FILLING.of(withDisk(141, at -> 1000 - 2L * at)).orElseThrow())
                .contains("735232 MiB", "about 360 min");
    }

    @Test
    void oneLargeWritePredictsNothing() {
        for (int minutes = 0; minutes < 30; minutes++) {
            assertThat(warnings(withDisk(minutes, at -> at < 12 ? 900 : 200))).isEmpty();
        }
    }

    @Test
    void aDiskIsEitherNearlyFullOrFull() {
        assertThat(warnings(withDisk(0, _ -> 100))).isEmpty();
        assertThat(warnings(withDisk(0, _ -> 99))).containsExactly(Warning.DISK_FILLING);
        assertThat(warnings(withDisk(20, at -> 20 - at))).containsExactly(Warning.DISK_FULL);
    }

    @Test
    void aBurstOfFailedLoginsIsReportedForFiveMinutes() {
        for (int minutes = 0; minutes < 30; minutes++) {
            long failed = trend(minutes, at -> at < 12 ? at : at + 20).increase();

            assertThat(
                            warnings(
                                    new Vitals(
                                            EMPTY,
                                            List.of(),
                                            Duration.ZERO,
                                            failed,
                                            false,
                                            List.of(),
                                            Optional.empty())))
                    .isEqualTo(
                            minutes >= 12 && minutes < 17
                                    ? List.of(Warning.FAILED_LOGINS)
                                    : List.of());
        }
    }

    @Test
    void manyWaitsAreOverloadButOnePauseIsNot() {
        CpuWait wait = new CpuWait();
        Supplier<List<Warning>> now =
                () ->
                        warnings(
                                new Vitals(
                                        EMPTY,
                                        List.of(),
                                        wait.mean(),
                                        0,
                                        false,
                                        List.of(),
                                        Optional.empty()));

        wait.add(Duration.ofHours(1).toNanos());
        assertThat(now.get()).isEmpty();
        IntStream.range(0, 120).forEach(_ -> wait.add(Duration.ofMillis(60).toNanos()));
        assertThat(now.get()).containsExactly(Warning.OVERLOADED);
        IntStream.range(0, 120).forEach(_ -> wait.add(0));
        assertThat(now.get()).isEmpty();
    }

    @Test
    void namesTheLimitsThatAreNearButNoTopic() {
        var limits =
                List.of(
                        new Vitals.Usage("replicas", 84, 100),
                        new Vitals.Usage("positions", "secret", 0.85));

        assertThat(
                        Warning.LIMIT_NEAR
                                .of(
                                        new Vitals(
                                                EMPTY,
                                                limits,
                                                Duration.ZERO,
                                                0,
                                                false,
                                                List.of(),
                                                Optional.empty()))
                                .orElseThrow())
                .startsWith("uses 85% of the limit positions;")
                .doesNotContain("secret");
    }
}
