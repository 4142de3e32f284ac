package proglog.consensus.jraft.snapshots;

import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import proglog.consensus.jraft.log.StagedLog;
import proglog.storage.PortableFiles;

/// The directory in which JRaft keeps a directory for each snapshot of a node. Immutable.
public record SnapshotDirectory(Path path) {

    private static final String PREFIX = Snapshot.JRAFT_SNAPSHOT_PREFIX;

    /// That of a node that keeps everything in `directory`.
    public static SnapshotDirectory of(Path directory) {
        return new SnapshotDirectory(directory.resolve(StagedLog.SNAPSHOTS));
    }

    /// The place of the snapshot up to the entry at `index`.
    public Path upTo(long index) {
        return path.resolve(PREFIX + index);
    }

    public Optional<Path> last() throws IOException {
        return PortableFiles.names(path).stream()
                .filter(name -> name.matches(PREFIX + "\\d+"))
                .map(path::resolve)
                .max(Comparator.comparingLong(SnapshotDirectory::index));
    }

    private static long index(Path snapshot) {
        return Long.parseLong(snapshot.getFileName().toString().substring(PREFIX.length()));
    }
}
