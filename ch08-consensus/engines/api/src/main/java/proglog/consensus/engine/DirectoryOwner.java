package proglog.consensus.engine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;

/// The node that owns a data directory. A file in the directory names the owner, so that no other
/// node starts with the owner's votes and entries. Immutable.
///
/// @param clusterId the cluster of the node
/// @param nodeName the node's name in that cluster
public record DirectoryOwner(String clusterId, String nodeName) {

    /// The file in which an engine records corruption that has stopped the node, and that the next
    /// start would not find by itself.
    public static final String DAMAGE_NOTE = "damage";

    /// The file in which an engine notes that the leader lacks entries that are committed here. The
    /// directory may have their last copy, so only an operator may delete it.
    public static final String CONFLICT_NOTE = "conflict";

    private static final String NAME = "node";
    private static final String UNFINISHED = "unfinished";

    /// Claims `directory` for this node. Fails if another node owns it.
    public void claim(Path directory) throws IOException {
        if (!isWritten(directory)) {
            write(directory);
        }
        DirectoryOwner found = read(directory);
        if (!found.equals(this)) {
            throw new IOException(
                    "%s belongs to node '%s' of cluster '%s', this is node '%s' of cluster '%s'"
                            .formatted(
                                    directory,
                                    found.nodeName,
                                    found.clusterId,
                                    nodeName,
                                    clusterId));
        }
    }

    /// Whether `directory` has the file that names its owner.
    public static boolean isWritten(Path directory) {
        try {
            return PortableFiles.exists(directory.resolve(NAME));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// Reads the owner of `directory`. Fails if it has none.
    public static DirectoryOwner read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        if (!PortableFiles.exists(file)) {
            throw new IOException("%s holds no node's data".formatted(directory));
        }
        List<String> lines = Files.readAllLines(file);
        if (lines.equals(List.of(UNFINISHED))) {
            throw new IOException(
                    "%s holds an unfinished restore: delete it, and restore again"
                            .formatted(directory));
        }
        return lines.size() == 2
                ? new DirectoryOwner(lines.getFirst(), lines.getLast())
                : new DirectoryOwner("?", "?");
    }

    /// Makes this node the owner of `directory`, even if another node owned it.
    public void write(Path directory) throws IOException {
        write(directory, "%s%n%s%n".formatted(clusterId, nodeName));
    }

    /// Marks `directory` as unfinished: no node starts there.
    public static void unfinished(Path directory) throws IOException {
        write(directory, UNFINISHED + System.lineSeparator());
    }

    private static void write(Path directory, String text) throws IOException {
        DurableFiles.createDirectories(directory);
        DurableFiles.replace(directory.resolve(NAME), text);
    }
}
