package proglog.consensus.jraft;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.storage.PortableFiles;

/// Takes snapshots for backups. Thread-safe.
///
/// Such a snapshot has the files of one of JRaft's, but JRaft does not know of it. So it releases
/// no entries and needs no sync, and hundreds of groups can take one within a fraction of a second.
///
/// @param applying is held while the state machine is in use
record LinkedSnapshots(JRaftNode raft, StateSnapshots<?> state, Lock applying) {

    // A follower also applies entries that its full disk does not take.
    private static final Duration DISK = Duration.ofSeconds(1);

    /// The index of the last applied entry.
    long index() {
        return Math.max(raft.log().committed().appliedIndex(), raft.node().appliedIndex());
    }

    /// Writes a snapshot of the applied state into the empty `folder`, and returns its index.
    long link(Path folder, Deadline deadline) throws IOException {
        SnapshotMeta.Builder meta = SnapshotMeta.newBuilder();
        raft.node().voters().forEach(voter -> meta.addPeers(voter.toString()));
        LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
        lock(deadline);
        try {
            long index = index();
            long term = raft.node().termAt(index);
            if (term == 0 || meta.getPeersCount() == 0) {
                throw new LogUnavailableException(
                        "the replica does not know its log or voters yet");
            }
            // JRaft has not announced an entry without a command.
            raft.events().applies(index, term);
            meta.setLastIncludedIndex(index).setLastIncludedTerm(term);
            state.link(folder, index, deadline.atMost(DISK))
                    .forEach(name -> table.addFile(name, LocalFileMeta.getDefaultInstance()));
        } finally {
            applying.unlock();
        }
        table.setMeta(meta.build());
        String list = folder.resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE).toString();
        PortableFiles.retry(() -> table.saveToFile(list)); // it throws rather than return false
        return meta.getLastIncludedIndex();
    }

    private void lock(Deadline deadline) {
        try {
            if (!applying.tryLock(deadline.remainingNanos(), TimeUnit.NANOSECONDS)) {
                throw new LogUnavailableException("the replica is busy applying entries");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new LogUnavailableException("interrupted while waiting for a snapshot");
        }
    }
}
