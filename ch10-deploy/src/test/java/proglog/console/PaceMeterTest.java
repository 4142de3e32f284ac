package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.opentelemetry.api.common.Attributes;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.InMemoryLog;
import proglog.observability.MeteredLog;
import proglog.observability.Telemetry;
import proglog.observability.TelemetryConfig;

/// The pace of a log that is metered as chapter 6 does it.
final class PaceMeterTest {

    private final Telemetry telemetry = Telemetry.start(TelemetryConfig.of("proglog", "a"));
    private final CommitLog log = MeteredLog.over(new InMemoryLog(), telemetry);
    private final AtomicLong nanos = new AtomicLong(-5);
    private final PaceMeter meter =
            new PaceMeter(telemetry.prometheus()::scrape, nanos::get, Runnable::run);

    @AfterEach
    void close() {
        log.close();
        telemetry.close();
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Test
    void doesNotWaitForASampleOrBeginASecondOne() {
        List<Runnable> begun = new ArrayList<>();
        PaceMeter slow = new PaceMeter(MetricSnapshots::of, () -> 0, begun::add);

        assertThat(List.of(slow.now(), slow.now())).containsOnly(NodeStatus.Pace.NONE);
        assertThat(begun).hasSize(1);
    }

    @Test
    void isZeroBeforeTheSecondSample() {
        var _ = log.append(Bytes.utf8("a"));

        assertThat(meter.now()).isEqualTo(NodeStatus.Pace.NONE);
    }

    @Test
    void countsRecordsPerSecond() {
        var _ = meter.now();
        var _ = log.append(Collections.nCopies(100, Bytes.utf8("12345")));
        var _ = log.read(7);
        pass(Duration.ofSeconds(2));

        NodeStatus.Pace pace = meter.now();

        assertThat(pace.appended()).isEqualTo(50);
        assertThat(pace.bytes()).isEqualTo(250);
        assertThat(pace.read()).isEqualTo(0.5);
        assertThat(pace.median()).isPositive().isLessThan(10);
        assertThat(pace.slowest()).isGreaterThanOrEqualTo(pace.median());
    }

    @Test
    void dropsOldSamples() {
        var _ = meter.now();
        var _ = log.append(Bytes.utf8("a"));
        for (int second = 0; second < 3; second++) {
            pass(Duration.ofSeconds(1));
            assertThat(meter.now().appended()).isPositive();
        }
        pass(Duration.ofSeconds(1));
        var _ = meter.now();
        pass(Duration.ofSeconds(1));

        assertThat(meter.now()).isEqualTo(NodeStatus.Pace.NONE);
    }

    @Test
    void startsAgainAfterAPause() {
        var _ = meter.now();
        var _ = log.append(Bytes.utf8("a"));
        pass(Duration.ofHours(1));

        assertThat(meter.now()).isEqualTo(NodeStatus.Pace.NONE);
        pass(Duration.ofSeconds(1));
        var _ = log.append(List.of(Bytes.utf8("b"), Bytes.utf8("c")));
        pass(Duration.ofSeconds(1));
        assertThat(meter.now().appended()).isEqualTo(2, within(2.0));
    }

    @Test
    void samplesOnceASecond() {
        var _ = meter.now();
        var _ = log.append(Bytes.utf8("a"));
        pass(Duration.ofMillis(999));

        assertThat(meter.now()).isEqualTo(NodeStatus.Pace.NONE);
    }

    @Test
    void countsPartitionsAlsoWhileOthersAreDeleted() {
        Map<String, Long> appended =
                new HashMap<>(Map.of("deleted", 900L, "reopened", 50L, "busy", 10L));
        try (var _ =
                telemetry
                        .meter()
                        .counterBuilder("proglog.logs.appended.records")
                        .buildWithCallback(counter ->
                                appended.forEach((name, records) ->
                                        counter.record(
                                                records,
                                                Attributes.builder()
                                                        .put("proglog.log", name)
                                                        .build())))) {
            var _ = meter.now();
            appended.remove("deleted");
            appended.putAll(Map.of("reopened", 2L, "busy", 30L, "new", 300L));
            var _ = log.append(Bytes.utf8("a"));
            pass(Duration.ofSeconds(1));

            assertThat(meter.now().appended()).isEqualTo(323);
        }
    }

    /// The buckets end at 1, 3 and 7 seconds, and at infinity.
    @ParameterizedTest
    @CsvSource({"20, 60, 20, 0, 2, 6.8", "0, 50, 0, 50, 3, 7", "0, 0, 0, 0, 0, 0"})
    void interpolatesTheLatencyOfRecentAppends(
            long first, long second, long third, long beyond, double median, double slowest) {
        Iterator<MetricSnapshots> scrapes =
                List.of(
                                durations(5, 5, 5, 5),
                                durations(5 + first, 5 + second, 5 + third, 5 + beyond))
                        .iterator();
        PaceMeter scripted = new PaceMeter(scrapes::next, nanos::get, Runnable::run);
        var _ = scripted.now();
        pass(Duration.ofSeconds(8)); // the oldest that a sample may be

        NodeStatus.Pace pace = scripted.now();

        assertThat(pace.median()).isEqualTo(median, within(1e-9));
        assertThat(pace.slowest()).isEqualTo(slowest, within(1e-9));
    }

    private static MetricSnapshots durations(long... counts) {
        double[] bounds = {1, 3, 7, Double.POSITIVE_INFINITY};
        return MetricSnapshots.of(
                HistogramSnapshot.builder()
                        .name("proglog_log_append_duration_seconds")
                        .dataPoint(
                                HistogramDataPointSnapshot.builder()
                                        .classicHistogramBuckets(
                                                ClassicHistogramBuckets.of(bounds, counts))
                                        .build())
                        .build());
    }

    @Test
    void spendsATenthOfTheTimeOnSamplesAtMost() {
        List<Long> seconds = new ArrayList<>();
        nanos.set(Duration.ofSeconds(100).toNanos());
        PaceMeter costly =
                new PaceMeter(
                        () -> {
                            seconds.add(Duration.ofNanos(nanos.get()).toSeconds());
                            pass(Duration.ofSeconds(2));
                            return MetricSnapshots.of();
                        },
                        nanos::get,
                        Runnable::run);

        for (int i = 0; i < 40; i++) {
            var _ = costly.now();
            pass(Duration.ofSeconds(1));
        }

        assertThat(seconds).containsExactly(100L, 120L, 140L);
    }

    @Test
    void aCounterThatHasNotChangedAddsNothing() {
        var _ = log.append(Bytes.utf8("a"));
        var _ = meter.now();
        pass(Duration.ofSeconds(1));

        assertThat(meter.now()).isEqualTo(NodeStatus.Pace.NONE);
    }
}
