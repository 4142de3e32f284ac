package proglog.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import proglog.storage.PortableFiles;

/// A node's data directory. Immutable.
record DataDirectory(Path path) {

    /// Creates the directory if needed, closes it to other users, and checks that the node can
    /// write to it. The exception gives the reason in one sentence.
    void prepare() throws IOException {
        if (Files.exists(path) && !Files.isDirectory(path)) {
            throw new IOException("the data directory %s is not a directory".formatted(path));
        }
        if (Files.exists(path.resolve("proglog-dev"))) { // dev would later serve it without an ACL
            throw new IOException(
                    "the data directory %s belongs to proglog dev; restore a backup of it into a new directory"
                            .formatted(path));
        }
        try {
            PrivateDirectory.create(path); // it holds records, and the hashes of passwords
            Files.delete(Files.createTempFile(path, "probe", ".tmp"));
        } catch (FileSystemException failure) {
            throw new IOException(
                    "the data directory %s cannot be written to: %s"
                            .formatted(path, reason(failure)),
                    failure);
        }
    }

    /// Writes to the directory, and returns a summary.
    interface Filling {
        String run() throws IOException;
    }

    /// Runs `filling`, which has found the directory empty, and empties it again after a failure.
    String clearIfFails(Filling filling) throws IOException {
        try {
            return filling.run();
        } catch (IOException | RuntimeException failure) {
            clearAfter(failure);
            throw failure;
        }
    }

    // The file that marks a restore as unfinished is deleted after the subdirectories, so that no
    // node starts from a remainder.
    private void clearAfter(Exception failure) {
        try (Stream<Path> entries = Files.list(path)) {
            for (Path entry : entries.sorted(Comparator.comparing(Files::isRegularFile)).toList()) {
                if (!entry.endsWith("lost+found")) {
                    PortableFiles.deleteTree(entry);
                }
            }
        } catch (IOException | UncheckedIOException other) {
            failure.addSuppressed(other);
        }
    }

    private String reason(FileSystemException failure) {
        return failure instanceof AccessDeniedException && Files.exists(path)
                ? "it belongs to %s, and this process runs as %s"
                        .formatted(owner(), System.getProperty("user.name"))
                : StartFailure.reason(failure);
    }

    private String owner() {
        try {
            return Files.getOwner(path).getName();
        } catch (IOException | UnsupportedOperationException _) {
            return "another user";
        }
    }
}
