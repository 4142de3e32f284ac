package proglog.kafkatest;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The files of this JVM's brokers, which the [Host] deletes at its end. This JVM holds a lock in
/// them for as long as it keeps this object. If it is killed together with the host, the next host
/// on this machine deletes them. Immutable.
record NodeDirectory(Path path, FileChannel lock) {

    private static final String PREFIX = "proglog-kafka-test-";
    private static final String LOCK = ".owner";

    static NodeDirectory create(Path parent) throws IOException {
        String own = PREFIX + ProcessHandle.current().pid() + "-";
        Path path =
                Files.createTempDirectory(Files.createDirectories(parent), own).toAbsolutePath();
        FileChannel lock = FileChannel.open(path.resolve(LOCK), CREATE_NEW, WRITE);
        lock.lock();
        lock.write(ByteBuffer.allocate(1)); // an empty file may not be locked yet
        try (DirectoryStream<Path> all = Files.newDirectoryStream(parent, PREFIX + "*")) {
            for (Path other : all) {
                // Closing a file would release this process's own lock on it.
                if (!other.getFileName().toString().startsWith(own)) {
                    deleteIfAbandoned(other, path);
                }
            }
        }
        return new NodeDirectory(path, lock);
    }

    private static void deleteIfAbandoned(Path other, Path own) {
        try {
            if (Files.isDirectory(other, NOFOLLOW_LINKS)
                    && Files.getOwner(other).equals(Files.getOwner(own))) {
                boolean isAbandoned;
                try (FileChannel lock = FileChannel.open(other.resolve(LOCK), WRITE)) {
                    isAbandoned = lock.size() > 0 && lock.tryLock() != null;
                }
                if (isAbandoned) {
                    delete(other);
                }
            }
        } catch (IOException | UncheckedIOException | IllegalStateException inUse) {
            // Its own host, or another one, is deleting it.
        }
    }

    /// Deletes all that it can: Windows keeps the libraries that a process has loaded. The lock's
    /// file stays with such a rest, which so counts as abandoned.
    static void delete(Path tree) throws IOException {
        Path lock = tree.resolve(LOCK);
        List<Path> left = new ArrayList<>();
        try (Stream<Path> files = Files.exists(tree) ? Files.walk(tree) : Stream.empty()) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                if (!file.equals(tree) && !file.equals(lock) && !file.toFile().delete()) {
                    left.add(file);
                }
            }
        }
        for (Path file : left) {
            Files.deleteIfExists(file); // says why it fails
        }
        Files.deleteIfExists(lock);
        Files.deleteIfExists(tree);
    }
}
