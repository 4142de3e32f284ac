package proglog.cli;

import java.io.FilterWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;

/// Writes messages in which the program has the name by which it was called. They call it
/// `./proglog`, its name in the sources. Not thread-safe.
final class RenamingWriter extends FilterWriter {

    private static final String IN_SOURCES = "./proglog";

    private final String name;

    private RenamingWriter(Writer out, String name) {
        super(out);
        this.name = name;
    }

    /// Writes to `out`, at the end of each line at once.
    static PrintWriter to(PrintWriter out, String name) {
        return new PrintWriter(new RenamingWriter(out, name), true);
    }

    // PrintWriter passes on each string whole.
    @Override
    public void write(String text, int start, int length) throws IOException {
        out.write(text.substring(start, start + length).replace(IN_SOURCES, name));
    }
}
