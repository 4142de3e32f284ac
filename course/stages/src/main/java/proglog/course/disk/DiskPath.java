package proglog.course.disk;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A path on a [SimulatedDisk], as on Unix. The working directory is the root.
record DiskPath(DiskFileSystem fileSystem, boolean isAbsolute, List<String> names) implements Path {

    static DiskPath parse(DiskFileSystem fileSystem, String text) {
        List<String> names =
                Arrays.stream(text.split("/")).filter(name -> !name.isEmpty()).toList();
        return new DiskPath(fileSystem, text.startsWith("/"), names);
    }

    static DiskPath of(Path path) {
        if (path instanceof DiskPath ours) {
            return ours;
        }
        throw new ProviderMismatchException(
                path + " is not on the simulated disk: make paths with folder.resolve(\"name\")");
    }

    @Override
    public DiskFileSystem getFileSystem() {
        return fileSystem;
    }

    @Override
    public @Nullable Path getRoot() {
        return isAbsolute ? new DiskPath(fileSystem, true, List.of()) : null;
    }

    @Override
    public @Nullable Path getFileName() {
        return names.isEmpty() ? null : getName(names.size() - 1);
    }

    @Override
    public @Nullable Path getParent() {
        if (names.size() <= (isAbsolute ? 0 : 1)) {
            return null;
        }
        return new DiskPath(fileSystem, isAbsolute, names.subList(0, names.size() - 1));
    }

    @Override
    public int getNameCount() {
        return names.size();
    }

    @Override
    public Path getName(int index) {
        return subpath(index, index + 1);
    }

    @Override
    public Path subpath(int from, int to) {
        if (from < 0 || to <= from || to > names.size()) {
            throw new IllegalArgumentException(
                    "%s has no names [%s, %s)".formatted(this, from, to));
        }
        return new DiskPath(fileSystem, false, names.subList(from, to));
    }

    @Override
    public boolean startsWith(Path other) {
        return other instanceof DiskPath start
                && start.isAbsolute == isAbsolute
                && Collections.indexOfSubList(names, start.names) == 0;
    }

    @Override
    public boolean endsWith(Path other) {
        if (!(other instanceof DiskPath end) || end.isAbsolute || end.names.isEmpty()) {
            return equals(other);
        }
        int from = names.size() - end.names.size();
        return from >= 0 && names.subList(from, names.size()).equals(end.names);
    }

    @Override
    public DiskPath normalize() {
        List<String> normal = new ArrayList<>();
        for (String name : names) {
            if (name.equals("..") && !normal.isEmpty() && !normal.getLast().equals("..")) {
                normal.removeLast();
            } else if (!name.equals(".") && !(name.equals("..") && isAbsolute)) {
                normal.add(name);
            }
        }
        return new DiskPath(fileSystem, isAbsolute, normal);
    }

    @Override
    public Path resolve(Path other) {
        // A name such as Path.of("log") is welcome, although it is of the real file system.
        DiskPath rest = other.isAbsolute() ? of(other) : parse(fileSystem, other.toString());
        if (rest.isAbsolute) {
            return rest;
        }
        List<String> both = new ArrayList<>(names);
        both.addAll(rest.names);
        return new DiskPath(fileSystem, isAbsolute, both);
    }

    @Override
    public Path relativize(Path other) {
        List<String> from = normalize().names;
        List<String> to = of(other).normalize().names;
        int common = 0;
        while (common < Math.min(from.size(), to.size())
                && from.get(common).equals(to.get(common))) {
            common++;
        }
        List<String> way = new ArrayList<>(Collections.nCopies(from.size() - common, ".."));
        way.addAll(to.subList(common, to.size()));
        return new DiskPath(fileSystem, false, way);
    }

    @Override
    public DiskPath toAbsolutePath() {
        return new DiskPath(fileSystem, true, names);
    }

    @Override
    public Path toRealPath(LinkOption... options) throws IOException {
        fileSystem.provider().checkAccess(this);
        return toAbsolutePath().normalize();
    }

    @Override
    public URI toUri() {
        return URI.create(DiskProvider.SCHEME + ":" + toAbsolutePath());
    }

    @Override
    public File toFile() {
        throw SimulatedDisk.cannotSimulate(
                "java.io.File, RandomAccessFile and FileOutputStream",
                "Files and FileChannel.open");
    }

    @Override
    public WatchKey register(
            WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
        throw SimulatedDisk.cannotSimulate("a WatchService", "Files.list");
    }

    @Override
    public int compareTo(Path other) {
        return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
        return (isAbsolute ? "/" : "") + String.join("/", names);
    }
}
