package proglog.kafkasuites;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The tests that must fail, each with its reason, as `expected-failures.txt` lists them.
record ExpectedFailures(List<Entry> entries) {

    private static final String INTERNALS = "internals: ";
    private static final String MANUAL = "manual: ";
    private static final String NOT_RUN = " (not run)";

    sealed interface Reason {}

    /// The test needs `what` of Kafka's broker or controller, which no client can see.
    record Internals(String what) implements Reason {}

    /// The manual names the difference in the row whose first cell is `row`.
    record Difference(String row) implements Reason {}

    /// @param test a method with all its tests, or one of them, such as `…testCommit[2]`
    /// @param place the file and the line at which the test must fail; empty for any
    /// @param isRun false for a method that would only wait, or whose result is a race
    record Entry(String test, Reason reason, String place, boolean isRun) {

        boolean explains(Result failure) {
            return place.isEmpty() || failure.detail().endsWith("(" + place + ")");
        }

        String method() {
            return TestMethod.nameOf(test);
        }

        boolean covers(String other) {
            return test.equals(other) || test.equals(TestMethod.nameOf(other));
        }
    }

    static ExpectedFailures parse(List<String> lines) {
        List<Entry> entries = new ArrayList<>();
        for (Section section : Section.parse(lines)) {
            Reason reason = reason(section.heading());
            section.entries().forEach(line -> entries.add(entry(line, reason)));
        }
        Set<String> tests = new HashSet<>();
        for (Entry entry : entries) {
            if (!tests.add(entry.test())) {
                throw new IllegalArgumentException(entry.test() + " is listed twice");
            }
        }
        for (Entry entry : entries) {
            if (!entry.test().equals(entry.method()) && tests.contains(entry.method())) {
                throw new IllegalArgumentException(entry.test() + " is listed twice");
            }
        }
        return new ExpectedFailures(List.copyOf(entries));
    }

    private static Reason reason(String heading) {
        if (heading.startsWith(INTERNALS)) {
            return new Internals(heading.substring(INTERNALS.length()));
        }
        if (heading.startsWith(MANUAL)) {
            return new Difference(heading.substring(MANUAL.length()));
        }
        throw new IllegalArgumentException(
                "'%s' is no reason: begin it with '%s' or '%s', or indent the name of a test"
                        .formatted(heading, INTERNALS, MANUAL));
    }

    private static Entry entry(String line, Reason reason) {
        String[] parts = line.replace(NOT_RUN, "").split(" at ", 2);
        String place = parts.length == 2 ? parts[1] : "";
        Entry entry = new Entry(parts[0], reason, place, !line.endsWith(NOT_RUN));
        if (!entry.isRun() && !entry.test().equals(entry.method())) {
            throw new IllegalArgumentException(
                    "'%s': only a whole method can be left out".formatted(line));
        }
        return entry;
    }

    Optional<Entry> find(String test) {
        return entries.stream().filter(entry -> entry.covers(test)).findAny();
    }

    boolean isRun(TestMethod method) {
        return find(method.name()).map(Entry::isRun).orElse(true);
    }
}
