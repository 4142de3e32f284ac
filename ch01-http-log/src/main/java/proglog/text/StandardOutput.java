package proglog.text;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Locale;

/// Tells a command whether its output was lost. A reader that has left, such as `head`, has lost
/// nothing that it wanted; a full disk has.
public final class StandardOutput {

    private StandardOutput() {}

    /// Flushes `out`, which leads to standard output. Fails if something could not be written,
    /// unless the reader has left. For commands whose result is what they print.
    public static void requireWritten(PrintWriter out) throws IOException {
        if (out.checkError()) {
            throw new IOException("the output cannot be written");
        }
        if (System.out.checkError()) {
            // A PrintStream forgets why it failed; one more byte finds the reason.
            try {
                new FileOutputStream(FileDescriptor.out).write('\n');
            } catch (IOException failure) {
                if (isClosedPipe(failure)) {
                    return;
                }
                throw new IOException(
                        "the output cannot be written: " + failure.getMessage(), failure);
            }
            throw new IOException("a part of the output could not be written");
        }
    }

    /// Whether a write failed because the reader of a pipe has left.
    public static boolean isClosedPipe(IOException failure) {
        // Java has only the system's words for it. Where they lack this one, it counts as a loss.
        return String.valueOf(failure.getMessage())
                .toLowerCase(Locale.ROOT)
                .matches(".*\\bpipe\\b.*");
    }
}
