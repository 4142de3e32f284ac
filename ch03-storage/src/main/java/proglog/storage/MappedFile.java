package proglog.storage;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The first bytes of a file, mapped into memory. Closing unmaps them. Thread-safe.
///
/// Reads after that throw an `IllegalStateException`. If the disk fails, a read throws an
/// `InternalError`.
final class MappedFile implements Closeable {

    private final Arena arena;
    private final MemorySegment bytes;
    private final Runnable unmapped;

    private MappedFile(Path path, Arena arena, MemorySegment bytes) {
        this.arena = arena;
        this.bytes = bytes;
        this.unmapped = OpenFiles.mapped(path);
    }

    /// Maps the first `size` bytes of the file at `path`.
    static MappedFile existing(Path path, long size) throws IOException {
        return map(path, MapMode.READ_ONLY, size, StandardOpenOption.READ);
    }

    /// Extends the file at `path` to at least `size` bytes, and maps them.
    static MappedFile grown(Path path, long size) throws IOException {
        return map(
                path, MapMode.READ_WRITE, size, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    @SuppressWarnings("MustBeClosedChecker") // the mapped file owns the arena, and closes it
    private static MappedFile map(Path path, MapMode mode, long size, OpenOption... options)
            throws IOException {
        Arena arena = Arena.ofShared();
        try {
            return new MappedFile(
                    path,
                    arena,
                    Uninterrupted.run(() -> {
                        try (FileChannel channel = FileChannel.open(path, options)) {
                            return channel.map(mode, 0, size, arena);
                        }
                    }));
        } catch (IOException | RuntimeException e) {
            arena.close();
            throw e;
        }
    }

    MemorySegment bytes() {
        return bytes;
    }

    boolean isOpen() {
        return arena.scope().isAlive();
    }

    @Override
    public synchronized void close() {
        if (isOpen()) {
            arena.close();
            unmapped.run();
        }
    }
}
