package proglog.exam;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Prints each entrant's measurements as soon as they are known, the reader's first. A failure of
/// one of our own clusters costs only that cluster's line. For one thread only.
final class Scorecard {

    static final String MODEL = "model answer";
    static final String PRODUCTION = "production";

    private static final String COLUMNS = "%-14s %10s %12s %12s %10s\n";

    /// @param p99Millis the latency that 99% of the appends of many clients do not exceed
    /// @param aloneMillis the median latency of a single client
    record Line(
            String name,
            double appendsPerSecond,
            double p99Millis,
            double aloneMillis,
            double failoverSeconds) {}

    /// Starts and measures one of our clusters.
    interface Measurement {
        Line take() throws IOException, InterruptedException;
    }

    private final Line own;
    private final PrintStream out;
    private final Map<String, Line> others = new HashMap<>();
    private final List<String> failures = new ArrayList<>();

    private Scorecard(Line own, PrintStream out) {
        this.own = own;
        this.out = out;
    }

    /// Prints the headings and the reader's line.
    static Scorecard begin(Line own, PrintStream out) {
        String many = ScoreRun.CALLERS + " clients";
        out.print(format(COLUMNS, "", many, many, "1 client", "kill -9"));
        out.print(format(COLUMNS, "", "appends/s", "p99 latency", "p50 latency", "failover"));
        out.print(row(own));
        return new Scorecard(own, out);
    }

    /// Measures the cluster `name`, whose nodes write to `files`, and prints its line.
    void add(String name, Path files, Measurement measurement) throws InterruptedException {
        try {
            Line line = measurement.take();
            others.put(name, line);
            out.print(row(line));
        } catch (IOException | RuntimeException failure) {
            out.print(format(COLUMNS, name, "-", "-", "-", "-"));
            failures.add(
                    format(
                            "Our cluster '%s' has failed, which says nothing about yours: %s\n"
                                    + "Its files are in %s",
                            name,
                            Objects.requireNonNullElse(failure.getMessage(), failure),
                            files));
        }
    }

    /// Prints the comparisons that the measured lines allow, and the rungs.
    void end() {
        out.println();
        failures.forEach(out::println);
        Optional<Line> model = Optional.ofNullable(others.get(MODEL));
        model.ifPresent(line ->
                out.println(
                        format(
                                "Your appends/s are %.1f times the model answer's.",
                                own.appendsPerSecond() / line.appendsPerSecond())));
        Optional.ofNullable(others.get(PRODUCTION))
                .ifPresent(line ->
                        out.println(
                                format(
                                        "You reach %.0f%% of production's appends/s.",
                                        100 * own.appendsPerSecond() / line.appendsPerSecond())));
        out.println("\nThree rungs lead towards production (ch10-deploy/exam/README.md):");
        for (Rung rung : Rung.values()) {
            String mark = model.map(line -> rung.isReached(own, line) ? "x" : " ").orElse("?");
            out.println(format("  [%s] %s\n      %s", mark, rung.aim(), rung.idea()));
        }
    }

    boolean isComplete() {
        return failures.isEmpty();
    }

    private static String row(Line line) {
        return format(
                COLUMNS,
                line.name(),
                format("%,.0f", line.appendsPerSecond()),
                format("%.1f ms", line.p99Millis()),
                format("%.1f ms", line.aloneMillis()),
                format("%.2f s", line.failoverSeconds()));
    }

    @SuppressWarnings("AnnotateFormatMethod") // this module does not depend on the annotation
    private static String format(String form, Object... values) {
        return String.format(Locale.ROOT, form, values);
    }
}
