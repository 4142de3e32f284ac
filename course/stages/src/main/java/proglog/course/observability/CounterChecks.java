package proglog.course.observability;

import static proglog.course.ListLog.FAR;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.metrics.data.LongPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.course.Log;

/// Stage 6a: the log behaves as before, and counts its records and its failures.
public abstract class CounterChecks extends ObservedLogChecks {

    private static final String RECORDS = "mylog.records";
    private static final String FAILURES = "mylog.failures";
    private static final AttributeKey<String> OPERATION = AttributeKey.stringKey("operation");

    @Test
    void behavesAsTheInnerLog() throws IOException, InterruptedException {
        inner.append(new byte[] {7});
        step("The inner log has one record already.");
        Log log = observed();

        expectSame("append of two records", 1L, log.append(List.of(new byte[] {8}, new byte[0])));
        expectSame("end()", 3L, log.end());
        expectSame("read(0)", "[7]", log.read(0).map(Arrays::toString).orElse("nothing"));
        expectSame("read(3)", "nothing", log.read(3).map(Arrays::toString).orElse("nothing"));
        expectSame("await(2, 1 s)", true, log.await(2, Duration.ofSeconds(1)));
        expectSame("await(3, 2 s)", false, log.await(3, Duration.ofSeconds(2)));
        inner.append(new byte[] {9});
        expectSame("end(), after an append straight to the inner log,", 4L, log.end());
        log.close();
        String expected =
                "[append([[7]]), append([[8], []]), read(0), read(3), await(2, PT1S), await(3,"
                        + " PT2S), append([[9]]), close()]";
        if (!inner.calls.toString().equals(expected)) {
            step("After close(), the inner log has seen " + inner.calls + ".");
            throw story(
                    "The inner log should have seen " + expected + ".",
                    "Pass on each call once and unchanged, await and close too.");
        }
    }

    @Test
    void passesOnLargeNumbers() throws IOException, InterruptedException {
        inner.lengthen();
        step("The inner log ends at offset " + FAR + ".");
        Log log = observed();
        expectSame("append of 70000 records", FAR, log.append(values(70_000)));
        expectSame("end()", FAR + 70_000, log.end());
        expectSame(
                "read(%s)".formatted(FAR),
                "[1, 2, 3, 4, 5]",
                log.read(FAR).map(Arrays::toString).orElse("nothing"));
        expectSame("await(%s, 0 s)".formatted(2 * FAR), false, log.await(2 * FAR, Duration.ZERO));
        expect(RECORDS, "append", 70_000, "Count each record once.");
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
    void countsRecords() throws IOException {
        Log log = observed();

        log.append(values(3));
        log.append(new byte[0]);
        step("Three records are appended together, and then an empty one alone.");
        expect(RECORDS, "append", 4, "Count each record once, not each call.");

        log.read(0);
        log.read(3);
        log.read(9);
        step("Two reads find a record, and one finds nothing.");
        expect(RECORDS, "read", 2, "Count a read only if it finds a record.");
        expect(RECORDS, "append", 4, "A read has its own value of the attribute operation.");
        expect(FAILURES, "read", 0, "A read that finds nothing has not failed.");
        expect(FAILURES, "append", 0, "No append has failed.");
    }

    @Test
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
        inner.duringNext(() -> {
            throw new InterruptedIOException();
        });
        try {
            log.await(5, Duration.ofSeconds(1));
            throw story("await has hidden an interrupt.", "Let the InterruptedException pass.");
        } catch (InterruptedException _) {
            fail("close", new IOException("the disk is gone"), log::close);
        }
        expect(FAILURES, "append", count, "Count only the failures of append and read.");
        expect(FAILURES, "read", count, "Count only the failures of append and read.");
    }

    @Test
    void makesNoSeriesForEachRecord() throws IOException {
        expectFewSeries(RECORDS);
        expectFewSeries(FAILURES);
    }

    @Test
    void letsCallsRunAtTheSameTime() throws IOException, InterruptedException {
        Log log = observed();
        step("While one append waits in the inner log, another thread appends two records.");
        inner.duringNext(() -> meanwhile(() -> log.append(values(2))));
        log.append(values(1));
        expect(RECORDS, "append", 3, "Keep the state of an append in local variables.");

        step("While one read waits in the inner log, another thread reads and appends.");
        inner.duringNext(() -> meanwhile(() -> log.append(log.read(1).orElseThrow())));
        log.read(0);
        expect(RECORDS, "read", 2, "Keep the state of a read in local variables.");

        step("While await waits in the inner log, another thread awaits and appends.");
        inner.duringNext(
                () -> meanwhile(() -> log.await(0, Duration.ZERO) && log.append(values(1)) > 0));
        log.await(4, Duration.ofSeconds(1));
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
        for (LongPointData point : points) {
            if (!String.valueOf(point.getAttributes().get(OPERATION)).matches("append|read")) {
                throw story(
                        "%s has a series with the attributes %s."
                                .formatted(name, point.getAttributes()),
                        "Each count has the attribute operation, which is append or read.");
            }
        }
        return points;
    }
}
