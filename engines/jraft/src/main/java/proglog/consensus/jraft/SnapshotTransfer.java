package proglog.consensus.jraft;

import com.alipay.sofa.jraft.error.RetryAgainException;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.alipay.sofa.jraft.storage.snapshot.local.SnapshotFileReader;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/// The files of a snapshot, as one follower fetches them. For many threads.
final class SnapshotTransfer extends SnapshotFileReader {

    /// A follower that has asked for nothing for so long stands still.
    private static final long STILL_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final Path folder;
    private volatile long askedNanos = System.nanoTime(); // written by any thread

    SnapshotTransfer(Path folder, LocalSnapshotMetaTable table) {
        super(folder.toString(), null);
        this.folder = folder;
        setMetaTable(table);
    }

    boolean isOf(Path snapshot) {
        return folder.endsWith(snapshot.getFileName());
    }

    boolean advances() {
        return System.nanoTime() - askedNanos < STILL_NANOS;
    }

    @Override
    public int readFile(ByteBufferCollector piece, String name, long position, long maxBytes)
            throws IOException, RetryAgainException {
        askedNanos = System.nanoTime();
        return super.readFile(piece, name, position, maxBytes);
    }
}
