package proglog.consensus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import proglog.Bytes;
import proglog.consensus.engine.DirectoryOwner;
import proglog.consensus.rejoin.Rejoin;
import proglog.storage.DurableFiles;

/// Sets the files of a node aside, so that its disk counts as empty. Immutable, but for the files.
///
/// ```text
///   damage         the engine's note of damage that ended the node
///   damaged.new/   while files are moved; the next start finishes that
///   damaged/       the files that were set aside last
/// ```
///
/// @param directory where the node keeps everything
record DamagedFiles(Path directory) {

    // What the engines write. The directory's owner stays, as do files of the operator.
    private static final Pattern STATE =
            Pattern.compile(
                    "(log|snapshots|vote|address|room|records|log-course|vote-course"
                            + "|snapshot-course|"
                            + DirectoryOwner.DAMAGE_NOTE
                            + ")(\\.(new|old|tmp|room))?");

    /// Where the files are afterwards.
    Path aside() {
        return directory.resolve("damaged");
    }

    private Path unfinished() {
        return directory.resolve("damaged.new");
    }

    private Path note() {
        return directory.resolve(DirectoryOwner.DAMAGE_NOTE);
    }

    /// The damage that ended the node's last process, if any did.
    Optional<String> noted() throws IOException {
        return Files.exists(note())
                ? Optional.of(Bytes.wrap(Files.readAllBytes(note())).toUtf8().strip())
                : Optional.empty();
    }

    /// Moves the node's state to [#aside], durably, in the place of what was set aside before.
    void setAside() throws IOException {
        deleteAside();
        DurableFiles.createDirectories(unfinished());
        finish();
    }

    private void deleteAside() throws IOException {
        if (Files.exists(aside())) {
            try (Stream<Path> files = Files.walk(aside())) {
                for (Path file : files.toList().reversed()) {
                    Files.delete(file);
                }
            }
        }
    }

    /// Finishes [#setAside], if a crash has interrupted it.
    void finish() throws IOException {
        if (!Files.exists(unfinished())) {
            return;
        }
        Rejoin.markEmpty(directory);
        for (Path file : state()) {
            DurableFiles.rename(file, unfinished().resolve(file.getFileName()));
        }
        DurableFiles.syncDirectory(directory);
        DurableFiles.rename(unfinished(), aside());
    }

    private List<Path> state() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> STATE.matcher(file.getFileName().toString()).matches())
                    .toList();
        }
    }
}
