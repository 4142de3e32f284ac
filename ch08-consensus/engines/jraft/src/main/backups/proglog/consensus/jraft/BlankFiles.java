package proglog.consensus.jraft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import proglog.consensus.engine.DirectoryOwner;

/// The files of a member of [JRaftGroups] that has stored neither an entry nor a vote. Immutable,
/// but for the files.
///
/// @param directory the member's directory, which must exist
public record BlankFiles(Path directory) {

    private static final String STORE = "00000000000000000001.store";
    private static final Set<String> OF_LOG =
            Set.of("LOCK", STORE, STORE + ".tmp", "00000000000000000001.index");
    private static final int HEADER_BYTES = 32; // of a store

    /// Creates those that are missing, durably, so that the member's first start syncs nothing. If
    /// there was no log, the other names in the directory are synced, too, but not its own name.
    ///
    /// @param isBorn whether the group is born with a leader: see [JRaftGroups#leadFirstTerm]. That
    ///   must be the same for all members. They begin in term 1, in which they do not vote
    public void create(boolean isBorn) throws IOException {
        Files.createDirectories(SnapshotDirectory.of(directory).path());
        if (isBorn) {
            StableStore.createBorn(directory, () -> LogFiles.create(directory));
        } else {
            LogFiles.create(directory);
        }
    }

    /// Whether the member's log and vote have nothing that [#create] does not make.
    public boolean areAll() {
        String[] names = LogFiles.current(directory).toFile().list();
        return names != null
                && storeBytes() <= HEADER_BYTES
                && OF_LOG.containsAll(Set.of(names))
                && !StableStore.hasVoted(directory)
                && !DirectoryOwner.isWritten(directory);
    }

    /// Whether they [are all][#areAll], and the log is complete.
    public boolean areComplete() {
        return storeBytes() == HEADER_BYTES && areAll();
    }

    private long storeBytes() {
        return LogFiles.current(directory).resolve(STORE).toFile().length();
    }
}
