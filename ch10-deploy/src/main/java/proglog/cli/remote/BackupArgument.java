package proglog.cli.remote;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import proglog.agent.BackupSource;
import proglog.grpc.cli.Terminal;
import proglog.grpc.cli.WaitNotice;

/// A backup that a command reads, as the user has named it. Immutable.
///
/// @param path a file or a pipe; `-` is standard input
public record BackupArgument(Path path) {

    // /dev/stdin cannot be opened if it is a socket, as under ssh.
    private static final Set<Path> STANDARD_INPUT = Set.of(Path.of("-"), Path.of("/dev/stdin"));

    /// Reads a backup, and returns a summary.
    public interface Reader {
        String read(BackupSource source) throws IOException;
    }

    /// Runs `reader`. If that takes a while, the command's notices show its progress.
    public String read(Terminal terminal, Reader reader) throws IOException {
        boolean isStandardInput = STANDARD_INPUT.contains(path);
        BackupSource source =
                isStandardInput ? BackupSource.of(terminal.in()) : BackupSource.of(path);
        long size = !isStandardInput && Files.isRegularFile(path) ? Files.size(path) : 0;
        AtomicLong read = new AtomicLong();
        WaitNotice.waitFor("the backup in " + (isStandardInput ? "standard input" : path));
        WaitNotice.explainBy(_ -> progress(read.get(), size));
        try {
            return reader.read(source.reportingTo(read::addAndGet));
        } finally {
            WaitNotice.end();
            WaitNotice.explainBy(_ -> "");
        }
    }

    /// Describes `read` bytes of `size`, which is 0 if it is unknown.
    static String progress(long read, long size) {
        return size == 0
                ? "%s KiB have been read".formatted(read / 1024)
                : "%s%% of %s KiB have been read".formatted(100 * read / size, size / 1024);
    }
}
