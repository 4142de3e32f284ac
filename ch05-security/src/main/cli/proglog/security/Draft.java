package proglog.security;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;
import proglog.Bytes;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;

/// The next version of a file, until it gets that file's name. Immutable.
///
/// It is in a directory of its own, which has a unique name and which only this user can enter. So
/// two commands never share a draft, and no other user can open it before it has its owner and
/// mode.
///
/// @param target the file that it is to become
/// @param folder beside `target`
record Draft(Path target, Path folder) implements AutoCloseable {

    /// Creates the directory.
    static Draft beside(Path target) throws IOException {
        return new Draft(target, Files.createTempDirectory(parent(target), ".draft"));
    }

    Path file() {
        return folder.resolve("file");
    }

    /// Creates the draft as a copy of the target. Fails if this user cannot give it the same owner
    /// and group.
    void takeOverAttributes() throws IOException {
        Files.copy(target, file(), StandardCopyOption.COPY_ATTRIBUTES);
        if (!isPosix()) {
            return;
        }
        PosixFileAttributes old = Files.readAttributes(target, PosixFileAttributes.class);
        PosixFileAttributes next = Files.readAttributes(file(), PosixFileAttributes.class);
        if (!next.owner().equals(old.owner()) || !next.group().equals(old.group())) {
            throw new FileSystemException(
                    target.toString(),
                    null,
                    ("it belongs to %s:%s, and would lose that owner; run the command as that"
                                    + " user or as root")
                            .formatted(old.owner().getName(), old.group().getName()));
        }
        Files.setPosixFilePermissions(file(), old.permissions());
    }

    /// Writes and syncs `contents`, also if the mode of the draft permits no writing.
    void write(Bytes contents) throws IOException {
        Set<PosixFilePermission> mode =
                isPosix() ? Files.getPosixFilePermissions(file()) : Set.of();
        permit(Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE));
        Files.write(file(), contents.toByteArray());
        try (FileChannel channel = FileChannel.open(file(), StandardOpenOption.WRITE)) {
            permit(mode);
            channel.force(true);
        }
    }

    private void permit(Set<PosixFilePermission> mode) throws IOException {
        if (isPosix()) {
            Files.setPosixFilePermissions(file(), mode);
        }
    }

    private boolean isPosix() {
        return Files.getFileAttributeView(folder, PosixFileAttributeView.class) != null;
    }

    /// Gives the draft the name of the target.
    void publish(CopyOption... options) throws IOException {
        PortableFiles.move(file(), target, options);
        DurableFiles.syncDirectory(parent(target));
    }

    private static Path parent(Path file) {
        return file.toAbsolutePath().resolveSibling("");
    }

    /// Deletes the directory, and the draft unless it was published.
    @Override
    public void close() throws IOException {
        Files.deleteIfExists(file());
        Files.deleteIfExists(folder);
    }
}
