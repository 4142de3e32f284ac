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
import java.util.Comparator;
import java.util.stream.Stream;

/// The files of a test broker. This JVM holds a lock in them. If it is killed together with the
/// node, or while the node is down, the next broker on this machine deletes them. Not thread-safe.
record NodeDirectory(Path path, FileChannel lock) implements AutoCloseable {

    private static final String PREFIX = "proglog-kafka-test-";
    private static final String LOCK = ".owner"; // the node ignores hidden files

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
            // Its node, or another broker, is deleting it.
        }
    }

    static void delete(Path tree) throws IOException {
        try (Stream<Path> files = Files.exists(tree) ? Files.walk(tree) : Stream.empty()) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }

    @Override
    public void close() {
        try {
            lock.close();
            delete(path);
        } catch (IOException failure) {
            throw new UncheckedIOException(path + " is left behind: " + failure, failure);
        }
    }
}
