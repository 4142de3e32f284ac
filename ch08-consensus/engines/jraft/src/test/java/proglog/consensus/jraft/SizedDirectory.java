package proglog.consensus.jraft;

import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;

/// A real directory whose [#toFile] reports a fixed amount of usable space. Immutable.
record SizedDirectory(Path directory, long usableBytes) implements Path {

    @Override
    public File toFile() {
        return new File(directory.toString()) {
            private static final long serialVersionUID = 1;

            @Override
            public long getUsableSpace() {
                return usableBytes;
            }
        };
    }

    @Override
    public FileSystem getFileSystem() {
        return directory.getFileSystem();
    }

    @Override
    public boolean isAbsolute() {
        return directory.isAbsolute();
    }

    @Override
    public Path getRoot() {
        return requireNonNull(directory.getRoot());
    }

    @Override
    public Path getFileName() {
        return requireNonNull(directory.getFileName());
    }

    @Override
    public Path getParent() {
        return requireNonNull(directory.getParent());
    }

    @Override
    public int getNameCount() {
        return directory.getNameCount();
    }

    @Override
    public Path getName(int index) {
        return directory.getName(index);
    }

    @Override
    public Path subpath(int beginIndex, int endIndex) {
        return directory.subpath(beginIndex, endIndex);
    }

    @Override
    public boolean startsWith(Path other) {
        return directory.startsWith(other);
    }

    @Override
    public boolean endsWith(Path other) {
        return directory.endsWith(other);
    }

    @Override
    public Path normalize() {
        return directory.normalize();
    }

    @Override
    public Path resolve(Path other) {
        return directory.resolve(other);
    }

    @Override
    public Path relativize(Path other) {
        return directory.relativize(other);
    }

    @Override
    public URI toUri() {
        return directory.toUri();
    }

    @Override
    public Path toAbsolutePath() {
        return directory.toAbsolutePath();
    }

    @Override
    public Path toRealPath(LinkOption... options) throws IOException {
        return directory.toRealPath(options);
    }

    @Override
    public WatchKey register(
            WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers)
            throws IOException {
        return directory.register(watcher, events, modifiers);
    }

    @Override
    public int compareTo(Path other) {
        return directory.compareTo(other);
    }
}
