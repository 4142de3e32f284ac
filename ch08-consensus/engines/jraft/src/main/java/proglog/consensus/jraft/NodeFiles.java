package proglog.consensus.jraft;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.consensus.ClusterIdentity;
import proglog.consensus.ClusterNode;
import proglog.consensus.CommandLog;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Measure;
import proglog.consensus.StateMachine;
import proglog.consensus.engine.DirectoryOwner;
import proglog.consensus.jraft.log.EntryKind;
import proglog.consensus.jraft.log.LogEnd;
import proglog.consensus.jraft.log.NewEntry;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.log.RaftLogSettings;
import proglog.consensus.jraft.log.SnapshotStore;
import proglog.consensus.jraft.log.StagedLog;
import proglog.consensus.jraft.log.StoreName;
import proglog.consensus.jraft.rpc.JRaftOptions;
import proglog.consensus.jraft.snapshots.SnapshotDirectory;
import proglog.consensus.jraft.snapshots.SnapshotFiles;
import proglog.consensus.jraft.snapshots.SnapshotState;
import proglog.storage.DurableFiles;
import proglog.storage.SealedStore;
import proglog.storage.StorageListener;

/// The files of a stopped node, for restore and recovery, and those of a backup's snapshot.
/// Immutable.
///
/// @param directory where the node keeps everything
public record NodeFiles(Path directory) {

    private static final String STATE = SnapshotState.FILE;

    /// The state of a node after a restore or a recovery.
    ///
    /// @param offsets its records; the last ones may not have been acknowledged
    /// @param term its new term
    public record Held(OffsetRange offsets, long term) {}

    /// The last entry of a node's log. Of several nodes, the one with the highest term has every
    /// acknowledged record that any of them has; of several with that term, the one with the
    /// highest index. Raft elects leaders by the same rule.
    public record LastEntry(long term, long index) {}

    /// How many bytes a copy needs of each file of the linked snapshot in `folder`, in the order in
    /// which `SnapshotCheck` finds corruption soonest. Fails with [proglog.CorruptLogException] if
    /// the state or the last store is corrupt.
    public static SequencedMap<String, Long> sizesToCopy(Path folder) throws IOException {
        SequencedMap<String, Long> sizes = new LinkedHashMap<>();
        for (Path file : list(folder).stream().sorted().toList()) {
            sizes.put(String.valueOf(file.getFileName()), Files.size(file));
        }
        long index = SnapshotState.read(folder.resolve(STATE)).index();
        sizes.putFirst(STATE, Files.size(folder.resolve(STATE)));
        List<StoreName> stores = StoreName.among(sizes.keySet());
        if (!stores.isEmpty()) {
            String last = stores.getLast().name();
            sizes.put(last, new SnapshotStore(folder.resolve(last), index).neededBytes());
        }
        return sizes;
    }

