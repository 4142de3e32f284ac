package proglog.grpc.cli;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;

/// Shows progress on a terminal once it takes a while, and prints nothing elsewhere. Not
/// thread-safe.
final class ProgressBar {

    private static final long PERIOD_NANOS = Duration.ofMillis(200).toNanos();
    private static final double MIB = 1024.0 * 1024;
    private static final int WIDTH = 30;
    private static final int BRIEF_LIMIT = 100; // records

    private final StatusLine line;
    private final boolean isShown;
    private final long total;
    private final long start = System.nanoTime();
    private long shownAt = start;
    private long records;
    private long bytes;

    /// @param total expected number of bytes, or 0 if unknown
    ProgressBar(PrintWriter terminal, boolean isShown, long total) {
        this.line = new StatusLine(terminal, isShown);
        this.isShown = isShown;
        this.total = total;
    }

    /// Adds to the numbers of finished records and bytes.
    void add(long moreRecords, long moreBytes) {
        records += moreRecords;
        bytes += moreBytes;
        if (isShown && records > BRIEF_LIMIT && System.nanoTime() - shownAt > PERIOD_NANOS) {
            shownAt = System.nanoTime();
            line.show(bar() + numbers());
        }
    }

    /// Ends the display and leaves the totals on the terminal, if anything was shown.
    void end() {
        if (isShown && shownAt != start) {
            line.show(numbers() + "\n");
        }
    }

    private String bar() {
        if (total <= 0) {
            return "";
        }
        double done = Math.min(1, (double) bytes / total);
        int filled = (int) (done * WIDTH);
        return String.format(
                Locale.ROOT,
                "%3.0f%% [%s%s] ",
                100 * done,
                "=".repeat(filled),
                " ".repeat(WIDTH - filled));
    }

    private String numbers() {
        double seconds = (System.nanoTime() - start) / 1e9;
        return String.format(
                Locale.ROOT,
                "%,d records, %.0f MiB in %.1f s, %.0f MiB/s",
                records,
                bytes / MIB,
                seconds,
                bytes / MIB / seconds);
    }
}
