package proglog.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import proglog.storage.PortableFiles;

/// A temporary directory for the files of a run. For one thread only.
public final class Scratch implements AutoCloseable {

    private final Path directory;
    private final Thread atExit;
    private int count;

    private Scratch(Path directory) {
        this.directory = directory;
        this.atExit = Thread.ofPlatform().unstarted(this::deleteQuietly);
    }

    /// Creates a directory in `parent`, which must have `bytes` of free space.
    public static Scratch create(Path parent, long bytes) throws IOException {
        Files.createDirectories(parent);
        long free = Files.getFileStore(parent).getUsableSpace();
        if (free < bytes) {
            throw new IOException(
                    String.format(
                            Locale.ROOT,
                            "not enough room: %,d MiB are needed, %,d MiB are free",
                            bytes >> 20,
                            free >> 20));
        }
        Scratch scratch = new Scratch(Files.createTempDirectory(parent, "proglog-bench-"));
        Runtime.getRuntime().addShutdownHook(scratch.atExit);
        return scratch;
    }

    /// The path of a new directory, which does not exist yet.
    public Path next() {
        return directory.resolve("d" + count++);
    }

    private void deleteQuietly() {
        try {
            PortableFiles.deleteTree(directory);
        } catch (IOException _) {
            // this JVM is exiting, and a write may still be in progress
        }
    }

    @Override
    public void close() throws IOException {
        PortableFiles.deleteTree(directory);
        Runtime.getRuntime().removeShutdownHook(atExit);
    }
}
