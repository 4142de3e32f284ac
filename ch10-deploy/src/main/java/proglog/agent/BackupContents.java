package proglog.agent;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import proglog.CorruptLogException;
import proglog.OffsetRange;
import proglog.agent.PartitionBackups.LogFile;
import proglog.consensus.jraft.snapshots.SnapshotCheck;

/// Checks the files of a backup while they pass by: a snapshot of the default log, and one of each
/// partition, whose files follow each other. Not thread-safe.
final class BackupContents {

    private final SnapshotCheck defaultLog = new SnapshotCheck();
    private final Set<Long> ids = new HashSet<>();
    private Optional<SnapshotCheck> named = Optional.empty(); // of the log with the last id
    private long lastId;

    /// Reads the file `name`: exactly `size` bytes of `content`. May fail like [#finish].
    void read(String name, long size, InputStream content) throws IOException {
        Optional<LogFile> file = LogFile.of(name);
        if (file.isEmpty()) {
            defaultLog.read(name, size, content);
            return;
        }
        if (named.isEmpty() || file.get().id() != lastId) {
            var _ = named.map(SnapshotCheck::finish);
            named = Optional.of(new SnapshotCheck());
            lastId = file.get().id();
            if (!ids.add(lastId)) {
                throw new CorruptLogException(name + ": expected one snapshot of a log, found two");
            }
        }
        named.get().read(file.get().name(), size, content);
    }

    /// Says what the backup holds, after its last file. Fails with [CorruptLogException] if
    /// anything is corrupt or missing.
    String finish() {
        var _ = named.map(SnapshotCheck::finish);
        OffsetRange records = defaultLog.finish();
        if (ids.isEmpty()) {
            return records.isEmpty() ? "no records" : "the records " + records;
        }
        String partitions = ids.size() + (ids.size() == 1 ? " partition" : " partitions");
        return records.isEmpty()
                ? partitions
                : "%s and the default log's records %s".formatted(partitions, records);
    }
}
