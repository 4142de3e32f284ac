package proglog.consensus.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.raft.LogEntry;
import proglog.raft.Output;
import proglog.raft.PersistentState;
import proglog.raft.Snapshot;
import proglog.raft.VoterSet;

/// What a node finds again when it starts.
final class NodeStorageTest {

    private static final ClusterNode A = new ClusterNode("a", "a:1", "a:2");

    @TempDir private Path folder;

    private NodeStorage open() throws IOException {
        return NodeStorage.open(ConsensusConfig.of(A, folder).withFounders(List.of(A)), "ours");
    }

    private static Output output(long term, String vote, LogEntry... entries) {
        return output(term, vote, Optional.empty(), entries);
    }

    private static Output output(
            long term, String vote, Optional<Snapshot> snapshot, LogEntry... entries) {
        return new Output(
                term, vote, snapshot, List.of(entries), List.of(), List.of(), List.of(), List.of());
    }

    private static LogEntry entry(long index, long term) {
        return new LogEntry(index, term, new LogEntry.Command(Bytes.utf8(index + "/" + term)));
    }

    private static Snapshot snapshot(long index, long term) {
        Bytes data = SnapshotData.of(AddressBook.note(List.of(A)), Bytes.utf8("state"));
        return new Snapshot(index, term, VoterSet.of("a"), data);
    }

    @Test
    void beginsWithTheFounders() throws IOException {
        try (NodeStorage storage = open()) {
            PersistentState stored = storage.read();

            assertThat(stored.snapshot().voters()).isEqualTo(VoterSet.of("a"));
            assertThat(stored.entries()).isEmpty();
            assertThat(AddressBook.of(stored).find("a")).contains(A);
        }
    }

    @Test
    void remembersTheVoteAndTheLatestEntries() throws IOException {
        try (NodeStorage storage = open()) {
            storage.store(output(1, "a", entry(1, 1), entry(2, 1), entry(3, 1)));
            storage.store(output(2, "b", entry(2, 2)));
        }

        try (NodeStorage storage = open()) {
            PersistentState stored = storage.read();

            assertThat(stored.currentTerm()).isEqualTo(2);
            assertThat(stored.votedFor()).isEqualTo("b");
            assertThat(stored.entries()).containsExactly(entry(1, 1), entry(2, 2));
        }
    }

    @Test
    void keepsTheEntriesBehindItsOwnSnapshot() throws IOException {
        try (NodeStorage storage = open()) {
            storage.store(output(1, "a", entry(1, 1), entry(2, 1), entry(3, 1)));
            storage.store(snapshot(2, 1));
        }

        try (NodeStorage storage = open()) {
            assertThat(storage.read().snapshot()).isEqualTo(snapshot(2, 1));
            assertThat(storage.read().entries()).containsExactly(entry(3, 1));
        }
    }

    // The crash comes after the received snapshot is written, and before the log is emptied.
    @Test
    void dropsEntriesThatAReceivedSnapshotReplaces() throws IOException {
        try (NodeStorage storage = open()) {
            storage.store(output(1, "a", entry(1, 1), entry(2, 1), entry(3, 1)));
        }
        new ChecksummedFile(folder.resolve("snapshot-course"))
                .write(SnapshotData.encode(snapshot(2, 2)));

        try (NodeStorage storage = open()) {
            assertThat(storage.read().entries()).isEmpty();
            storage.store(output(2, "a", entry(3, 2)));
            assertThat(storage.read().entries()).containsExactly(entry(3, 2));
        }
    }

    @Test
    void refusesADamagedVote() throws IOException {
        try (NodeStorage storage = open()) {
            storage.store(output(1, "a"));
        }
        Path vote = folder.resolve("vote-course");
        byte[] bytes = Files.readAllBytes(vote);
        bytes[bytes.length - 1]++;
        Files.write(vote, bytes);

        assertThatThrownBy(this::open)
                .isInstanceOf(CorruptLogException.class)
                .hasMessage(vote + " does not match its checksum");
    }

    @Test
    void refusesTheDirectoryOfAnotherEngine() throws IOException {
        Files.createFile(folder.resolve("ballot"));

        assertThatThrownBy(this::open)
                .isInstanceOf(IOException.class)
                .hasMessage(folder + " holds the votes of another engine");
    }

    @Test
    void continuesBehindAReceivedSnapshot() throws IOException {
        try (NodeStorage storage = open()) {
            storage.store(output(1, "a", entry(1, 1)));
            storage.store(output(2, "", Optional.of(snapshot(5, 2)), entry(6, 2)));

            assertThat(storage.isWritable()).isTrue();
            assertThat(storage.snapshot()).isEqualTo(snapshot(5, 2));
            assertThat(SnapshotData.state(storage.snapshot().data()).toUtf8()).isEqualTo("state");
            assertThat(storage.firstIndex()).isEqualTo(6);
            storage.store(output(2, "b"));
        }

        try (NodeStorage storage = open()) {
            assertThat(storage.read())
                    .isEqualTo(new PersistentState(2, "b", snapshot(5, 2), List.of(entry(6, 2))));
        }
    }

    @Test
    void keepsItsFirstFoundersAndRejectsAnotherCluster() throws IOException {
        open().close();
        ConsensusConfig joining = ConsensusConfig.of(A, folder);

        try (NodeStorage storage = NodeStorage.open(joining, "ours")) {
            assertThat(storage.snapshot().voters()).isEqualTo(VoterSet.of("a"));
        }
        assertThatThrownBy(() -> NodeStorage.open(joining, "theirs")).hasMessageContaining("ours");
    }
}
