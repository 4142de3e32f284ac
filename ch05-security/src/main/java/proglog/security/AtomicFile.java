package proglog.security;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import proglog.Bytes;
import proglog.storage.DurableFiles;

/// A file that appears under its name when it is complete and on the disk, so that no process reads
/// a part of it. Immutable.
///
/// @param permissions such as `rw-------`; ignored where files have none
record AtomicFile(Path path, Bytes contents, String permissions) {

    /// Readable by its owner only.
    static final String SECRET = "rw-------";

    /// Readable by everyone.
    static final String PUBLIC = "rw-r--r--";

    /// Writes the file, which must not exist.
    void create() throws IOException {
        write(path);
    }

    /// Writes the file in the place of the one there is. A symbolic link stays, and its target is
    /// replaced.
    void replace() throws IOException {
        write(path.toRealPath(), StandardCopyOption.ATOMIC_MOVE);
    }

    private void write(Path target, CopyOption... options) throws IOException {
        Path part = target.resolveSibling(target.getFileName() + ".part");
        try {
            Files.deleteIfExists(part); // of a command that was killed
            writeTo(part);
            Files.move(part, target, options);
            DurableFiles.syncDirectory(target.toAbsolutePath().resolveSibling(""));
        } catch (FileSystemException failure) {
            throw new IOException("cannot write %s: %s".formatted(path, reason(failure)), failure);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private void writeTo(Path part) throws IOException {
        Set<StandardOpenOption> options =
                Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
        try (FileChannel channel = FileChannel.open(part, options, attributes())) {
            ByteBuffer left = contents.asByteBuffer();
            while (left.hasRemaining()) {
                channel.write(left);
            }
            channel.force(true);
        }
    }

    // Set at creation: other users must never be able to read a key, not even for a moment.
    private FileAttribute<?>[] attributes() {
        boolean posix = path.getFileSystem().supportedFileAttributeViews().contains("posix");
        return posix
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    /// Why a file cannot be written.
    static String reason(FileSystemException failure) {
        return switch (failure) {
            case FileAlreadyExistsException _ -> "it exists";
            case AccessDeniedException _ -> "permission denied";
            default -> String.valueOf(failure.getReason());
        };
    }
}
