package proglog.consensus.course;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import proglog.Batch;
import proglog.Bytes;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.engine.DirectoryOwner;
import proglog.raft.LogEntry;
import proglog.raft.Output;
import proglog.raft.PersistentState;
import proglog.raft.Snapshot;
import proglog.raft.VoterSet;
import proglog.raft.wire.EntryBytes;
import proglog.storage.SegmentedLog;
import proglog.storage.SegmentedLogConfig;

/// What Raft must find again after a crash: the term with the vote, a snapshot, and the entries
/// after it. Not thread-safe.
///
/// ```text
///   vote-course       | term: 8 bytes | name of the candidate |
///   snapshot-course   see SnapshotData
///   log-course/       chapter 3's log, in which an entry's offset is its index
/// ```
final class NodeStorage implements AutoCloseable {

    private static final int MIB = 1024 * 1024;

    private final ChecksummedFile vote;
    private final ChecksummedFile snapshot;
    private final SegmentedLog log;
    private long currentTerm; // as stored, like all below
    private String votedFor = "";
    private Snapshot last;

    private NodeStorage(Path directory, SegmentedLog log, Snapshot initial) {
        this.vote = new ChecksummedFile(directory.resolve("vote-course"));
        this.snapshot = new ChecksummedFile(directory.resolve("snapshot-course"));
        this.log = log;
        this.last = initial;
    }

    /// Opens the node's directory, or makes it that of a new node. Fails if it is another node's,
    /// or another engine's.
    static NodeStorage open(ConsensusConfig config, String clusterId) throws IOException {
        Path directory = config.directory();
        if (Stream.of("vote", "ballot").map(directory::resolve).anyMatch(Files::exists)) {
            throw new IOException(directory + " holds the votes of another engine");
        }
        new DirectoryOwner(clusterId, config.self().name()).claim(directory);
        NodeStorage storage =
                new NodeStorage(directory, openLog(directory, config), initial(config.founders()));
        try {
            storage.load();
            return storage;
        } catch (IOException | RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    private static SegmentedLog openLog(Path directory, ConsensusConfig config) {
        return SegmentedLog.open(
                directory.resolve("log-course"),
                files(config).withFirstOffset(1),
                InstantSource.system(),
                config.disk());
    }

    /// Files of the configured size, for entries or records.
    static SegmentedLogConfig files(ConsensusConfig config) {
        int indexBytes = Math.clamp(config.segmentBytes() / 8, 2 * MIB, 128 * MIB);
        return SegmentedLogConfig.defaults()
                .withSegments(config.segmentBytes(), indexBytes)
                .withMaxValueBytes(64 * MIB);
    }

    private static Snapshot initial(List<ClusterNode> founders) {
        String[] names = founders.stream().map(ClusterNode::name).toArray(String[]::new);
        Bytes data = SnapshotData.of(AddressBook.note(founders), Bytes.EMPTY);
        return new Snapshot(0, 0, VoterSet.of(names), data);
    }

    private void load() throws IOException {
        Optional<ByteBuffer> stored = snapshot.read();
        if (stored.isEmpty()) {
            write(last);
        } else {
            last = SnapshotData.decode(stored.get());
        }
        vote.read()
                .ifPresent(from -> {
                    currentTerm = from.getLong();
                    votedFor = StandardCharsets.UTF_8.decode(from).toString();
                });
        if (!continuesSnapshot()) { // a crash came after the snapshot and before the reset
            log.reset(last.lastIncludedIndex() + 1);
        }
    }

    private boolean continuesSnapshot() {
        long index = last.lastIncludedIndex();
        return log.offsets().next() > index
                && (log.offsets().first() > index
                        || entry(index).term() == last.lastIncludedTerm());
    }

    private LogEntry entry(long index) {
        return EntryBytes.decode(index, log.read(index).value());
    }

    /// What Raft starts with.
    PersistentState read() {
        List<LogEntry> entries = new ArrayList<>();
        for (long index = last.lastIncludedIndex() + 1; index < nextIndex(); index++) {
            entries.add(entry(index));
        }
        return new PersistentState(currentTerm, votedFor, last, entries);
    }

    /// Returns when all that `output` asks to store is on the disk. After a failure it may be tried
    /// again, if the log [#isWritable].
    void store(Output output) throws IOException {
        if (output.currentTerm() != currentTerm || !output.votedFor().equals(votedFor)) {
            byte[] name = Bytes.utf8(output.votedFor()).toByteArray();
            vote.write(
                    ByteBuffer.allocate(Long.BYTES + name.length)
                            .putLong(output.currentTerm())
                            .put(name)
                            .array());
            currentTerm = output.currentTerm();
            votedFor = output.votedFor();
        }
        if (output.snapshot().isPresent()) {
            write(output.snapshot().get());
            log.reset(last.lastIncludedIndex() + 1);
        }
        if (!output.entries().isEmpty()) {
            long first = output.entries().getFirst().index();
            if (first < nextIndex()) {
                log.truncateSuffix(first);
            }
            List<Bytes> values = output.entries().stream().map(EntryBytes::encode).toList();
            var _ = log.append(Batch.of(values), Deadline.never());
        }
    }

    /// Stores a snapshot that this node has taken, and deletes entries that it stands for.
    void store(Snapshot taken) throws IOException {
        write(taken);
        log.truncatePrefix(taken.lastIncludedIndex() + 1);
    }

    private void write(Snapshot next) throws IOException {
        snapshot.write(SnapshotData.encode(next));
        last = next;
    }

    /// Whether the log accepts writes, or will again: not after a failed sync.
    boolean isWritable() {
        return log.isWritable();
    }

    /// The last stored snapshot.
    Snapshot snapshot() {
        return last;
    }

    long firstIndex() {
        return log.offsets().first();
    }

    /// One past the last stored entry.
    long nextIndex() {
        return log.offsets().next();
    }

    @Override
    public void close() {
        log.close();
    }
}
