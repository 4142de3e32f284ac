package proglog.course.disk;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import proglog.course.Warning;
import proglog.course.disk.Operation.Kind;

/// A disk in memory. For many threads: it is its own lock, and makes one operation at a time.
///
/// A crash stops nothing. [#copy] and [#after] return another disk, as the next process would find
/// it, so one run of a program can be examined at each of its operations.
public final class SimulatedDisk {

    private static final int LARGEST_FILE_BYTES = 1 << 30;

    private record Page(Node.File file, int number) {}

    /// An open directory stream.
    record Listing(String path, Node.Folder folder) {}

    final Node.Folder root;
    final WindowsRules rules;
    final Set<DiskChannel> channels = new HashSet<>();
    final Map<Object, Listing> listings = new ConcurrentHashMap<>();

    private final FileSystem fileSystem = new DiskFileSystem(this);
    private final Faults faults = new Faults(this);
    private final Set<Page> pagesRead = new HashSet<>();
    private final List<Consumer<Operation>> watchers = new ArrayList<>();

    /// An empty disk.
    public SimulatedDisk() {
        this(_ -> {});
    }

    /// An empty disk. It and its copies tell `warnings` of each call that breaks a rule of Windows.
    public SimulatedDisk(Consumer<Warning> warnings) {
        this(new Node.Folder(), warnings);
    }

    private SimulatedDisk(Node.Folder root, Consumer<Warning> warnings) {
        this.root = root;
        this.rules = new WindowsRules(this, warnings);
    }

    /// A path on this disk, such as `/data`.
    public Path path(String path) {
        return fileSystem.getPath(path);
    }

    public Faults faults() {
        return faults;
    }

    /// Tells `watcher` of each operation, after it is made and before the next one.
    public synchronized void watch(Consumer<Operation> watcher) {
        watchers.add(watcher);
    }

    /// The disk after the process is killed: nothing is lost, and what was not synced still is not.
    public synchronized SimulatedDisk copy() {
        return new SimulatedDisk(
                (Node.Folder) copy(root, new IdentityHashMap<>()), rules.warnings());
    }

    private static Node copy(Node node, IdentityHashMap<Node, Node> copies) {
        Node copy = copies.get(node);
        if (copy == null) {
            copy =
                    switch (node) {
                        case Node.File file -> file.copy();
                        case Node.Folder folder -> folder.copy(entry -> copy(entry, copies));
                    };
            copies.put(node, copy);
        }
        return copy;
    }

    /// The disk after the power has failed.
    public synchronized SimulatedDisk after(PowerCut cut) {
        Node torn = files().get(cut.file());
        return new SimulatedDisk(
                (Node.Folder) after(cut, root, torn == null ? root : torn), rules.warnings());
    }

    private static Node after(PowerCut cut, Node node, Node torn) {
        return switch (node) {
            case Node.File file -> {
                Tear tear = file.equals(torn) ? cut.tear() : cut.others();
                yield new Node.File(tear.apply(file.synced, file.unsynced, cut.split()));
            }
            case Node.Folder folder -> {
                Node.Folder left = new Node.Folder();
                cut.names()
                        .of(folder)
                        .forEach((name, entry) -> left.synced.put(name, after(cut, entry, torn)));
                left.visible.putAll(left.synced);
                yield left;
            }
        };
    }

    /// The content of each file, by its path. This is no read of a program, and is not counted.
    public synchronized Map<String, byte[]> contents() {
        Map<String, byte[]> contents = new TreeMap<>();
        files().forEach((path, file) ->
                contents.put(path, file.visible.read(0, file.visible.size())));
        return contents;
    }

    /// Replaces bytes of a file as a bad disk does, without an operation.
    public synchronized void damage(String path, int position, byte[] bytes) {
        Node.File file = existing(path);
        file.visible = file.visible.written(position, bytes);
        file.synced = file.synced.written(position, bytes);
    }

    /// Removes the end of a file as a bad disk does, without an operation.
    public synchronized void shorten(String path, int size) {
        Node.File file = existing(path);
        file.visible = file.visible.truncated(size);
        file.synced = file.synced.truncated(size);
    }

    private Node.File existing(String path) {
        Node.File file = files().get(path);
        if (file == null) {
            throw new IllegalArgumentException("there is no file " + path);
        }
        return file;
    }

