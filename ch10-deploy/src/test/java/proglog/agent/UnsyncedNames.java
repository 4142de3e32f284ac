package proglog.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import proglog.storage.PortableFiles;

/// The creations, renames and deletions in the trace of a [WatchedDirectory] that no sync of their
/// directory has covered. A power cut keeps any subset of them. It loses no content of a file here.
final class UnsyncedNames {

    private final List<Change> changes = new ArrayList<>();

    /// Its paths follow the later renames of their directories.
    private record Change(String from, String to, String replaced, boolean isDeletion) {

        String directory() {
            String name = isDeletion ? from : to;
            return name.substring(0, name.lastIndexOf('/'));
        }

        Change afterRename(String old, String now) {
            return new Change(moved(from, old, now), moved(to, old, now), replaced, isDeletion);
        }

        private static String moved(String path, String old, String now) {
            return path.startsWith(old + "/") ? now + path.substring(old.length()) : path;
        }
    }

    UnsyncedNames(List<List<String>> trace) {
        trace.forEach(this::add);
    }

    void add(List<String> line) {
        if (line.getFirst().equals("sync")) {
            changes.removeIf(change -> change.directory().equals(line.get(1)));
        } else if (line.getFirst().equals("name")) {
            String from = line.get(1);
            String to = line.get(2);
            if (!from.isEmpty()) {
                changes.replaceAll(change -> change.afterRename(from, to));
            }
            changes.add(
                    new Change(from, to, line.get(3), to.startsWith(System.getenv("DISK_KEEPS"))));
        }
    }

    int size() {
        return changes.size();
    }

    /// Undoes the changes whose bits `lost` has, and describes them. Bit 0 is the latest change.
    List<String> lose(long lost) throws IOException {
        List<String> undone = new ArrayList<>();
        for (long bits = lost; !changes.isEmpty(); bits = Long.rotateRight(bits, 1)) {
            Change change = changes.removeLast();
            if ((bits & 1) != 0 && undo(change)) {
                undone.add((change.from() + " > " + change.to()).replaceAll("\\S*/logs/\\w+", ""));
            }
        }
        return undone;
    }

    // A later change of the same name that stays hides this one.
    private boolean undo(Change change) throws IOException {
        Path to = Path.of(change.to());
        if (Files.notExists(to)) {
            return false;
        } else if (change.from().isEmpty()) {
            PortableFiles.deleteTree(to);
            return true;
        }
        Path from = Path.of(change.from());
        if (Files.exists(from) || Files.notExists(from.resolveSibling(""))) {
            return false;
        }
        Files.move(to, from);
        changes.replaceAll(earlier -> earlier.afterRename(change.to(), change.from()));
        if (!change.replaced().isEmpty()) {
            Files.move(Path.of(change.replaced()), to);
        }
        return true;
    }
}
