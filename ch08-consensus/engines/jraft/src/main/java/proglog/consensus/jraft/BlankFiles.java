package proglog.consensus.jraft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import proglog.consensus.engine.DirectoryOwner;
import proglog.consensus.jraft.log.LogFiles;
import proglog.consensus.jraft.snapshots.SnapshotDirectory;
import proglog.storage.PortableFiles;

/// The files of a member of a group that is born with a leader, until it has stored an entry or a
/// vote. Immutable, but for the files.
///
/// @param directory the member's directory, which must exist
public record BlankFiles(Path directory) {

    private static final String STORE = "00000000000000000001.store";
    private static final Set<String> OF_LOG =
            Set.of("LOCK", STORE, STORE + ".tmp", "00000000000000000001.index");
    private static final int HEADER_BYTES = 32; // of a store

    /// Creates those that are missing, durably, so that the member's first start syncs nothing. If
    /// there was no log, the other names in the directory are synced, too, but not its own name.
    /// The member begins in term 1, in which it does not vote: see [JRaftGroups#leadFirstTerm].
    public void create() throws IOException {
        Files.createDirectories(SnapshotDirectory.of(directory).path());
        StableStore.createBorn(directory, () -> LogFiles.create(directory));
    }

    /// Whether the member's log and vote have nothing that [#create] does not make.
    public boolean areAll() {
        Path log = LogFiles.current(directory);
        try {
            return PortableFiles.exists(log)
                    && storeBytes() <= HEADER_BYTES
                    && OF_LOG.containsAll(PortableFiles.names(log))
                    && bytes(StableStore.file(directory)) == 0
                    && !DirectoryOwner.isWritten(directory);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// Whether they [are all][#areAll], and the log is complete.
    public boolean areComplete() {
        return storeBytes() == HEADER_BYTES && areAll();
    }

    private long storeBytes() {
        return bytes(LogFiles.current(directory).resolve(STORE));
    }

    // Blank files may be deleted, so a file that cannot be examined must not pass for empty.
    private static long bytes(Path file) {
        try {
            return Files.size(file);
        } catch (NoSuchFileException _) {
            return 0;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
