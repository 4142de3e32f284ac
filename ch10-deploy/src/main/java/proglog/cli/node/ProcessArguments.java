package proglog.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The words of a process's command line. Immutable.
///
/// @param root the directory that is `/` for the process, which may run in a container
record ProcessArguments(List<String> words, Path root) {

    /// Those of `process`, unless the system hides them, as Windows does.
    static Optional<ProcessArguments> of(ProcessHandle process) {
        // On Linux, ProcessHandle cuts a command line off at 4 KiB, which a class path may fill.
        Path proc = Path.of("/proc", String.valueOf(process.pid()));
        try {
            Charset names = Charset.forName(System.getProperty("native.encoding"), UTF_8);
            String line = new String(Files.readAllBytes(proc.resolve("cmdline")), names);
            return Optional.of(
                    new ProcessArguments(List.of(line.split("\0", 0)), proc.resolve("root")));
        } catch (IOException _) {
            return process.info()
                    .arguments()
                    .map(words -> new ProcessArguments(List.of(words), Path.of("/")));
        }
    }

    /// Whether they may be those of some node.
    boolean mayServe() {
        return words.contains("serve");
    }

    /// Whether they end as those that [NodeLauncher] gives to `node`.
    boolean serve(LocalNode node) {
        int size = words.size();
        if (size < 3
                || !words.subList(size - 3, size - 1).equals(List.of("serve", "--config-file"))) {
            return false;
        }
        try {
            Path settings = Path.of(words.getLast());
            return settings.isAbsolute()
                    && Files.isSameFile(Path.of(root + words.getLast()), node.settings());
        } catch (IOException | InvalidPathException _) { // another user's process, or no such file
            return false;
        }
    }
}
