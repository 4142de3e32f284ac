package proglog.cli.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The file that a node of a local cluster keeps locked, and in which it writes its process id.
/// Immutable.
///
/// A JVM needs a moment before it can lock a file. So the command that starts a node first writes a
/// random *ticket* to the file, and the node runs only if it finds its ticket there once it has the
/// lock. A command that deletes the unlocked file thus cancels the start.
public record PidFile(Path path) {

    static final String NAME = "pid";

    /// The system property that gives a node its ticket.
    static final String TICKET = "proglog.ticket";

    // A log's file `LOCK` has the longer form.
    private static final Pattern PID = Pattern.compile("(?:process )?(\\d{1,18})(?: |$)");

    /// Writes a new ticket, which cancels any earlier one, and returns it.
    String issueTicket() throws IOException {
        String ticket = "starting-" + Long.toHexString(ThreadLocalRandom.current().nextLong());
        if (!new LockFile(path).offer(ticket)) {
            throw new IOException("a node has just locked %s; try again".formatted(path));
        }
        return ticket;
    }

    /// Locks the file in the working directory, if this process was started with a ticket. Fails if
    /// its start was cancelled.
    public static Closeable lockOwn() throws IOException {
        String ticket = System.getProperty(TICKET);
        return ticket == null ? () -> {} : new PidFile(Path.of(NAME)).lock(ticket);
    }

    Closeable lock(String ticket) throws IOException {
        return new LockFile(path)
                .take(ticket, String.valueOf(ProcessHandle.current().pid()))
                .orElseThrow(() -> new IOException("a later command has cancelled this start"));
    }

    /// The process whose id is at the beginning of `text`.
    static Optional<ProcessHandle> processIn(String text) {
        Matcher pid = PID.matcher(text);
        return pid.lookingAt() ? ProcessHandle.of(Long.parseLong(pid.group(1))) : Optional.empty();
    }

    /// Deletes the file unless a node has locked it. Returns whether the file is gone.
    boolean delete() throws IOException {
        return new LockFile(path).delete();
    }
}
