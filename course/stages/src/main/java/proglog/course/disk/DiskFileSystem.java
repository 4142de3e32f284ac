package proglog.course.disk;

import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.List;
import java.util.Set;

/// Makes the paths of one [SimulatedDisk]. Immutable.
final class DiskFileSystem extends FileSystem {

    private final DiskProvider provider;

    DiskFileSystem(SimulatedDisk disk) {
        this.provider = new DiskProvider(disk);
    }

    @Override
    public DiskProvider provider() {
        return provider;
    }

    @Override
    public Path getPath(String first, String... more) {
        String rest = String.join("/", more);
        return DiskPath.parse(this, first.isEmpty() ? rest : first + "/" + rest);
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
        PathMatcher real = FileSystems.getDefault().getPathMatcher(pattern);
        return path -> real.matches(Path.of(path.toString()));
    }

    @Override
    public String getSeparator() {
        return "/";
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        return List.of(getPath("/"));
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        return List.of();
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return Set.of("basic");
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        throw SimulatedDisk.cannotSimulate("owners", "files without them");
    }

    @Override
    public WatchService newWatchService() {
        throw SimulatedDisk.cannotSimulate("a WatchService", "Files.list");
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException("like the default file system, it stays open");
    }
}
