package proglog.consensus.jraft.snapshots;

import static com.alipay.sofa.jraft.storage.snapshot.Snapshot.JRAFT_SNAPSHOT_META_FILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.CorruptLogException;
import proglog.OffsetRange;

/// A copy of a snapshot passes only if its state, its stores and its compacted part fit together.
final class SnapshotCheckTest {

    private final SavedSnapshot snapshot;

    SnapshotCheckTest(@TempDir Path node) throws IOException {
        this.snapshot = SavedSnapshot.take(node, 21);
    }

    @Test
    void acceptsASnapshotThatEndsWithTheFirstEntryOfAStore() throws IOException {
        assertThat(check()).isEqualTo(new OffsetRange(0, 21));
    }

    @Test
    void consumesExactlyTheBytesOfAFileThatItDoesNotCheck() throws IOException {
        var archive = new ByteArrayInputStream(new byte[] {1, 2, 3});
        SnapshotCheck check = new SnapshotCheck();

        check.read("empty", 0, archive);
        check.read("other", 2, archive);

        assertThat(archive.readAllBytes()).containsExactly(3);
    }

    @Test
    void rejectsACorruptStoreAtOnceIfItFollowsTheState() throws IOException {
        String store = SavedSnapshot.store(11);
        snapshot.corrupt(store);

        assertThatThrownBy(() -> read(List.of(SnapshotState.FILE, store)))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining(store + ", position 32");
    }

    @Test
    void namesTheCorruptionInAStoreThatPrecedesTheState() throws IOException {
        snapshot.corrupt(SavedSnapshot.store(11));

        assertRejected(SavedSnapshot.store(11) + ", position 32");
    }

    @Test
    void rejectsACopyWithoutItsListOfFiles() throws IOException {
        SnapshotCheck check = read(snapshot.names());

        assertThatThrownBy(check::finish)
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining(JRAFT_SNAPSHOT_META_FILE);
    }

    @Test
    void rejectsAGapBetweenTwoStores() throws IOException {
        snapshot.deleteSegment(11);

        assertRejected("expected the entries from 11 on after it");
    }

    @Test
    void rejectsStoresThatEndBeforeTheSnapshotsEntry() throws IOException {
        snapshot.writeState(new SnapshotState(31, 3, 31, false));
        snapshot.writeList(31, 3);

        assertRejected("expected a last store with entry 31");
    }

    @Test
    void acceptsACompactedPartThatEndsAmongTheStoresRecords() throws IOException {
        snapshot.deleteSegment(1);
        for (long next : List.of(10L, 21L)) {
            snapshot.compact(new OffsetRange(2, next));

            assertThat(check()).isEqualTo(new OffsetRange(2, 21));
        }
    }

    @Test
    void rejectsACompactedPartThatEndsBeforeTheStoresOrAfterTheSnapshot() throws IOException {
        snapshot.deleteSegment(1);
        for (long next : List.of(9L, 22L)) {
            snapshot.compact(new OffsetRange(2, next));

            assertRejected("expected a compacted part that reaches offset 10");
        }
    }

    private void assertRejected(String message) {
        assertThatThrownBy(this::check)
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining(message);
    }

    private OffsetRange check() throws IOException {
        List<String> names = new ArrayList<>(snapshot.names());
        names.add(JRAFT_SNAPSHOT_META_FILE);
        return read(names).finish();
    }

    private SnapshotCheck read(List<String> names) throws IOException {
        SnapshotCheck check = new SnapshotCheck();
        for (String name : names) {
            byte[] bytes = Files.readAllBytes(snapshot.file(name));
            check.read(name, bytes.length, new ByteArrayInputStream(bytes));
        }
        return check;
    }
}
