package proglog.course.observability;

import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.course.Log;

/// Stage 6b: a histogram has the duration of every append.
///
/// No check depends on the machine's speed. A recorded duration must lie between the time that the
/// inner log took and the time that the caller waited, however long these are.
public abstract class HistogramChecks extends ObservedLogChecks {

    private static final String DURATION = "mylog.append.duration";

    @Test
    void hasOneMeasurementForEachAppend() throws IOException {
        Log log = observed();

        log.append(values(3));
        log.append(new byte[1]);
        log.read(0);

        step("Three records are appended together, and then one alone. One is read.");
        expectCount(2, "Record one duration for each call of append.");
    }

    @Test
    void measuresInSeconds() throws IOException {
        Log log = observed();
        long begun = System.nanoTime();
        for (int i = 0; i < 20; i++) {
            inner.duringNext(() -> take(0.0002));
            log.append(values(1));
        }
        double waited = (System.nanoTime() - begun) / 1e9;

        step("20 appends take at least 0.0002 s each, and %s s together.".formatted(text(waited)));
        double sum = points().stream().mapToDouble(HistogramPointData::getSum).sum();
        double least = points().stream().mapToDouble(HistogramPointData::getMin).min().orElse(0);
        if (least < 0.00019 || sum > waited * 1.01) {
            step("The least measurement is %s, the sum %s.".formatted(text(least), text(sum)));
            throw story(
                    "The histogram does not have the durations in seconds.",
                    "Read System.nanoTime() before and after the inner append, and divide the"
                            + " difference by 1e9. A division of whole numbers gives 0.");
        }
        if (!metrics(DURATION).stream().allMatch(metric -> metric.getUnit().equals("s"))) {
            throw story("The histogram does not say its unit.", "Call setUnit(\"s\").");
        }
    }

    @Test
    void tellsFastAppendsFromSlowOnes() throws IOException {
        observed().append(values(1));

        step("One record is appended.");
        expectCount(1, "Record one duration for each call of append.");
        List<Double> boundaries = points().getFirst().getBoundaries();
        List<Double> durations = List.of(0.0002, 0.002, 0.02, 0.2, 2.0);
        for (int i = 1; i < durations.size(); i++) {
            double fast = durations.get(i - 1);
            double slow = durations.get(i);
            if (boundaries.stream().noneMatch(boundary -> fast <= boundary && boundary < slow)) {
                step("The boundaries are " + boundaries + ".");
                throw story(
                        "Appends of %s s and of %s s fall into the same bucket."
                                .formatted(text(fast), text(slow)),
                        "Choose boundaries in seconds, with setExplicitBucketBoundariesAdvice.");
            }
        }
    }

    @Test
    void measuresAnAppendThatFails() throws IOException {
        Log log = observed();

        int count = 0;
        for (Exception failure : failures()) {
            fail("append", failure, () -> log.append(values(1)));
            expectCount(
                    ++count,
                    "An append that fails after a long wait must not make the log look fast."
                            + " Record in a finally block.");
        }
        if (points().stream().anyMatch(point -> point.getMin() < 0.00019)) {
            throw story(
                    "The appends took 0.0002 s to fail, but less was recorded.",
                    "Measure an append that fails as any other.");
        }
    }

    @Test
    void measuresOverlappingAppendsApart() throws IOException {
        Log log = observed();
        log.append(values(1)); // loads the classes, which would make the second append slow
        expectCount(1, "Record one duration for each call of append.");
        double before = points().stream().mapToDouble(HistogramPointData::getSum).sum();
        step("An append has been in the inner log for 2.2 s when another thread appends.");
        inner.duringNext(() -> {
            take(2.2); // more nanoseconds than an int holds
            meanwhile(() -> log.append(values(1)));
        });

        log.append(values(1));

        double sum = points().stream().mapToDouble(HistogramPointData::getSum).sum() - before;
        if (sum < 2.199) {
            step("Both measurements together are " + text(sum) + " s.");
            throw story(
                    "A slow append was measured as a fast one.",
                    "Keep the start of an append in a local variable: threads share the fields. And"
                            + " divide all of the nanoseconds: Duration.getNano() leaves out whole"
                            + " seconds, and an int overflows.");
        }
    }

    @Test
    void makesNoSeriesForEachRecord() throws IOException {
        expectFewSeries(DURATION);
    }

    private static String text(double number) {
        return Double.isFinite(number)
                ? new BigDecimal(number, new MathContext(3)).stripTrailingZeros().toPlainString()
                : String.valueOf(number);
    }

    private void expectCount(long expected, String advice) {
        long found = points().stream().mapToLong(HistogramPointData::getCount).sum();
        if (found != expected) {
            step(metricNames());
            throw story(
                    "The count of %s should be %s, but is %s.".formatted(DURATION, expected, found),
                    advice);
        }
    }

    private List<HistogramPointData> points() {
        List<HistogramPointData> points = new ArrayList<>();
        for (MetricData metric : metrics(DURATION)) {
            if (metric.getType() != MetricDataType.HISTOGRAM) {
                throw story(
                        DURATION + " is not a histogram.",
                        "Make it with meter.histogramBuilder(name).");
            }
            points.addAll(metric.getHistogramData().getPoints());
        }
        return points;
    }
}
