package proglog.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Copies the files of a log that is in use: as bytes, or as hard links.
///
/// @param segments all of the log, lowest offsets first
record LogCopy(List<Segment> segments) {

    private static final int COPY_BYTES = 1024 * 1024;

    /// Takes a part of a store, which begins there at `position`.
    @FunctionalInterface
    interface Target {
        void write(ByteBuffer part, long position) throws IOException;
    }

    /// Copies everything in `store` before the position `end`.
    static void copy(Store store, long end, Target target) throws IOException {
        for (long at = 0; at < end; at += COPY_BYTES) {
            target.write(ByteBuffer.wrap(store.read(at, Math.min(end, at + COPY_BYTES))), at);
        }
    }

    /// Copies the readable bytes of all stores, one after the other.
    void writeTo(WritableByteChannel target) throws IOException {
        for (Segment segment : segments) {
            copy(
                    segment.store(),
                    segment.readable(),
                    (part, _) -> {
                        while (part.hasRemaining()) {
                            target.write(part);
                        }
                    });
        }
    }

    /// Creates hard links in `target` to the files of the segments with records below `offset`, and
    /// returns their names.
    List<String> linkTo(Path target, long offset) throws IOException {
        List<Segment> linked =
                segments.stream()
                        .filter(segment -> segment.base() < offset && !segment.isEmpty())
                        .toList();
        List<String> names = new ArrayList<>();
        for (Segment segment : linked) {
            names.add(link(segment.files().store(), target));
            // A sealed index says that another segment follows. A missing one is rebuilt.
            if (segment != linked.getLast() && Files.exists(segment.files().index())) {
                names.add(link(segment.files().index(), target));
            }
        }
        return names;
    }

    private static String link(Path file, Path target) throws IOException {
        String name = file.getFileName().toString();
        Files.createLink(target.resolve(name), file);
        return name;
    }
}
