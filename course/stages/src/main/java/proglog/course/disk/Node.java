package proglog.course.disk;

import java.nio.channels.FileLock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// A file or a folder, apart from its name. Guarded by the lock of its disk.
abstract sealed class Node {

    /// The locks that channels hold on it.
    final List<FileLock> locks = new ArrayList<>();

    /// Its path as an [Operation] has it.
    final String shownAt(String path) {
        return this instanceof Folder && !path.endsWith("/") ? path + "/" : path;
    }

    /// Begins a sync of the changes so far.
    abstract Sync beginSync();

    /// A sync that has begun.
    interface Sync {

        /// Ends it. If it did not succeed, its changes never reach the disk.
        void end(boolean succeeded);
    }

    /// A write of `bytes` at `position`; without bytes, a truncation to that size.
    static final class Change {

        final int position;
        final byte[] bytes;

        Change(int position, byte[] bytes) {
            this.position = position;
            this.bytes = bytes;
        }

        boolean isTruncation() {
            return bytes.length == 0;
        }

        Content applyTo(Content content) {
            return isTruncation() ? content.truncated(position) : content.written(position, bytes);
        }
    }

    static final class File extends Node {

        final List<Change> unsynced = new ArrayList<>();
        Content visible;
        Content synced;

        File(Content content) {
            visible = content;
            synced = content;
        }

        void change(Change change) {
            visible = change.applyTo(visible);
            unsynced.add(change);
        }

        @Override
        Sync beginSync() {
            List<Change> covered = List.copyOf(unsynced);
            return succeeded -> {
                for (Change change : covered) {
                    // Another sync may have ended meanwhile, and taken the change.
                    if (unsynced.remove(change) && succeeded) {
                        synced = change.applyTo(synced);
                    }
                }
            };
        }

        File copy() {
            File copy = new File(synced);
            copy.visible = visible;
            copy.unsynced.addAll(unsynced);
            return copy;
        }
    }

    /// Names that change at once: each gets a node, or is removed.
    static final class Naming {

        final Map<String, Optional<Node>> names;

        Naming(Map<String, Optional<Node>> names) {
            this.names = names;
        }

        void applyTo(Map<String, Node> entries) {
            names.forEach((name, node) -> entries.compute(name, (_, _) -> node.orElse(null)));
        }
    }

    static final class Folder extends Node {

        final Map<String, Node> visible = new HashMap<>();
        final Map<String, Node> synced = new HashMap<>();
        final List<Naming> unsynced = new ArrayList<>();

        void change(Map<String, Optional<Node>> names) {
            Naming naming = new Naming(names);
            naming.applyTo(visible);
            unsynced.add(naming);
        }

        @Override
        Sync beginSync() {
            List<Naming> covered = List.copyOf(unsynced);
            return succeeded -> {
                for (Naming naming : covered) {
                    if (unsynced.remove(naming) && succeeded) {
                        naming.applyTo(synced);
                    }
                }
            };
        }

        /// The same folder, with what `copies` makes of each node in it.
        Folder copy(UnaryOperator<Node> copies) {
            Folder copy = new Folder();
            visible.forEach((name, node) -> copy.visible.put(name, copies.apply(node)));
            synced.forEach((name, node) -> copy.synced.put(name, copies.apply(node)));
            for (Naming naming : unsynced) {
                Map<String, Optional<Node>> names = new HashMap<>();
                naming.names.forEach((name, node) -> names.put(name, node.map(copies)));
                copy.unsynced.add(new Naming(names));
            }
            return copy;
        }
    }
}
