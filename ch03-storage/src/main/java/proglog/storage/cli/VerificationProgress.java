package proglog.storage.cli;

import java.io.Console;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import proglog.storage.Frame;
import proglog.storage.SealedStore;
import proglog.storage.SegmentFiles;
import proglog.storage.StoreHeader;

/// Shows the progress of a verification on a terminal, if it takes longer than a second. Not
/// thread-safe.
final class VerificationProgress implements LogVisitor {

    private static final long PERIOD_NANOS = Duration.ofSeconds(1).toNanos();

    private final LogVisitor visitor;
    private final PrintWriter terminal;
    private final long start = System.nanoTime();
    private long shown = start;
    private String segment = "";
    private boolean onScreen;

    VerificationProgress(LogVisitor visitor, PrintWriter terminal) {
        this.visitor = visitor;
        this.terminal = terminal;
    }

    /// Whether the output goes to a terminal.
    static boolean isTerminal() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }

    @Override
    public void sealed(SealedStore store) {
        segment = SealedStore.NAME;
        visitor.sealed(store);
    }

    @Override
    public void segment(SegmentFiles files, StoreHeader header) {
        clear();
        segment = files.store().getFileName().toString();
        visitor.segment(files, header);
    }

    @Override
    public void frame(Frame frame) {
        long now = System.nanoTime();
        if (now - shown > PERIOD_NANOS) {
            shown = now;
            onScreen = true;
            terminal.printf(
                    "\r%s: %s MiB, %s s",
                    segment,
                    frame.position() / (1024 * 1024),
                    Duration.ofNanos(now - start).toSeconds());
            terminal.flush();
        }
        visitor.frame(frame);
    }

    @Override
    public void finding(Finding finding) {
        clear();
        visitor.finding(finding);
    }

    @Override
    public void segmentEnd(SegmentSummary summary) {
        clear();
        visitor.segmentEnd(summary);
    }

    private void clear() {
        if (onScreen) {
            terminal.print("\r\u001b[K");
            terminal.flush();
            onScreen = false;
        }
    }
}
