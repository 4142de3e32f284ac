package proglog.cli.local;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.function.UnaryOperator;
import proglog.kafka.network.UsersFile;
import proglog.storage.DurableFiles;

/// A users file on the disk, which nodes may read while it is changed. Immutable.
///
/// @param path absolute
record UsersOnDisk(Path path) {

    /// Whether it exists and is not empty.
    boolean hasContents() throws IOException {
        return !Files.notExists(path) && (Files.isDirectory(path) || Files.size(path) > 0);
    }

    /// The contents, or new ones if there are none.
    UsersFile read() throws IOException {
        return hasContents() ? UsersFile.read(path) : UsersFile.create();
    }

    /// Replaces the contents atomically and durably, after any other command has finished. A
    /// symbolic link stays, and its target is replaced.
    void change(UnaryOperator<UsersFile> change, PrintWriter err) throws IOException {
        Path target = Files.exists(path) ? path.toRealPath() : path;
        Path lock = target.resolveSibling("." + target.getFileName() + ".lock");
        try (ClusterLock _ = ClusterLock.acquire(lock, err)) {
            String text = change.apply(read()).text();
            // Only its owner can read a temporary file.
            Path draft = Files.createTempFile(target.resolveSibling(""), ".users", ".tmp");
            try {
                Files.writeString(draft, text);
                DurableFiles.sync(draft);
                keepAccess(target, draft);
                DurableFiles.rename(draft, target);
            } finally {
                Files.deleteIfExists(draft);
            }
        }
    }

    // A node that could read the old file must be able to read the new one, or it would keep a
    // deleted user. The mode of an empty file is no decision about hashes.
    private void keepAccess(Path target, Path draft) throws IOException {
        var next = Files.getFileAttributeView(draft, PosixFileAttributeView.class);
        if (next != null && Files.exists(target)) {
            PosixFileAttributes old = Files.readAttributes(target, PosixFileAttributes.class);
            next.setGroup(old.group());
            next.setOwner(old.owner());
            if (hasContents()) {
                next.setPermissions(old.permissions());
            }
        }
    }
}
