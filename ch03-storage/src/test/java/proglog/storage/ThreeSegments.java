package proglog.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import proglog.Bytes;

/// A closed log with seven records in three segments: [0, 3), [3, 6) and [6, 7). Each record has a
/// frame of 67 bytes, from position 32 on. The last segment ends with a sync marker of 56 bytes.
public record ThreeSegments(Path directory) {

    public static final SegmentedLogConfig CONFIG =
            SegmentedLogConfig.defaults().withSegments(200, 1200);

    public static ThreeSegments write(Path directory) {
        try (SegmentedLog log = SegmentedLog.open(directory, CONFIG, () -> Instant.EPOCH)) {
            for (int i = 0; i < 7; i++) {
                log.append(Bytes.utf8("value " + i));
            }
        }
        return new ThreeSegments(directory);
    }

    /// The same log, but not closed: there is no sync marker.
    public static ThreeSegments writeAndKill(Path directory) {
        ThreeSegments log = write(directory);
        log.cut(log.store(6), 56);
        return log;
    }

    public Path store(long base) {
        return new SegmentFiles(directory, base).store();
    }

    public Path index(long base) {
        return new SegmentFiles(directory, base).index();
    }

    public void flip(Path file, long position) {
        edit(file, bytes -> bytes[(int) position] ^= 0x10);
    }

    public void cut(Path file, int bytes) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(channel.size() - bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void swap(Path one, Path other) {
        try {
            byte[] bytes = Files.readAllBytes(one);
            Files.copy(other, one, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
            Files.write(other, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void delete(Path file) {
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void create(String name) {
        try {
            Files.createFile(directory.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private interface Edit {
        void of(byte[] bytes);
    }

    private static void edit(Path file, Edit edit) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            edit.of(bytes);
            Files.write(file, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The names, contents and modification times of all files.
    public Map<String, String> state() throws IOException {
        TreeMap<String, String> state = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                state.put(
                        file.getFileName().toString(),
                        Files.getLastModifiedTime(file)
                                + " "
                                + Bytes.copyOf(Files.readAllBytes(file)).hashCode());
            }
        }
        return state;
    }
}
