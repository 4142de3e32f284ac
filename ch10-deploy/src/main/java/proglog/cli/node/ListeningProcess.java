package proglog.cli.node;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A process that listens on a port. Immutable.
///
/// @param pid its process id
/// @param command its command line
public record ListeningProcess(long pid, String command) {

    private static final Path PROC = Path.of("/proc");
    private static final int SHOWN = 60;
    private static final String LISTENS = "0A";
    // The columns of /proc/net/tcp.
    private static final int LOCAL = 1;
    private static final int STATE = 3;
    private static final int INODE = 9;

    /// The process that listens on `port`, if it can be found: on Linux, among the user's own
    /// processes.
    public static Optional<ListeningProcess> of(int port) {
        Set<String> sockets =
                Stream.of("net/tcp", "net/tcp6")
                        .flatMap(file -> lines(PROC.resolve(file)))
                        .map(line -> line.strip().split("\\s+"))
                        .filter(columns -> columns.length > INODE && columns[STATE].equals(LISTENS))
                        .filter(columns ->
                                columns[LOCAL].endsWith(String.format(Locale.ROOT, ":%04X", port)))
                        .map(columns -> "socket:[" + columns[INODE] + "]")
                        .collect(Collectors.toSet());
        return sockets.isEmpty()
                ? Optional.empty()
                : ProcessHandle.allProcesses()
                        .filter(process -> hasOpen(process.pid(), sockets))
                        .findFirst()
                        .map(ListeningProcess::of);
    }

    private static Stream<String> lines(Path file) {
        try {
            return Files.readAllLines(file).stream();
        } catch (IOException _) {
            return Stream.empty();
        }
    }

    private static boolean hasOpen(long pid, Set<String> sockets) {
        Path open = PROC.resolve(String.valueOf(pid)).resolve("fd");
        try (DirectoryStream<Path> links = Files.newDirectoryStream(open)) {
            for (Path link : links) {
                if (sockets.contains(target(link))) {
                    return true;
                }
            }
        } catch (IOException _) {
            return false; // another user's process, or it has ended
        }
        return false;
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException _) {
            return ""; // closed in the meantime
        }
    }

    private static ListeningProcess of(ProcessHandle process) {
        String command =
                ProcessArguments.of(process).map(all -> String.join(" ", all.words())).orElse("");
        // For a Java program, the class and its arguments at the end say more than the flags before
        // them.
        String said =
                command.length() <= SHOWN
                        ? command
                        : "… " + command.substring(command.length() - SHOWN);
        return new ListeningProcess(process.pid(), said);
    }

    /// Such as `process 4711 (nc -l 8400)`.
    public String text() {
        return command.isEmpty()
                ? "process %s".formatted(pid)
                : "process %s (%s)".formatted(pid, command);
    }
}
