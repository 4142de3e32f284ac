package proglog.exam;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import proglog.Deadline;

/// Notices nodes that fill the disk. For one thread at a time.
final class DiskLimit {

    /// The limit of one cluster.
    static final long BYTES = 2L << 30;

    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final Path folder;
    private final long bytes;
    private Deadline nextLook = Deadline.after(Duration.ZERO);
    private boolean isExceeded;

    DiskLimit(Path folder, long bytes) {
        this.folder = folder;
        this.bytes = bytes;
    }

    /// Throws if the files have been larger than the limit. It looks at most once in a second.
    void require() throws IOException {
        if (nextLook.hasPassed()) {
            nextLook = Deadline.after(PERIOD);
            isExceeded |= size(folder.toFile()) > bytes;
        }
        if (isExceeded) {
            throw new IOException(
                    "the nodes' files and output have grown beyond %s MiB".formatted(bytes >> 20));
        }
    }

    boolean isExceeded() {
        return isExceeded;
    }

    // Unlike Files.walk, this does not fail if a node deletes a file meanwhile.
    private static long size(File file) {
        File[] inside = file.listFiles();
        return inside == null ? file.length() : Stream.of(inside).mapToLong(DiskLimit::size).sum();
    }
}
