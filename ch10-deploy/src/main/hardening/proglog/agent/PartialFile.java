package proglog.agent;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;

/// A new file under a unique temporary name, until it is complete. It replaces no other file. Only
/// its owner may read it. Immutable.
///
/// @param path its temporary name
/// @param target its name
record PartialFile(Path path, Path target) implements AutoCloseable {

    static PartialFile create(Path target) throws IOException {
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw exists(target);
        }
        Path folder = target.toAbsolutePath().resolveSibling("");
        if (!Files.isDirectory(folder)) {
            throw new NoSuchFileException(folder.toString());
        }
        Path path = Files.createTempFile(folder, target.getFileName() + ".", ".part");
        path.toFile().deleteOnExit(); // after Ctrl-C
        return new PartialFile(path, target);
    }

    /// Syncs the file, and gives it its name.
    void publish() throws IOException {
        DurableFiles.sync(path);
        try {
            link();
        } catch (FileAlreadyExistsException _) { // it was written meanwhile
            throw exists(target);
        }
        close();
        DurableFiles.syncDirectory(path.resolveSibling(""));
    }

    // A rename would replace a file that appears just before it.
    private void link() throws IOException {
        try {
            Files.createLink(target, path);
        } catch (IOException | UnsupportedOperationException _) { // some file systems have no links
            PortableFiles.move(path, target);
        }
    }

    private static IOException exists(Path target) {
        return new FileAlreadyExistsException(target.toString(), null, "it exists already");
    }

    /// Deletes the temporary name.
    @Override
    public void close() throws IOException {
        Files.deleteIfExists(path);
    }
}
