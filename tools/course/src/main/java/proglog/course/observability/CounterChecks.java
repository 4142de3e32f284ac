package proglog.course.observability;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.metrics.data.LongPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import proglog.course.Log;

/// Stage 6a: the log behaves as before, and counts its records and its failures.
public abstract class CounterChecks extends ObservedLogChecks {

    private static final String RECORDS = "mylog.records";
    private static final String FAILURES = "mylog.failures";
    private static final AttributeKey<String> OPERATION = AttributeKey.stringKey("operation");

    protected CounterChecks() {}

    @Test
    @Order(1)
    void behavesAsTheInnerLog() throws IOException, InterruptedException {
        inner.append(new byte[] {7});
        step("The inner log has one record already.");
        Log log = observed();

        expectSame("append of two records", 1L, log.append(values(2)));
        expectSame("end()", 3L, log.end());
        expectSame("read(0)", "[7]", log.read(0).map(Arrays::toString).orElse("nothing"));
        expectSame("read(3)", "nothing", log.read(3).map(Arrays::toString).orElse("nothing"));
        expectSame("await(2, 1 s)", true, log.await(2, Duration.ofSeconds(1)));
        expectSame("await(3, 2 s)", false, log.await(3, Duration.ofSeconds(2)));
        log.close();
        if (!inner.calls.containsAll(List.of("await(3, PT2S)", "close()"))) {
            step("After close(), the inner log has seen " + inner.calls + ".");
            throw story("A call did not reach the inner log.", "Pass on await and close, too.");
        }
    }

    private void expectSame(String call, Object expected, Object found) {
        step("%s returns %s.".formatted(call, found));
        if (!expected.equals(found)) {
            throw story(
                    "%s should return %s, as the inner log does.".formatted(call, expected),
                    "Pass each call to the inner log once, and return its result.");
        }
    }

    @Test
    @Order(2)
    void countsRecords() throws IOException {
        Log log = observed();

        log.append(values(3));
        log.append(new byte[1]);
        step("Three records are appended together, and then one alone.");
        expect(RECORDS, "append", 4, "Count each record once, not each call.");

        log.read(0);
        log.read(1);
        log.read(9);
        step("Two reads find a record, and one finds nothing.");
        expect(RECORDS, "read", 2, "Count a read only if it finds a record.");
        expect(RECORDS, "append", 4, "A read has its own value of the attribute operation.");
        expect(FAILURES, "read", 0, "A read that finds nothing has not failed.");
        expect(FAILURES, "append", 0, "No append has failed.");
    }

    @Test
    @Order(3)
    void countsFailures() throws IOException {
        Log log = observed();
        log.append(values(1));
        step("One record is appended.");
        String advice = "Count each call that throws, with a checked or an unchecked exception.";

        int count = 0;
        for (Exception failure : failures()) {
            count++;
            fail("append of three records", failure, () -> log.append(values(3)));
            expect(FAILURES, "append", count, advice);
            expect(RECORDS, "append", 1, "Count records only after the inner log has returned.");
            fail("read", failure, () -> log.read(0));
            expect(FAILURES, "read", count, advice);
            expect(RECORDS, "read", 0, "Count records only after the inner log has returned.");
        }
    }

    @Test
    @Order(4)
    void makesNoSeriesForEachRecord() throws IOException {
        Log log = observed();
        for (int offset = 0; offset < 100; offset++) {
            log.append(values(1));
            log.read(offset);
        }

        int series = points(RECORDS).size();
        if (series > 10) {
            step("100 records are appended and read.");
            step(RECORDS + " has " + series + " series.");
            throw story(
                    "The number of series grows with the log.",
                    "Each value of an attribute is a series that stays in memory. An offset must"
                            + " not be an attribute of a metric.");
        }
    }

    @Test
    @Order(5)
    void letsAppendsRunAtTheSameTime() throws IOException {
        Log log = observed();
        step("While one append waits in the inner log, another thread appends two records.");
        inner.duringNext(() -> meanwhile(() -> log.append(values(2))));

        log.append(values(1));

        expect(RECORDS, "append", 3, "Keep the state of an append in local variables.");
    }

    private void expect(String name, String operation, long expected, String advice) {
        List<LongPointData> points = points(name);
        long found =
                points.stream()
                        .filter(point -> operation.equals(point.getAttributes().get(OPERATION)))
                        .mapToLong(LongPointData::getValue)
                        .sum();
        if (found != expected) {
            if (points.isEmpty()) {
                step(metricNames());
            }
            points.forEach(point ->
                    step("%s%s is %s.".formatted(name, point.getAttributes(), point.getValue())));
            throw story(
                    "%s with operation=%s should be %s, but is %s."
                            .formatted(name, operation, expected, found),
                    advice);
        }
    }

    private List<LongPointData> points(String name) {
        List<LongPointData> points = new ArrayList<>();
        for (MetricData metric : metrics(name)) {
            if (metric.getType() != MetricDataType.LONG_SUM
                    || !metric.getLongSumData().isMonotonic()) {
                throw story(
                        name + " is not a LongCounter.",
                        "Make it with meter.counterBuilder(name).build().");
            }
            points.addAll(metric.getLongSumData().getPoints());
        }
        return points;
    }
}
