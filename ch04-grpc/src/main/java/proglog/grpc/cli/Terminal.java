package proglog.grpc.cli;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/// The input and output of a command, as bytes: a record's value need not be text.
///
/// @param in read line by line
/// @param out flushed whenever the command waits for more
public record Terminal(InputStream in, OutputStream out) {

    /// The standard streams of this process.
    public static Terminal system() {
        return new Terminal(
                new BufferedInputStream(System.in),
                new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), 64 * 1024));
    }

    /// Whether standard input (0), output (1) or error (2) of this process is a terminal.
    public static boolean isTerminal(int output) {
        try {
            Path device = Files.readSymbolicLink(Path.of("/proc/self/fd/" + output));
            return device.startsWith("/dev/pts") || device.toString().startsWith("/dev/tty");
        } catch (IOException _) { // not Linux: the launcher knows
            return Objects.requireNonNullElse(System.getenv("PROGLOG_TERMINALS"), "")
                    .contains(String.valueOf(output));
        }
    }
}
