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
import proglog.storage.PortableFiles;

/// Sets the files of a node aside, so that its disk counts as empty. Immutable, but for the files.
///
/// ```text
///   damage         the engine's note of corruption that ended the node
///   conflict       its note that the leader lacks entries that are committed here
///   damaged.new/   while files are moved; the next start finishes that
///   damaged/       the corrupt files that were set aside last
///   conflict-1/    files with a conflict, and so on; only an operator deletes them
/// ```
///
/// @param directory where the node keeps everything
record DamagedFiles(Path directory) {

    // What the engines write. The directory's owner stays, as do files of the operator.
    private static final Pattern STATE =
            Pattern.compile(
                    "(log|snapshots|vote|commit|address|room|records|log-course|vote-course"
                            + "|snapshot-course|"
                            + DirectoryOwner.DAMAGE_NOTE
                            + "|"
                            + DirectoryOwner.CONFLICT_NOTE
                            + ")(\\.(new|old|tmp|room))?");

    /// Where corrupt files are afterwards.
    Path aside() {
        return directory.resolve("damaged");
    }

    private Path unfinished() {
        return directory.resolve("damaged.new");
    }

    /// Whether the engine has noted a conflict.
    boolean hasConflict() throws IOException {
        return PortableFiles.exists(directory.resolve(DirectoryOwner.CONFLICT_NOTE));
    }

    /// Deletes the note of a conflict. The engine finds the conflict again if it remains.
    void forgetConflict() throws IOException {
        Files.deleteIfExists(directory.resolve(DirectoryOwner.CONFLICT_NOTE));
    }

    /// Whether files that were set aside are still there.
    boolean hasAny() throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (var found = Files.newDirectoryStream(directory, "{damaged,conflict-*}")) {
            return found.iterator().hasNext();
        }
    }

    /// The corruption or the conflict that ended the node's last process, if any did.
    Optional<String> noted() throws IOException {
        Path note =
                directory.resolve(
                        hasConflict() ? DirectoryOwner.CONFLICT_NOTE : DirectoryOwner.DAMAGE_NOTE);
        return PortableFiles.exists(note)
                ? Optional.of(Bytes.wrap(Files.readAllBytes(note)).toUtf8().strip())
                : Optional.empty();
    }

    /// Moves the node's state away, durably, and returns where to. Corrupt files take the place of
    /// those that were set aside before.
    Path setAside() throws IOException {
        if (!hasConflict()) {
            PortableFiles.deleteTree(aside());
        }
        DurableFiles.createDirectories(unfinished());
        return move();
    }

    /// Finishes [#setAside], if a crash has interrupted it.
    void finish() throws IOException {
        if (PortableFiles.exists(unfinished())) {
            var _ = move();
        }
    }

    private Path move() throws IOException {
        Rejoin.markEmpty(directory);
        for (Path file : state()) {
            DurableFiles.rename(file, unfinished().resolve(file.getFileName()));
        }
        DurableFiles.syncDirectory(directory);
        Path target = aside();
        if (PortableFiles.exists(unfinished().resolve(DirectoryOwner.CONFLICT_NOTE))) {
            target =
                    Stream.iterate(1, number -> number + 1)
                            .map(number -> directory.resolve("conflict-" + number))
                            .filter(free -> !Files.exists(free))
                            .findFirst()
                            .orElseThrow();
        }
        DurableFiles.rename(unfinished(), target);
        return target;
    }

    private List<Path> state() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> STATE.matcher(file.getFileName().toString()).matches())
                    .toList();
        }
    }
}
