package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.engine.DirectoryOwner;
import proglog.consensus.jraft.log.Logs;
import proglog.consensus.jraft.log.RaftEntry;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.rpc.JRaftOptions;
import proglog.consensus.jraft.snapshots.SavedSnapshot;
import proglog.consensus.jraft.snapshots.SnapshotFiles;
import proglog.consensus.jraft.snapshots.SnapshotState;

/// Restore and recovery of a node's files.
final class NodeFilesTest {

    private static final ClusterNode A = new ClusterNode("a", "127.0.0.1:1", "127.0.0.1:2");
    private static final ClusterNode B = new ClusterNode("b", "127.0.0.1:3", "127.0.0.1:4");

    private final Path source;
    private final Path target;
    private final Path lastSnapshot;
    private final NodeFiles node;

    NodeFilesTest(@TempDir Path root) {
        this.source = root.resolve("source");
        this.target = root.resolve("target");
        this.lastSnapshot = source.resolve("snapshots/snapshot_80");
        this.node = new NodeFiles(source);
    }

    /// A node of the cluster `ours` with 100 records and, up to the 80th, a snapshot.
    @BeforeEach
    void makeANode() throws IOException {
        new DirectoryOwner("ours", "a").claim(source);
        try (RaftLog log = Logs.open(source)) {
            Logs.append(log, 3, 100);
            snapshot(log, 9);
            snapshot(log, 80);
        }
    }

    private void snapshot(RaftLog log, long index) throws IOException {
        Path folder = Files.createDirectories(source.resolve("snapshots/snapshot_" + index));
        new SnapshotFiles(log)
                .save(
                        folder,
                        index,
                        out -> out.write("state".getBytes(StandardCharsets.UTF_8)),
                        Deadline.never());
    }

    @Test
    void makesASnapshotTheOnlyVoterOfAnotherCluster() throws IOException {
        NodeFiles restored = new NodeFiles(target);
        NodeFiles.Held held = restore(restored);

        assertThat(held).isEqualTo(new NodeFiles.Held(new OffsetRange(0, 80), 4));
        assertThat(restored.clusterId()).isEqualTo("theirs");
        assertThat(StableStore.open(target).getTerm()).isEqualTo(4);
        assertThat(StableStore.open(target).getVotedFor()).isEqualTo(JRaftOptions.peer(B));
        try (RaftLog log = Logs.open(target)) {
            assertThat(log.nextOffset()).isEqualTo(80);
            assertThat(log.read(80).term()).isEqualTo(3);
            assertThat(log.configurations()).extracting(RaftEntry::index).containsExactly(81L);
            assertThat(log.entry(81).payload().toUtf8()).contains(B.raftAddress());
            assertThat(log.nextIndex()).isEqualTo(83); // with a configuration, and the node's name
        }
        assertThat(SnapshotState.read(target.resolve("snapshots/snapshot_80/state")).index())
                .isEqualTo(80);
    }

    @Test
    void installsAReceivedSnapshotBeforeARecovery() throws IOException {
        NodeFiles behind = stoppedBeforeAnInstallation();

        NodeFiles.Held held = behind.recover(ConsensusConfig.of(A, target), "theirs", List.of());

        assertThat(held.offsets()).isEqualTo(new OffsetRange(0, 80));
        try (RaftLog log = Logs.open(target)) {
            assertThat(log.configurations()).extracting(RaftEntry::index).containsExactly(81L);
        }
    }

    @Test
    void countsAReceivedSnapshotForItsLastEntry() throws IOException {
        NodeFiles behind = stoppedBeforeAnInstallation();

        assertThat(behind.lastEntry(ConsensusConfig.of(A, target)))
                .isEqualTo(new NodeFiles.LastEntry(3, 80));
    }

    private NodeFiles stoppedBeforeAnInstallation() throws IOException {
        new DirectoryOwner("ours", "a").claim(target);
        try (RaftLog log = Logs.open(target)) {
            Logs.append(log, 3, 20);
        }
        Path received = Files.createDirectories(target.resolve("snapshots/snapshot_80"));
        for (String name : snapshotFiles()) {
            Files.copy(lastSnapshot.resolve(name), received.resolve(name));
        }
        return new NodeFiles(target);
    }

    @Test
    void hasNoOwnerUntilItIsRestored() throws IOException {
        NodeFiles restored = new NodeFiles(target);
        restored.beginRestore();

        assertThatThrownBy(restored::clusterId)
                .isInstanceOf(IOException.class)
                .hasMessage(
                        "%s holds an unfinished restore: delete it, and restore again"
                                .formatted(target));
    }

    @Test
    void restoresOnlyIntoAnEmptyDirectory() throws IOException {
        assertThatThrownBy(node::beginRestore)
                .isInstanceOf(IOException.class)
                .hasMessage(source + " is not empty");

        Files.createDirectories(target.resolve("lost+found"));
        assertThat(new NodeFiles(target).beginRestore()).isEmptyDirectory();
    }

    // Also in the oldest file, which is not read when a log is opened.
    @Test
    void restoresNothingThatIsDamaged() throws IOException {
        NodeFiles restored = new NodeFiles(target);
        Path incoming = restored.beginRestore();
        for (String name : snapshotFiles()) {
            byte[] bytes = Files.readAllBytes(lastSnapshot.resolve(name));
            if (name.equals("00000000000000000001.store")) {
                bytes[bytes.length / 2] ^= 1;
            }
            Files.write(incoming.resolve(name), bytes);
        }

        assertThatThrownBy(() -> restored.finishRestore(ConsensusConfig.of(B, target), "theirs"))
                .isInstanceOf(CorruptLogException.class);
        assertThatThrownBy(restored::clusterId).hasMessageContaining("an unfinished restore");
    }

