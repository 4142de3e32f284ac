package proglog.cli.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import proglog.storage.PortableFiles;

/// The data directory of `proglog dev`. Its marker file tells it from a directory of `serve`, which
/// must never be opened without TLS and the ACL, and is locked while the node runs. The marker is
/// empty unless the directory is temporary. Not thread-safe.
record DevDirectory(Path path, FileChannel marker, boolean isTemporary) implements AutoCloseable {

    private static final String MARKER = "proglog-dev";

    /// Opens `path`, which must be missing, empty, or of an earlier `proglog dev`.
    static DevDirectory kept(Path path) throws IOException {
        if (Files.exists(path) && !isMarked(path) && !isEmpty(path)) {
            throw new IOException(
                    "%s has files that proglog dev has not made, and would be open to every client; name an empty directory"
                            .formatted(path));
        }
        FileChannel marker = lock(Files.createDirectories(path));
        marker.truncate(0).force(true);
        return new DevDirectory(path, marker, false);
    }

    /// Whether `path` is the directory of an earlier `proglog dev`.
    static boolean isMarked(Path path) {
        return Files.exists(path.resolve(MARKER));
    }

    private static boolean isEmpty(Path path) throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.allMatch(
                    file -> file.getFileName().toString().matches("\\..*|lost\\+found"));
        }
    }

    /// Creates a directory in `parent` that [#close] deletes. Deletes those that killed processes
    /// of this user have left there.
    static DevDirectory temporary(Path parent) throws IOException {
        Path path = Files.createTempDirectory(parent, MARKER + "-");
        DevDirectory own = new DevDirectory(path, lock(path), true);
        own.marker.write(ByteBuffer.wrap("temporary\n".getBytes(UTF_8)));
        try (DirectoryStream<Path> all = Files.newDirectoryStream(parent, MARKER + "-*")) {
            all.forEach(own::deleteIfAbandoned);
        }
        return own;
    }

    private void deleteIfAbandoned(Path other) {
        try {
            if (!other.equals(path)
                    && Files.isDirectory(other, NOFOLLOW_LINKS)
                    && Files.getOwner(other).equals(Files.getOwner(path))
                    && Files.size(other.resolve(MARKER)) > 0) {
                new DevDirectory(other, lock(other), true).close();
            }
        } catch (IOException _) {
            // It is in use, or is no temporary directory.
        }
    }

    private static FileChannel lock(Path path) throws IOException {
        FileChannel marker = FileChannel.open(path.resolve(MARKER), CREATE, WRITE);
        boolean isLocked = false;
        try {
            isLocked = marker.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            // This process has the lock.
        } finally {
            if (!isLocked) {
                marker.close();
            }
        }
        if (!isLocked) {
            throw new IOException("another proglog dev is using " + path);
        }
        return marker;
    }

    /// Deletes `tree` if it exists. A marker outlasts the other files, in case of a kill.
    static void delete(Path tree) throws IOException {
        if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
            for (String name : PortableFiles.names(tree)) {
                if (!name.equals(MARKER)) {
                    PortableFiles.deleteTree(tree.resolve(name));
                }
            }
        }
        PortableFiles.deleteTree(tree);
    }

    @Override
    public void close() {
        try {
            marker.close();
            if (isTemporary) {
                delete(path);
            }
        } catch (IOException | UncheckedIOException failure) {
            LoggerFactory.getLogger(DevDirectory.class)
                    .warn("{} is left behind: {}", path, failure.toString());
        }
    }
}
