package proglog.limits;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Keeps repeated events from flooding the server log. It limits the lines of each kind, and those
/// of all kinds together. The next line that passes says how many were skipped. Thread-safe.
public final class LogThrottle {

    private static final Duration USUAL_PERIOD = Duration.ofSeconds(10);
    private static final int MAX_KINDS = 256; // a further one evicts the oldest

    /// At most `lines` in each `period`.
    public record Rate(int lines, Duration period) {}

    private final Rate ofKind;
    private final Consumer<String> log;
    private final LongSupplier nanoTime;
    private final Window all; // guarded by this
    private final SequencedMap<String, Window> kinds = new LinkedHashMap<>(); // guarded by this

    /// Passes to `log`, in ten seconds, three lines of each kind and 300 in all.
    public LogThrottle(Consumer<String> log) {
        this(new Rate(3, USUAL_PERIOD), new Rate(300, USUAL_PERIOD), log);
    }

    /// Passes lines to `log` at these rates.
    public LogThrottle(Rate ofKind, Rate ofAll, Consumer<String> log) {
        this(ofKind, ofAll, log, System::nanoTime);
    }

    LogThrottle(Rate ofKind, Rate ofAll, Consumer<String> log, LongSupplier nanoTime) {
        this.ofKind = ofKind;
        this.log = log;
        this.nanoTime = nanoTime;
        this.all = new Window(ofAll);
    }

    /// Passes to `log` one line in each `period`.
    public static LogThrottle oncePer(Duration period, Consumer<String> log) {
        return new LogThrottle(new Rate(1, period), new Rate(1, period), log);
    }

    /// Logs `line`, unless there have been enough. For a throttle whose lines are of one kind.
    public void log(String line) {
        log("", () -> line);
    }

    /// Logs `line`, unless there have been enough of its `kind`, or of all kinds.
    public void log(String kind, Supplier<String> line) {
        admit(kind).ifPresent(remark -> log.accept(line.get() + remark));
    }

    // What to append to the line; empty if it must be skipped.
    private synchronized Optional<String> admit(String kind) {
        long now = nanoTime.getAsLong();
        Window own = kinds.computeIfAbsent(kind, added -> new Window(ofKind));
        if (kinds.size() > MAX_KINDS) {
            kinds.pollFirstEntry();
        }
        if (!own.admits(now) || !all.admits(now)) {
            return Optional.empty();
        }
        long skipped = own.takeSkipped() + all.takeSkipped();
        String remark = skipped == 0 ? "" : " (%s earlier ones not shown)".formatted(skipped);
        if (own.passed > 1 && own.passed == ofKind.lines()) {
            remark +=
                    " (similar messages are suppressed for up to %s s)"
                            .formatted(ofKind.period().toSeconds());
        }
        return Optional.of(remark);
    }

    /// Counts the lines of one period, which begins with its first line.
    private static final class Window {

        private final Rate rate;
        private long beginNanos;
        private int passed;
        private long skipped; // since the last line

        Window(Rate rate) {
            this.rate = rate;
        }

        boolean admits(long nowNanos) {
            if (passed == 0 || nowNanos - beginNanos >= rate.period().toNanos()) {
                beginNanos = nowNanos;
                passed = 0;
            }
            if (passed == rate.lines()) {
                skipped++;
                return false;
            }
            passed++;
            return true;
        }

        long takeSkipped() {
            long taken = skipped;
            skipped = 0;
            return taken;
        }
    }
}
