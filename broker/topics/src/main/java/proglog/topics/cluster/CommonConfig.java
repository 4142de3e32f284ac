package proglog.topics.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import proglog.topics.v1.NodeReport;

/// This node's files and settings that must be equal on all nodes, for its reports. Thread-safe.
public final class CommonConfig {

    private final List<Supplier<Map<String, String>>> sources = new CopyOnWriteArrayList<>();
    private volatile Supplier<Set<String>> usersOfFile = Set::of;
    private volatile long firstStartMillis = System.currentTimeMillis();

    /// Whether the value under `name` is the digest of a file, or empty for a missing file.
    static boolean isFile(String name) {
        return name.endsWith(" file");
    }

    /// Adds values by their names. Each report calls `source`, which must not block.
    public void add(Supplier<Map<String, String>> source) {
        sources.add(source);
    }

    /// Says where the names in the node's users file are. `source` must not block.
    public void useUsersFile(Supplier<Set<String>> source) {
        usersOfFile = source;
    }

    public Set<String> usersOfFile() {
        return usersOfFile.get();
    }

    /// Takes the oldest entry of the data directory for the node's first start. The directory
    /// itself may be a mount point that is much older.
    public void dateBy(Path data) {
        try (Stream<Path> entries = Files.list(data)) {
            entries.filter(entry -> !entry.endsWith("lost+found"))
                    .mapToLong(this::created)
                    .min()
                    .ifPresent(oldest -> firstStartMillis = oldest);
        } catch (IOException | UncheckedIOException _) {
            // The time only breaks ties, so that of this start will do.
        }
    }

    private long created(Path entry) {
        try {
            return Files.readAttributes(entry, BasicFileAttributes.class).creationTime().toMillis();
        } catch (IOException _) { // a temporary file has vanished
            return firstStartMillis;
        }
    }

    public long firstStartMillis() {
        return firstStartMillis;
    }

    public Map<String, String> values() {
        Map<String, String> values = new TreeMap<>();
        sources.forEach(source -> values.putAll(source.get()));
        return values;
    }

    public void addTo(NodeReport.Builder report) {
        report.putAllCommonConfig(values()).setFirstStartMillis(firstStartMillis);
    }
}