    /// For each file with unsynced changes, how many bytes they write.
    public synchronized Map<String, Integer> unsyncedBytes() {
        Map<String, Integer> bytes = new TreeMap<>();
        files().forEach((path, file) ->
                file.unsynced.forEach(
                        change -> bytes.merge(path, change.bytes.length, Integer::sum)));
        return bytes;
    }

    /// Whether a truncation of this file is not synced.
    public synchronized boolean hasUnsyncedTruncation(String path) {
        Node.File file = files().get(path);
        return file != null && file.unsynced.stream().anyMatch(Node.Change::isTruncation);
    }

    /// The folders whose names are not all synced.
    public synchronized List<String> unsyncedFolders() {
        List<String> paths = new ArrayList<>();
        walk(
                "/",
                root,
                (path, node) -> {
                    if (node instanceof Node.Folder folder
                            && !(folder.unsynced.isEmpty()
                                    && folder.visible.equals(folder.synced))) {
                        paths.add(path);
                    }
                });
        return paths;
    }

    /// The paths of the channels that are open, and the listings of folders that are.
    public synchronized List<String> openFiles() {
        return Stream.concat(
                        channels.stream().map(DiskChannel::path),
                        listings.values().stream().map(open -> "the listing of " + open.path()))
                .sorted()
                .toList();
    }

    /// How many bytes were read since the last call. A disk reads whole pages of 4 KiB; each page
    /// counts once.
    public synchronized int takeBytesRead() {
        int bytes = pagesRead.size() * Content.PAGE_BYTES;
        pagesRead.clear();
        return bytes;
    }

    private Map<String, Node.File> files() {
        Map<String, Node.File> files = new TreeMap<>();
        walk(
                "/",
                root,
                (path, node) -> {
                    if (node instanceof Node.File file) {
                        files.put(path, file);
                    }
                });
        return files;
    }

    private static void walk(String path, Node node, BiConsumer<String, Node> visitor) {
        visitor.accept(path, node);
        if (node instanceof Node.Folder folder) {
            String prefix = path.equals("/") ? path : path + "/";
            folder.visible.forEach((name, entry) -> walk(prefix + name, entry, visitor));
        }
    }

    synchronized byte[] read(Node.File file, int position, int length) {
        byte[] bytes = file.visible.read(position, length);
        int last = (position + bytes.length - 1) / Content.PAGE_BYTES;
        for (int page = position / Content.PAGE_BYTES; page <= last; page++) {
            pagesRead.add(new Page(file, page));
        }
        return bytes;
    }

    /// Returns how many bytes were written. As on Linux, the write that fills the disk is short,
    /// and only the next one throws.
    synchronized int write(String path, Node.File file, long position, byte[] bytes)
            throws IOException {
        if (position > LARGEST_FILE_BYTES - bytes.length) {
            throw new IOException("a file on the simulated disk has at most 1 GiB");
        }
        int growth = Math.clamp(position + bytes.length - file.visible.size(), 0, bytes.length);
        int count = bytes.length - growth + faults.room(growth);
        if (count > 0) {
            file.change(new Node.Change((int) position, Arrays.copyOf(bytes, count)));
        }
        Kind kind = count < bytes.length ? Kind.SHORT_WRITE : Kind.WRITE;
        tell(new Operation(kind, path, (int) position, count));
        if (count == 0) {
            throw new IOException("No space left on device");
        }
        return count;
    }

    synchronized void truncate(String path, Node.File file, long size) {
        if (size < file.visible.size()) {
            file.change(new Node.Change((int) size, new byte[0]));
            tell(new Operation(Kind.TRUNCATE, path, (int) size, 0));
        }
    }

    synchronized void sync(String path, Node node) throws IOException {
        Node.Sync sync = node.beginSync();
        boolean succeeded = faults.sync();
        sync.end(succeeded);
        tell(new Operation(succeeded ? Kind.SYNC : Kind.FAILED_SYNC, node.shownAt(path), 0, 0));
        if (!succeeded) {
            throw new IOException("Input/output error");
        }
    }

    synchronized void tell(Operation operation) {
        watchers.forEach(watcher -> watcher.accept(operation));
    }

    static UnsupportedOperationException cannotSimulate(String what, String instead) {
        return new UnsupportedOperationException(
                "the simulated disk cannot simulate " + what + ": use " + instead);
    }
}
