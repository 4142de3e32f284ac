package proglog.storage;

import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/// Changes files and directories so that a power failure does not undo the change.
///
/// Each method returns when the change is on the disk, except in an [UnsyncedDirectory]. An
/// interrupt breaks none of them off: the thread finds it set afterwards.
public final class DurableFiles {

    private static final Disk DISK = new LocalDisk();

    private DurableFiles() {}

    /// Syncs the content of `file`.
    public static void sync(Path file) throws IOException {
        try (DataFile open = DISK.open(file, StandardOpenOption.WRITE)) {
            open.force();
        }
    }

    /// The same for a `file` that is `open`.
    public static void sync(Path file, FileDescriptor open) throws IOException {
        if (!UnsyncedDirectory.contains(file)) {
            open.sync();
        }
    }

    /// Syncs the names in `directory`. They change when a file in it is created, renamed or
    /// deleted.
    public static void syncDirectory(Path directory) throws IOException {
        if (UnsyncedDirectory.contains(directory)) {
            return;
        }
        try {
            Uninterrupted.run(() -> {
                try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                    channel.force(true);
                }
                return directory;
            });
        } catch (AccessDeniedException denied) {
            // Only POSIX promises that a directory can be opened. Windows rejects it, and leaves
            // the names to the journal of its file system.
            if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                throw denied;
            }
        }
    }

    /// Creates `directory` and its missing parents.
    public static void createDirectories(Path directory) throws IOException {
        createDirectories(DISK, directory);
    }

    static void createDirectories(Disk disk, Path directory) throws IOException {
        Path parent = directory.toAbsolutePath().getParent();
        if (parent == null) {
            return;
        }
        if (!Files.isDirectory(directory)) {
            createDirectories(disk, parent);
            Files.createDirectories(directory); // another process may create it at the same time
        } else if (!Files.isReadable(parent)) {
            return; // an administrator created it for this process
        }
        disk.syncDirectory(parent); // even if it exists: its creator may have crashed before this
    }

    /// Renames `from` to `to`, in the same directory, in one step. An existing `to` is replaced.
    /// Both must be closed: see [PortableFiles].
    public static void rename(Path from, Path to) throws IOException {
        rename(DISK, from, to);
    }

    static void rename(Disk disk, Path from, Path to) throws IOException {
        PortableFiles.move(
                from, to, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        FailedSyncException.orFail(() -> disk.syncDirectory(parent(to)));
    }

    /// Replaces the content of `file`, or creates it, in one step: after a crash it has the old
    /// content or the new one, never a part.
    public static void replace(Path file, byte[] content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        write(DISK, temporary, open -> open.write(ByteBuffer.wrap(content), 0));
        rename(temporary, file);
    }

    /// Writes the content of a new file.
    @FunctionalInterface
    interface Content {
        void writeTo(DataFile file) throws IOException;
    }

    /// Creates `file`, or empties it, and writes `content`. For a file that then gets its name by
    /// [#rename]: so that name always stands for a complete file, even after a crash.
    static void write(Disk disk, Path file, Content content) throws IOException {
        try (DataFile open =
                disk.open(
                        file,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE)) {
            content.writeTo(open);
            FailedSyncException.orFail(open::force);
        } catch (IOException e) {
            Files.deleteIfExists(file); // it may be what fills the disk
            throw e;
        }
    }

    /// The same with `text` in UTF-8.
    public static void replace(Path file, String text) throws IOException {
        replace(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /// Deletes `directory` and all that is in it, if it exists.
    public static void deleteDirectory(Path directory) throws IOException {
        if (PortableFiles.exists(directory)) {
            PortableFiles.deleteTree(directory);
            syncDirectory(parent(directory));
        }
    }

    /// Makes sure that the disk has what an earlier process wrote to `file`, from the position
    /// `from` on. No other thread or process may write to the file at the same time.
    ///
    /// A sync does not tell: if one has failed before, the next succeeds although data is missing.
    /// Returns whether data was missing. Then a complete copy has replaced the file, so the file
    /// must not be open.
    public static boolean repairLostWrites(Path file, long from) throws IOException {
        sync(file);
        return LostWrites.repair(file, from);
    }

    private static Path parent(Path file) {
        return file.toAbsolutePath().resolveSibling("");
    }
}
