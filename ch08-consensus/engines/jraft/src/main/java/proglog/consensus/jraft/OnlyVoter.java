package proglog.consensus.jraft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.consensus.ClusterNode;
import proglog.consensus.jraft.log.EntryCodec;
import proglog.consensus.jraft.log.EntryKind;
import proglog.consensus.jraft.log.NewEntry;
import proglog.consensus.jraft.log.RaftEntry;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.rpc.JRaftOptions;
import proglog.consensus.jraft.snapshots.SnapshotCheck;
import proglog.consensus.jraft.snapshots.SnapshotDirectory;
import proglog.storage.DurableFiles;
import proglog.storage.PortableFiles;

/// Makes a stopped node the only voter of its cluster. Immutable, except for the files.
record OnlyVoter(RaftLog log, StableStore votes, ClusterNode self) {

    private static final Logger logger = LoggerFactory.getLogger(OnlyVoter.class);
    private static final String ADDRESS = "address";

    /// Appends a configuration with this node alone, in a new term, and returns that term.
    long become() {
        PeerId peer = JRaftOptions.peer(self);
        long last = log.term(log.nextIndex() - 1);
        long term = Math.max(votes.getTerm(), last) + 1;
        // The vote comes first: then the node follows no leader of an earlier term.
        votes.setTermAndVotedFor(term, peer);
        long index = log.nextIndex();
        log.append(
                List.of(
                        voters(index, term, peer),
                        new NewEntry(
                                index + 1,
                                term,
                                EntryKind.DATA,
                                NodeDirectory.note(List.of(self)).asByteBuffer())));
        return term;
    }

    private static NewEntry voters(long index, long term, PeerId peer) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
        entry.setId(new LogId(index, term));
        entry.setPeers(new Configuration(List.of(peer)).listPeers());
        return EntryCodec.toStore(entry);
    }

    /// Does at a start what no other leader could do for an only voter. Such a voter may start
    /// without its vote, and JRaft would then lead term 1 after entries of later terms.
    void resume(Path directory, Optional<String> first) throws IOException {
        long last = log.term(log.nextIndex() - 1);
        if (votes.getTerm() == 0 && last > 0) {
            votes.setTermAndVotedFor(last, JRaftOptions.peer(self));
        }
        move(directory, first);
    }

    /// Updates the node's address in the configuration if it has moved and is the only voter. Notes
    /// the address in `directory`, unless it is still `first`, which the group's owner has
    /// recorded.
    void move(Path directory, Optional<String> first) throws IOException {
        Path file = directory.resolve(ADDRESS);
        String former =
                PortableFiles.exists(file) ? Files.readString(file).strip() : first.orElse("");
        if (former.equals(self.raftAddress())) {
            return;
        }
        if (!former.isEmpty() && lastVoters(directory).equals(List.of(former))) {
            become();
            logger.info(
                    "{} has moved from {}, and is a voter at {} now",
                    self.name(),
                    former,
                    self.raftAddress());
        }
        try {
            DurableFiles.replace(file, self.raftAddress() + System.lineSeparator());
        } catch (IOException full) { // the note is only needed when the node moves
            logger.warn("{} could not record its address: {}", self.name(), full.toString());
        }
    }

    // After retention or compaction, only the snapshot may have the last configuration. During a
    // change, the former voters are listed, too.
    private List<String> lastVoters(Path directory) throws IOException {
        List<RaftEntry> noted = log.configurations();
        if (!noted.isEmpty()) {
            ConfigurationEntry last = EntryCodec.configuration(noted.getLast());
            return last.listPeers().stream().map(PeerId::toString).toList();
        }
        Optional<Path> snapshot = SnapshotDirectory.of(directory).last();
        if (snapshot.isEmpty()) {
            return List.of();
        }
        Path list = snapshot.get().resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE);
        SnapshotMeta meta = SnapshotCheck.meta(Files.readAllBytes(list));
        return Stream.concat(meta.getPeersList().stream(), meta.getOldPeersList().stream())
                .toList();
    }
}
