package proglog.cli;

import java.io.FilterWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Writes messages in which the program has the name by which it was called. They call it
/// `./proglog`, its name in the sources. Not thread-safe.
final class RenamingWriter extends FilterWriter {

    // Only a whole word: a user's path, such as ../proglog-certs, stays as it is.
    private static final Pattern IN_SOURCES =
            Pattern.compile("(?<![^\\s(`])\\./proglog(?![^\\s`])");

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
        out.write(
                IN_SOURCES
                        .matcher(text.substring(start, start + length))
                        .replaceAll(Matcher.quoteReplacement(name)));
    }
}
