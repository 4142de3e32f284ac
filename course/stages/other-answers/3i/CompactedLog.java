package mylog.compaction;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import proglog.course.storage.KeyedLog;
import proglog.course.storage.KeyedRecord;

/// No generations and no atomic switch: each record is a file, and compaction deletes the oldest
/// first. The end has a file of its own, so the last tombstone is removed too.
public final class CompactedLog implements KeyedLog {

    private final TreeMap<Long, KeyedRecord> records = new TreeMap<>();
    private final Path directory;
    private long end;
    private boolean hasFailed;

    private CompactedLog(Path directory) {
        this.directory = directory;
    }

    public static CompactedLog open(Path directory, int segmentBytes) throws IOException {
        CompactedLog log = new CompactedLog(Files.createDirectories(directory));
        log.sync(directory.toRealPath().getParent());
        log.sync(directory);
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(path -> !path.endsWith("new")).toList()) {
                KeyedRecord record = KeyedRecord.decode(Files.readAllBytes(file));
                log.end = Math.max(log.end, record.offset() + 1);
                if (!file.endsWith("end")) {
                    log.records.put(record.offset(), record);
                }
            }
        }
        return log;
    }

    @Override
    public long append(String key, Optional<String> value) throws IOException {
        KeyedRecord record = new KeyedRecord(end, key, value);
        store("r" + end, record);
        records.put(end, record);
        return end++;
    }

    @Override
    public Optional<KeyedRecord> readFrom(long offset) {
        return records.tailMap(offset).values().stream().findFirst();
    }

    @Override
    public void compact(long horizon) throws IOException {
        store("end", new KeyedRecord(end - 1, "", Optional.empty()));
        Map<String, Long> latest = new HashMap<>();
        records.forEach((offset, record) -> latest.put(record.key(), offset));
        for (KeyedRecord record : List.copyOf(records.values())) {
            long offset = record.offset();
            if (offset < latest.get(record.key()) || (record.isTombstone() && offset < horizon)) {
                Files.delete(directory.resolve("r" + offset));
                sync(directory);
                records.remove(offset);
            }
        }
    }

    private void store(String name, KeyedRecord record) throws IOException {
        Path draft = Files.write(directory.resolve("new"), record.encode());
        sync(draft);
        Files.move(draft, directory.resolve(name), ATOMIC_MOVE);
        sync(directory);
    }

    private void sync(Path path) throws IOException {
        if (hasFailed) {
            throw new IOException("a sync has failed");
        }
        hasFailed = true;
        boolean isDirectory = Files.isDirectory(path);
        try (FileChannel channel = FileChannel.open(path, isDirectory ? READ : WRITE)) {
            channel.force(true);
        } catch (AccessDeniedException e) {
            if (!isDirectory) { // Windows opens no directory
                throw e;
            }
        }
        hasFailed = false;
    }

    @Override
    public void close() {}
}
