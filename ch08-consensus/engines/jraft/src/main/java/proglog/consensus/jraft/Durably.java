package proglog.consensus.jraft;

import java.io.IOException;
import java.nio.file.Path;
import proglog.storage.DurableFiles;

/// The former name of [DurableFiles].
///
/// @deprecated use [DurableFiles]
@Deprecated
public final class Durably {

    private Durably() {}

    /// See [DurableFiles#createDirectories].
    public static void create(Path directory) throws IOException {
        DurableFiles.createDirectories(directory);
    }

    /// See [DurableFiles#syncDirectory].
    public static void syncDirectory(Path directory) throws IOException {
        DurableFiles.syncDirectory(directory);
    }
}
