package proglog.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the other users of a machine out of a directory. Internal: it is public for the commands.
public final class PrivateDirectory {

    private static final Logger logger = LoggerFactory.getLogger(PrivateDirectory.class);

    private PrivateDirectory() {}

    /// Creates `path` if needed, and closes it to other users. A group that the operator or
    /// Kubernetes has given access keeps it, and only the owner can change a directory's mode.
    public static void create(Path path) throws IOException {
        boolean isNew = Files.notExists(path);
        Files.createDirectories(path);
        try {
            Set<PosixFilePermission> mode = new HashSet<>(Files.getPosixFilePermissions(path));
            if (mode.removeAll(
                    PosixFilePermissions.fromString(isNew ? "---rwxrwx" : "------rwx"))) {
                Files.setPosixFilePermissions(path, mode);
            }
        } catch (UnsupportedOperationException _) {
            // On Windows the directory inherits its ACL.
        } catch (IOException failure) {
            logger.info(
                    "the directory {} stays open to all users of this machine: {}",
                    path,
                    StartFailure.reason(failure));
        }
    }
}
