package proglog.grpc.cli;

import java.io.PrintWriter;

/// A line on a terminal that is overwritten in place. Prints nothing if the output is not a
/// terminal, unless it comes from [#orLines]. Not thread-safe.
public final class StatusLine implements AutoCloseable {

    private static final String CLEAR = "\r\u001b[K";

    private final PrintWriter out;
    private final boolean isVisible;
    private final boolean printsLines;

    /// Writes to `out`, which is a terminal if the line `isVisible`.
    public StatusLine(PrintWriter out, boolean isVisible) {
        this(out, isVisible, false);
    }

    StatusLine(PrintWriter out, boolean isVisible, boolean printsLines) {
        this.out = out;
        this.isVisible = isVisible;
        this.printsLines = printsLines;
    }

    /// Writes to `err`, this process's standard error.
    public static StatusLine onStandardError(PrintWriter err) {
        return new StatusLine(err, Terminal.isTerminal(2));
    }

    /// The same for work that takes minutes: without a terminal, each text is a line of its own.
    public static StatusLine orLines(PrintWriter err) {
        return new StatusLine(err, Terminal.isTerminal(2), true);
    }

    /// Replaces the line.
    public void show(String text) {
        if (isVisible) {
            out.print(CLEAR + text);
            out.flush();
        } else if (printsLines && !text.isEmpty()) {
            out.println(text);
            out.flush();
        }
    }

    /// Clears the line.
    @Override
    public void close() {
        show("");
    }
}
