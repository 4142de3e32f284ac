package proglog.consensus.jraft.snapshots;

import static com.alipay.sofa.jraft.storage.snapshot.Snapshot.JRAFT_SNAPSHOT_META_FILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A snapshot lets go of the segments that retention has deleted. Only the files' names matter.
final class SnapshotLinksTest {

    private static final String FIRST = SavedSnapshot.store(1);
    private static final String SECOND = SavedSnapshot.store(11);

    private final Path node;
    private final SnapshotLinks links;
    private final SavedSnapshot snapshot;

    SnapshotLinksTest(@TempDir Path node) throws IOException {
        this.node = node;
        this.links = new SnapshotLinks(node.resolve("snapshots"), _ -> {});
        this.snapshot = create("snapshot_20", 20);
        Files.createDirectory(node.resolve("log"));
    }

    @Test
    void removesADeletedSegmentFromTheListOfFiles() throws IOException {
        links.unlinkBefore(11);

        assertThat(snapshot.names()).containsExactly(SECOND);
        assertThat(listed()).containsExactly(SECOND);
    }

    @Test
    void leavesASnapshotThatIsBeingWrittenAlone() throws IOException {
        SavedSnapshot unfinished = create("temp", 21);

        links.unlinkBefore(11);

        assertThat(unfinished.names()).containsExactly(FIRST, SECOND);
    }

    @Test
    void keepsNoLinkForTheTransferOfAnotherSnapshot() throws IOException {
        SavedSnapshot other = create("snapshot_15", 15);
        links.beginTransfer(other.directory(), other.table());

        links.unlinkBefore(11);

        assertThat(other.names()).containsExactly(FIRST, SECOND);
        assertThat(snapshot.names()).containsExactly(SECOND);
    }

    @Test
    void replacesACutSegmentWithItsTail() throws IOException {
        String tail = SavedSnapshot.store(6);
        Files.createFile(node.resolve("log").resolve(tail));
        Files.createLink(node.resolve("log").resolve(SECOND), snapshot.file(SECOND));

        links.unlinkBefore(6);

        assertThat(snapshot.names()).containsExactly(tail, SECOND);
        assertThat(listed()).containsExactlyInAnyOrder(tail, SECOND);
    }

    @Test
    void needsNoDirectoryOfSnapshotsWhileTheLogHasAllEntries() {
        SnapshotLinks none = new SnapshotLinks(node.resolve("missing"), _ -> {});

        assertThatCode(() -> none.unlinkBefore(1)).doesNotThrowAnyException();
    }

    @Test
    void letsAnotherThreadCloseASnapshotAfterUnlinking() throws IOException {
        links.unlinkBefore(11);

        var closing =
                new FutureTask<>(() -> {
                    links.close(() -> Files.delete(snapshot.file(SECOND)));
                    return snapshot.names();
                });
        Thread.startVirtualThread(closing);

        assertThat(closing).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(List.of());
    }

    private SavedSnapshot create(String name, long index) throws IOException {
        Path directory = Files.createDirectories(node.resolve("snapshots").resolve(name));
        SavedSnapshot created = new SavedSnapshot(directory, index);
        Files.createFile(created.file(FIRST));
        Files.createFile(created.file(SECOND));
        created.writeList(index, 3);
        return created;
    }

    private Set<String> listed() throws IOException {
        LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
        table.loadFromFile(snapshot.file(JRAFT_SNAPSHOT_META_FILE).toString());
        return table.listFiles();
    }
}