    @Test
    void recoversAsTheOnlyVoterWithANewClusterId() throws IOException {
        NodeFiles.Held held = node.recover(ConsensusConfig.of(A, source), "new", List.of());

        assertThat(held).isEqualTo(new NodeFiles.Held(new OffsetRange(0, 100), 4));
        assertThat(node.clusterId()).isEqualTo("new");
        try (RaftLog log = Logs.open(source)) {
            assertThat(log.configurations()).extracting(RaftEntry::index).containsExactly(101L);
        }
    }

    @Test
    void recoversInANewTerm() throws IOException {
        StableStore.open(source).setTerm(7);

        assertThat(node.recover(ConsensusConfig.of(A, source), "new", List.of()).term())
                .isEqualTo(8);
    }

    @Test
    void recoversOnlyUnderItsOwnName() {
        assertThatThrownBy(() -> node.recover(ConsensusConfig.of(B, source), "new", List.of()))
                .isInstanceOf(IOException.class)
                .hasMessage(source + " belongs to node 'a', not to node 'b'");
        assertThatThrownBy(() -> node.recover(ConsensusConfig.of(A, source), "ours", List.of()))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("the cluster id is 'ours' already");
        assertThatThrownBy(() -> new DirectoryOwner("ours", "b").claim(source))
                .isInstanceOf(IOException.class)
                .hasMessage(
                        source
                                + " belongs to node 'a' of cluster 'ours', this is node 'b' of"
                                + " cluster 'ours'");
    }

    @Test
    void doesNotRecoverAnEmptyDirectory() throws IOException {
        NodeFiles empty = new NodeFiles(target);
        ConsensusConfig config = ConsensusConfig.of(A, target);
        assertThatThrownBy(() -> empty.recover(config, "new", List.of()))
                .isInstanceOf(IOException.class)
                .hasMessage(target + " holds no node's data");

        new DirectoryOwner("ours", "a").claim(target);
        assertThatThrownBy(() -> empty.recover(config, "new", List.of()))
                .isInstanceOf(IOException.class)
                .hasMessage(target + " holds no entries to recover");
    }

    @Test
    void reportsTheLastEntry() throws IOException {
        assertThat(node.lastEntry(ConsensusConfig.of(A, source)))
                .isEqualTo(new NodeFiles.LastEntry(3, 100));
    }

    @Test
    void recoversInTheRequestedTermUnlessTheNodeHasReachedIt() throws IOException {
        ConsensusConfig config = ConsensusConfig.of(A, source);

        assertThat(node.recoverInTerm(config, "new", 9).term()).isEqualTo(9);

        StableStore.open(source).setTerm(12);
        assertThat(node.recoverInTerm(config, "newer", 12).term()).isEqualTo(13);
    }

    @Test
    void beginsARecoveredClusterWithTheGivenCommands() throws IOException {
        Bytes command = Bytes.wrap(Logs.command(0, 0, 9));

        node.recover(ConsensusConfig.of(A, source), "new", List.of(command));

        assertEndsWith(source, command);
    }

    @Test
    void beginsARestoredClusterWithTheGivenCommands() throws IOException {
        Bytes command = Bytes.wrap(Logs.command(0, 0, 9));

        restore(SavedSnapshot.take(lastSnapshot, 30), List.of(command));

        assertEndsWith(target, command);
    }

    @Test
    void restoresALogWhoseFrontWasDeleted() throws IOException {
        SavedSnapshot saved = SavedSnapshot.take(lastSnapshot, 30);
        saved.deleteSegment(1);

        assertThat(restore(saved, List.of()).offsets()).isEqualTo(new OffsetRange(10, 30));
    }

    @Test
    void restoresTheCompactedPartIntoTheLogButNotTheState() throws IOException {
        SavedSnapshot saved = SavedSnapshot.take(lastSnapshot, 30);
        saved.deleteSegment(1);
        saved.compact(new OffsetRange(2, 10));

        assertThat(restore(saved, List.of()).offsets()).isEqualTo(new OffsetRange(2, 30));
        assertThat(target.resolve("log/state")).doesNotExist();
    }

    @Test
    void restoresNoLogThatDoesNotMatchTheState() throws IOException {
        SavedSnapshot saved = SavedSnapshot.take(lastSnapshot, 30);
        saved.writeState(new SnapshotState(30, 2, 30, false));

        assertThatThrownBy(() -> restore(saved, List.of()))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("entry 30: expected term 2");
    }

    private static void assertEndsWith(Path directory, Bytes command) {
        try (RaftLog log = Logs.open(directory)) {
            RaftEntry last = log.entry(log.nextIndex() - 1);
            assertThat(last.payload()).isEqualTo(command);
            assertThat(last.header().term()).isEqualTo(4);
        }
    }

    private NodeFiles.Held restore(SavedSnapshot saved, List<Bytes> commands) throws IOException {
        NodeFiles restored = new NodeFiles(target);
        Path incoming = restored.beginRestore();
        for (String name : saved.names()) {
            Files.copy(saved.file(name), incoming.resolve(name));
        }
        return restored.finishRestore(ConsensusConfig.of(B, target), "theirs", commands);
    }

    private String[] snapshotFiles() {
        return lastSnapshot.toFile().list();
    }

    private NodeFiles.Held restore(NodeFiles restored) throws IOException {
        Path incoming = restored.beginRestore();
        for (String name : snapshotFiles()) {
            Files.copy(lastSnapshot.resolve(name), incoming.resolve(name));
        }
        return restored.finishRestore(ConsensusConfig.of(B, target), "theirs");
    }
}
