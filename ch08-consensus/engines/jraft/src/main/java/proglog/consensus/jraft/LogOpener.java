package proglog.consensus.jraft;

import java.io.IOException;
import java.time.InstantSource;
import java.util.function.Function;
import proglog.Bytes;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Measure;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.log.RaftLogSettings;
import proglog.consensus.jraft.snapshots.SnapshotDirectory;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;

/// Opens the Raft log of a node that is about to start, and checks it.
final class LogOpener {

    private LogOpener() {}

    /// @param isShared whether the node is a member of one of [JRaftGroups]
    static RaftLog open(ConsensusConfig config, boolean isShared, Function<Bytes, Measure> measure)
            throws IOException {
        // An earlier process may have renamed the last snapshot without a sync. JRaft deletes the
        // older snapshots, so that rename must be durable.
        SnapshotDirectory snapshots = SnapshotDirectory.of(config.directory());
        if (!PortableFiles.exists(snapshots.path())) {
            DurableFiles.createDirectories(snapshots.path());
        } else if (snapshots.last().isPresent()) {
            DurableFiles.syncDirectory(snapshots.path());
        }
        RaftLog log =
                RaftLog.open(
                        config.directory(),
                        RaftLogSettings.of(config),
                        measure,
                        InstantSource.system(),
                        config.disk());
        try {
            StartCheck.requireSound(config.directory(), log);
            if (isShared) {
                log.tail().shrink();
                if (log.nextIndex() > log.firstIndex()) {
                    log.tail().add(log.entry(log.nextIndex() - 1)); // each heartbeat needs its term
                }
            }
            return log;
        } catch (IOException | RuntimeException e) {
            log.close();
            throw e;
        }
    }
}