    private SnapshotDirectory snapshots() {
        return SnapshotDirectory.of(directory);
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> listed = Files.list(folder)) {
            return listed.toList();
        }
    }

    /// Begins a restore: returns the directory for the files of the snapshot, which the caller must
    /// sync. No node starts here before [#finishRestore] has succeeded. Fails if the directory is
    /// not empty.
    public Path beginRestore() throws IOException {
        DurableFiles.createDirectories(directory);
        if (list(directory).stream().anyMatch(path -> !path.endsWith("lost+found"))) {
            throw new IOException("%s is not empty".formatted(directory));
        }
        DirectoryOwner.unfinished(directory);
        Path incoming = snapshots().path().resolve("incoming");
        DurableFiles.createDirectories(incoming);
        return incoming;
    }

    /// Finishes a restore: the node is the only voter of the new cluster `clusterId`. Reads and
    /// checks every byte of the log.
    public Held finishRestore(ConsensusConfig config, String clusterId) throws IOException {
        return finishRestore(config, clusterId, List.of());
    }

    /// The same; the new cluster begins by applying `commands`, which hold no records.
    public Held finishRestore(ConsensusConfig config, String clusterId, List<Bytes> commands)
            throws IOException {
        Path incoming = snapshots().path().resolve("incoming");
        SnapshotState state = SnapshotState.read(incoming.resolve(STATE));
        List<String> names = StoreName.in(incoming).stream().map(StoreName::name).toList();
        SnapshotStore.cutLast(incoming, names, state.index());
        Path log = directory.resolve("log");
        DurableFiles.createDirectories(log);
        for (Path file : list(incoming)) {
            String name = String.valueOf(file.getFileName());
            if (isOfLog(name)) {
                Files.createLink(log.resolve(name), file);
            }
        }
        DurableFiles.syncDirectory(log);
        DurableFiles.rename(incoming, snapshots().upTo(state.index()));
        try (RaftLog opened = open(config)) {
            StagedLog.requireWhole(opened.files(), state.index(), state.term(), state.nextOffset());
            opened.truncateSuffix(state.index() + 1);
            Held held = becomeOnlyVoter(opened, config.self());
            append(opened, held.term(), commands);
            new DirectoryOwner(clusterId, config.self().name()).write(directory);
            return held;
        }
    }

    private static void append(RaftLog log, long term, List<Bytes> commands) {
        for (Bytes command : commands) {
            log.append(
                    List.of(
                            new NewEntry(
                                    log.nextIndex(),
                                    term,
                                    EntryKind.DATA,
                                    command.asByteBuffer())));
        }
    }

    /// Makes a node whose cluster has lost its majority permanently the only voter of a new
    /// cluster. The new cluster has this node's records; all others are lost. It needs another id,
    /// so that it rejects the remaining nodes of the former cluster, and it gets a new
    /// [ClusterIdentity], so that it also rejects another recovery of that cluster.
    ///
    /// @param commands what the new cluster applies first; they hold no records
    public Held recover(ConsensusConfig config, String clusterId, List<Bytes> commands)
            throws IOException {
        return recover(config, clusterId, commands, 0, ClusterIdentity.draw("recovered"));
    }

    /// The same without commands and identity, for a Raft group within a cluster. The new group
    /// begins in `term` or a later one. If `term` is positive, the node need not have an entry.
    public Held recoverInTerm(ConsensusConfig config, String clusterId, long term)
            throws IOException {
        return recover(config, clusterId, List.of(), term, ClusterIdentity.NONE);
    }

    private Held recover(
            ConsensusConfig config,
            String clusterId,
            List<Bytes> commands,
            long term,
            ClusterIdentity identity)
            throws IOException {
        DirectoryOwner note = DirectoryOwner.read(directory);
        if (!note.nodeName().equals(config.self().name())) {
            throw new IOException(
                    "%s belongs to node '%s', not to node '%s'"
                            .formatted(directory, note.nodeName(), config.self().name()));
        }
        if (note.clusterId().equals(clusterId)) {
            throw new IOException(
                    "the cluster id is '%s' already: with the same id, remaining nodes could undo the recovery"
                            .formatted(clusterId));
        }
        try (RaftLog log = open(config)) {
            finishInstallation(log);
            if (term == 0 && log.nextIndex() == LogEnd.START.nextIndex()) {
                throw new IOException("%s holds no entries to recover".formatted(directory));
            }
            StableStore votes = StableStore.open(directory);
            if (votes.getTerm() < term - 1
                    && !votes.setTermAndVotedFor(term - 1, JRaftOptions.peer(config.self()))) {
                throw new IOException("the term cannot be stored in " + directory);
            }
            identity.write(directory); // first, so that no crash leaves it in the former cluster
            // From now on these entries are the ones that count.
            Files.deleteIfExists(directory.resolve(DirectoryOwner.CONFLICT_NOTE));
            Held held = becomeOnlyVoter(log, config.self());
            append(log, held.term(), commands);
            new DirectoryOwner(clusterId, config.self().name()).write(directory);
            return held;
        }
    }

    // The node may have stopped after it stored a received snapshot, and before that snapshot's log
    // replaced its own. Its next start would do that, and so undo a recovery.
    private void finishInstallation(RaftLog log) throws IOException {
        Optional<Path> last = snapshots().last();
        if (last.isEmpty()) {
            return;
        }
        SnapshotState state = SnapshotState.read(last.get().resolve(STATE));
        if (state.index() >= log.firstIndex() && log.term(state.index()) != state.term()) {
            List<String> names =
                    list(last.get()).stream()
                            .map(file -> String.valueOf(file.getFileName()))
                            .filter(NodeFiles::isOfLog)
                            .toList();
            new SnapshotFiles(log).load(last.get(), names, state.index(), state.term()).close();
            var _ = log.staged().install(state.index());
        }
    }

    private static boolean isOfLog(String name) {
        return name.endsWith(".store") || name.endsWith(".index") || name.equals(SealedStore.NAME);
    }

    /// The last entry of the node, which must be stopped.
    public LastEntry lastEntry(ConsensusConfig config) throws IOException {
        try (RaftLog log = open(config)) {
            finishInstallation(log);
            long index = log.nextIndex() - 1;
            return new LastEntry(log.term(index), index);
        }
    }

    /// Gives `machine` the last snapshot of the node, which must be stopped, and then every later
    /// command in its log, committed or not.
    public void replay(ConsensusConfig config, StateMachine<?> machine) throws IOException {
        long applied = 0;
        Optional<Path> state = snapshots().last().map(folder -> folder.resolve(STATE));
        if (state.isPresent()) {
            applied = SnapshotState.read(state.get()).index();
            try (var content = new DataInputStream(SnapshotState.content(state.get()))) {
                content.skipNBytes(content.readInt()); // the addresses of the nodes
                machine.restore(content);
            }
        }
        try (RaftLog log = open(config)) {
            for (long index = Math.max(applied + 1, log.firstIndex());
                    index < log.nextIndex();
                    index++) {
                Bytes command = log.read(index).command();
                if (!command.isEmpty()) {
                    var _ = machine.apply(index, command);
                }
            }
        }
    }

    /// Reads the entries and the compacted part of a log.
    @FunctionalInterface
    public interface Inspection<T> {

        /// Neither argument may be used after this call.
        T of(CommandLog entries, Optional<SealedStore> compacted) throws IOException;
    }

    /// What `inspection` finds in the log of the node, which must be stopped.
    public <T> T inspect(ConsensusConfig config, Inspection<T> inspection) throws IOException {
        try (RaftLog log = open(config)) {
            return inspection.of(log, log.front().compacted());
        }
    }

    /// Adds to the `commands` of a restore or a recovery, before the node's first start.
    public void append(ConsensusConfig config, List<Bytes> commands) throws IOException {
        try (RaftLog log = open(config)) {
            append(log, log.term(log.nextIndex() - 1), commands);
        }
    }

    /// The id of the cluster that the node belongs to.
    public String clusterId() throws IOException {
        return DirectoryOwner.read(directory).clusterId();
    }

    RaftLog open(ConsensusConfig config) throws IOException {
        return RaftLog.open(
                directory,
                RaftLogSettings.of(config),
                _ -> Measure.NOTHING, // no commands are appended
                InstantSource.system(),
                StorageListener.NONE);
    }

    Held becomeOnlyVoter(RaftLog log, ClusterNode self) throws IOException {
        long term = new OnlyVoter(log, StableStore.open(directory), self).become();
        long first =
                log.front()
                        .compacted()
                        .map(part -> part.offsets().first())
                        .orElseGet(() -> log.header(log.firstIndex()).firstOffset());
        return new Held(new OffsetRange(first, log.nextOffset()), term);
    }
}
