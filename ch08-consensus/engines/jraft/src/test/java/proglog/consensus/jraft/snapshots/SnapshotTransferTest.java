package proglog.consensus.jraft.snapshots;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.util.ByteBufferCollector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.CorruptLogException;
import proglog.OffsetRange;
import proglog.storage.SealedStore;

/// The leader sends a snapshot in pieces, and counts them as the follower's progress.
final class SnapshotTransferTest {

    private static final int MIB = 1024 * 1024;

    private final SavedSnapshot snapshot;
    private final DownloadProgress download = new DownloadProgress();
    private final CompletableFuture<CorruptLogException> corruption = new CompletableFuture<>();

    SnapshotTransferTest(@TempDir Path directory) throws IOException {
        this.snapshot = new SavedSnapshot(directory, 1);
        Files.write(snapshot.file("a"), new byte[100]);
        Files.write(snapshot.file("b"), new byte[20]);
    }

    @Test
    void isAsLargeAsItsFilesTogether() throws IOException {
        assertThat(begin().bytes()).isEqualTo(120);
    }

    @Test
    void isInUseFromTheFirstPieceUntilTheDownloadEnds() throws Exception {
        SnapshotTransfer transfer = begin();
        assertThat(transfer.isInUse()).isFalse();

        fetch(transfer, "a");
        assertThat(transfer.isInUse()).isTrue();

        download.end();
        assertThat(transfer.isInUse()).isFalse();
    }

    @Test
    void countsThePiecesThatAnyThreadSends() throws Exception {
        SnapshotTransfer transfer = begin();
        fetch(transfer, "a");

        var fetching = new FutureTask<>(() -> fetch(transfer, "b"));
        Thread.startVirtualThread(fetching);

        assertThat(fetching).succeedsWithin(Duration.ofSeconds(30));
        assertThat(download.bytes()).isEqualTo(120);
    }

    @Test
    void givesTheFollowerTimeForItsCheckAfterTheLastFile() throws Exception {
        long minute = Duration.ofMinutes(1).toNanos();
        download.fetched(1, false, System.nanoTime() - 60 * minute);
        SnapshotTransfer transfer = begin();

        fetch(transfer, "a");
        assertThat(download.advances(System.nanoTime() + minute)).isFalse();

        fetch(transfer, "b");
        assertThat(download.advances(System.nanoTime() + minute)).isTrue();
    }

    @Test
    void growsItsPiecesToOneMebibyteOnAFastLink() throws Exception {
        Files.write(snapshot.file("large"), new byte[MIB + 1]);
        SnapshotTransfer transfer = begin();
        int bytes = fetch(transfer, "large");
        assertThat(bytes).isLessThanOrEqualTo(32 * 1024);

        for (int i = 0; i < 100 && bytes < MIB; i++) { // a pause of this thread halves the size
            bytes = fetch(transfer, "large");
        }

        assertThat(bytes).isEqualTo(MIB);
    }

    @Test
    void reportsACorruptCompactedPart() throws Exception {
        snapshot.compact(new OffsetRange(0, 1));
        snapshot.corrupt(SealedStore.NAME);

        fetch(begin(), SealedStore.NAME);

        assertThat(corruption)
                .succeedsWithin(Duration.ofSeconds(30))
                .asString()
                .contains(SealedStore.NAME);
    }

    private SnapshotTransfer begin() throws IOException {
        var transfer =
                new SnapshotTransfer(snapshot.directory(), snapshot.table(), corruption::complete);
        transfer.belongsTo(download);
        return transfer;
    }

    /// Fetches the first piece of a file, and returns its size.
    private static int fetch(SnapshotTransfer transfer, String name) throws Exception {
        ByteBufferCollector piece = ByteBufferCollector.allocate(0);
        transfer.readFile(piece, name, 0, Long.MAX_VALUE);
        return piece.getBuffer().position();
    }
}
