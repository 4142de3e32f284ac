package proglog.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import proglog.Bytes;

/// A file that a command writes among a user's files. It appears under its name when it is complete
/// and synced, so that no process reads a part of it. Immutable.
///
/// Until then it is a draft with a unique name, so two commands never share one. `kill -9` leaves
/// the draft behind. A node therefore writes the files of its own directory with
/// [DurableFiles#replace], which reuses one temporary name.
public final class AtomicFile implements AutoCloseable {

    /// The permissions of a file that only its owner can read.
    public static final String SECRET = "rw-------";

    /// The permissions of a file that everyone can read.
    public static final String PUBLIC = "rw-r--r--";

    private final Path draft;
    private final Path target;

    private AtomicFile(Path draft, Path target) {
        this.draft = draft;
        this.target = target;
    }

    /// Creates the empty [#draft] of `target`, which must not exist.
    ///
    /// @param permissions such as [#SECRET]; ignored where files have none
    public static AtomicFile begin(Path target, String permissions) throws IOException {
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw exists(target);
        }
        if (!Files.isDirectory(parent(target))) {
            throw new NoSuchFileException(parent(target).toString());
        }
        // Set at creation: other users must never be able to read a key, not even for a moment.
        FileAttribute<?>[] mode =
                isPosix(target)
                        ? new FileAttribute<?>[] {
                            PosixFilePermissions.asFileAttribute(
                                    PosixFilePermissions.fromString(permissions))
                        }
                        : new FileAttribute<?>[0];
        Path draft =
                Files.createTempFile(parent(target), target.getFileName() + ".", ".part", mode);
        draft.toFile().deleteOnExit(); // after Ctrl-C
        return new AtomicFile(draft, target);
    }

    /// Writes `target`, which must not exist, in one call.
    public static void create(Path target, String permissions, Bytes contents) throws IOException {
        try (AtomicFile file = begin(target, permissions)) {
            write(file.draft, contents);
            file.link();
        }
    }

    /// Gives `file` other contents. Its owner, group, mode and extended attributes stay as they
    /// are, or nothing changes. A symbolic link stays, and its target is replaced.
    public static void replace(Path file, Bytes contents) throws IOException {
        Path target = file.toRealPath();
        // Only this user can enter it, so no other can open the copy before it has its owner.
        Path directory = Files.createTempDirectory(parent(target), ".draft");
        try {
            Path draft = directory.resolve("file");
            copyWithOwner(target, draft);
            write(draft, contents);
            PortableFiles.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.syncDirectory(parent(target));
        } finally {
            PortableFiles.deleteTree(directory);
        }
    }

    /// The file to write to, and to close before [#publish].
    public Path draft() {
        return draft;
    }

    /// Syncs the draft, and gives it its name. It replaces no file that has appeared meanwhile.
    public void publish() throws IOException {
        DurableFiles.sync(draft);
        link();
    }

    // A rename would replace a file that appears just before it.
    private void link() throws IOException {
        try {
            try {
                Files.createLink(target, draft);
            } catch (IOException | UnsupportedOperationException _) { // not every system has links
                PortableFiles.move(draft, target);
            }
        } catch (FileAlreadyExistsException _) {
            throw exists(target);
        }
        close();
        DurableFiles.syncDirectory(parent(target));
    }

    private static void copyWithOwner(Path target, Path draft) throws IOException {
        Files.copy(target, draft, StandardCopyOption.COPY_ATTRIBUTES);
        if (!isPosix(target)) {
            return;
        }
        PosixFileAttributes old = Files.readAttributes(target, PosixFileAttributes.class);
        PosixFileAttributes next = Files.readAttributes(draft, PosixFileAttributes.class);
        if (!next.owner().equals(old.owner()) || !next.group().equals(old.group())) {
            throw new FileSystemException(
                    target.toString(),
                    null,
                    ("it belongs to %s:%s, and would lose that owner; run the command as that"
                                    + " user or as root")
                            .formatted(old.owner().getName(), old.group().getName()));
        }
        permit(draft, old.permissions());
    }

    // Writes and syncs, also if the mode of the draft permits no writing.
    private static void write(Path draft, Bytes contents) throws IOException {
        Set<PosixFilePermission> mode =
                isPosix(draft) ? Files.getPosixFilePermissions(draft) : Set.of();
        permit(draft, PosixFilePermissions.fromString(SECRET));
        Files.write(draft, contents.toByteArray());
        try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
            permit(draft, mode);
            if (!UnsyncedDirectory.contains(draft)) {
                channel.force(true);
            }
        }
    }

    private static void permit(Path file, Set<PosixFilePermission> mode) throws IOException {
        if (isPosix(file)) {
            Files.setPosixFilePermissions(file, mode);
        }
    }

    private static boolean isPosix(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static Path parent(Path file) {
        return file.toAbsolutePath().resolveSibling("");
    }

    private static IOException exists(Path target) {
        return new FileAlreadyExistsException(target.toString(), null, "it exists already");
    }

    /// Deletes the draft. A published file stays.
    @Override
    public void close() throws IOException {
        Files.deleteIfExists(draft);
    }
}
