package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.CorruptLogException;
import proglog.consensus.jraft.log.Logs;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.snapshots.SavedSnapshot;
import proglog.consensus.jraft.snapshots.SnapshotState;

/// A node starts only if it can read its last snapshot and the entries after it.
final class StartCheckTest {

    private final Path node;
    private final SavedSnapshot snapshot;

    StartCheckTest(@TempDir Path node) throws IOException {
        this.node = node;
        this.snapshot = SavedSnapshot.take(node, 20);
    }

    @Test
    void ignoresCorruptEntriesThatTheSnapshotCovers() throws IOException {
        snapshot.corrupt(SavedSnapshot.store(1));

        assertThatCode(this::check).doesNotThrowAnyException();
    }

    @Test
    void rejectsCorruptEntriesAfterTheSnapshot() throws IOException {
        snapshot.writeState(new SnapshotState(5, 3, 5, false));
        snapshot.writeList(5, 3);
        snapshot.corrupt(SavedSnapshot.store(11));

        assertRejected(SavedSnapshot.store(11));
    }

    @Test
    void rejectsAListOfFilesWithAnotherIndexOrTerm() throws IOException {
        snapshot.writeList(19, 3);
        assertRejected("expected entry 20 of term 3");

        snapshot.writeList(20, 2);
        assertRejected("expected entry 20 of term 3");
    }

    @Test
    void rejectsASnapshotThatHasLostItsCompactedPart() throws IOException {
        snapshot.writeState(new SnapshotState(20, 3, 20, true));

        assertRejected("expected a compacted part");
    }

    @Test
    void acceptsASnapshotThatIsAheadOfTheLog() throws IOException {
        snapshot.writeState(new SnapshotState(40, 3, 40, false));
        snapshot.writeList(40, 3);

        assertThatCode(this::check).doesNotThrowAnyException();
    }

    @Test
    void acceptsAnotherTermAtTheSnapshotsIndexOnlyIfTheEntryIsWhole() throws IOException {
        snapshot.writeState(new SnapshotState(20, 4, 20, false));
        snapshot.writeList(20, 4);
        assertThatCode(this::check).doesNotThrowAnyException();

        Path store = snapshot.file(SavedSnapshot.store(11));
        byte[] bytes = Files.readAllBytes(store);
        String command = new String(Logs.command(1, 20, 60), StandardCharsets.ISO_8859_1);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(command)] ^= 1;
        Files.write(store, bytes);

        assertRejected(SavedSnapshot.store(11));
    }

    private void assertRejected(String message) {
        assertThatThrownBy(this::check)
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining(message);
    }

    private void check() throws IOException {
        try (RaftLog log = Logs.open(node)) {
            StartCheck.requireSound(node, log);
        }
    }
}
