package proglog.exam;

import java.util.List;
import java.util.Locale;

/// The measurements of all entrants. Immutable.
///
/// @param lines the reader's, then the model answer's, and last the production node's
record Scorecard(List<Line> lines) {

    private static final String COLUMNS = "%-14s %10s %12s %12s %10s\n";

    /// @param p99Millis the latency that 99% of the appends of many clients do not exceed
    /// @param aloneMillis the median latency of a single client
    record Line(
            String name,
            double appendsPerSecond,
            double p99Millis,
            double aloneMillis,
            double failoverSeconds) {}

    Scorecard {
        lines = List.copyOf(lines);
    }

    String text() {
        StringBuilder text = new StringBuilder();
        String many = ScoreRun.CALLERS + " clients";
        text.append(format(COLUMNS, "", many, many, "1 client", "kill -9"));
        text.append(format(COLUMNS, "", "appends/s", "p99 latency", "p50 latency", "failover"));
        for (Line line : lines) {
            text.append(
                    format(
                            COLUMNS,
                            line.name(),
                            format("%,.0f", line.appendsPerSecond()),
                            format("%.1f ms", line.p99Millis()),
                            format("%.1f ms", line.aloneMillis()),
                            format("%.2f s", line.failoverSeconds())));
        }
        double own = lines.getFirst().appendsPerSecond();
        return text
                + format(
                        "\n"
                                + "your appends/s are %.1f times the model answer's, and %.0f%% of"
                                + " production's",
                        own / lines.get(1).appendsPerSecond(),
                        100 * own / lines.getLast().appendsPerSecond());
    }

    @SuppressWarnings("AnnotateFormatMethod") // this module does not depend on the annotation
    private static String format(String form, Object... values) {
        return String.format(Locale.ROOT, form, values);
    }
}
