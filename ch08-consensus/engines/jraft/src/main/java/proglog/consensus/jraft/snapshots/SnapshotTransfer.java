package proglog.consensus.jraft.snapshots;

import com.alipay.sofa.jraft.error.RetryAgainException;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.alipay.sofa.jraft.storage.snapshot.local.SnapshotFileReader;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import java.io.DataInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import proglog.CorruptLogException;
import proglog.consensus.jraft.log.SnapshotStore;
import proglog.consensus.jraft.log.StoreName;
import proglog.storage.SealedStore;

/// The files of a snapshot, as one follower fetches them, a piece at a time. Thread-safe.
///
/// A store is checked before its first piece, and ends where the snapshot does: see
/// [SnapshotStore]. The follower gives up a piece after ten seconds, so pieces have a size that the
/// link has carried in about a second.
public final class SnapshotTransfer extends SnapshotFileReader {

    private static final long PIECE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MIN_PIECE_BYTES = 16 * 1024;
    private static final int MAX_PIECE_BYTES = 1024 * 1024;

    private final Path folder;
    private final Consumer<CorruptLogException> onDamage;
    private final ReentrantLock reading = new ReentrantLock();
    private volatile long askedNanos = System.nanoTime(); // written under reading
    private volatile DownloadProgress download = new DownloadProgress(); // set once, by belongsTo
    private final Set<String> sent = ConcurrentHashMap.newKeySet(); // the whole files
    private volatile boolean hasBegun; // written under reading
    private String current = ""; // the file of the last piece; guarded by reading
    private long currentBytes; // guarded by reading
    private int pieceBytes = MIN_PIECE_BYTES; // guarded by reading

    /// @param onDamage is told if a store is corrupt
    SnapshotTransfer(
            Path folder, LocalSnapshotMetaTable table, Consumer<CorruptLogException> onDamage) {
        super(folder.toString(), null);
        this.folder = folder;
        this.onDamage = onDamage;
        setMetaTable(table);
    }

    boolean isOf(Path snapshot) {
        return folder.endsWith(snapshot.getFileName());
    }

    boolean advances() {
        return System.nanoTime() - askedNanos < DownloadProgress.STILL_NANOS;
    }

    /// Counts the pieces as progress of `follower`.
    public void belongsTo(DownloadProgress follower) {
        download = follower;
    }

    /// Whether the follower has begun to fetch these files, and may ask for more.
    boolean isInUse() {
        return hasBegun && download.advances(System.nanoTime());
    }

    /// About how large the snapshot is.
    public long bytes() {
        return getMetaTable().listFiles().stream()
                .mapToLong(name -> folder.resolve(name).toFile().length())
                .sum();
    }

    @Override
    public int readFile(ByteBufferCollector piece, String name, long position, long maxBytes)
            throws IOException, RetryAgainException {
        if (name.equals(Snapshot.JRAFT_SNAPSHOT_META_FILE)) {
            return super.readFile(piece, name, position, maxBytes);
        }
        if (getMetaTable().getFileMeta(name) == null) {
            throw new FileNotFoundException(name + " is not a file of the snapshot");
        }
        reading.lock();
        try {
            boolean wasQuick = System.nanoTime() - askedNanos < PIECE_NANOS;
            int bytes = wasQuick ? 2 * pieceBytes : pieceBytes / 2;
            pieceBytes = Math.clamp(bytes, MIN_PIECE_BYTES, MAX_PIECE_BYTES);
            long left = Math.max(0, size(name) - position);
            int count = (int) Math.min(left, Math.min(maxBytes, pieceBytes));
            piece.setBuffer(ByteBuffer.wrap(read(name, position, count)).position(count));
            if (count == left) {
                sent.add(name);
            }
            hasBegun = true;
            boolean isLast = sent.size() == getMetaTable().listFiles().size();
            download.fetched(count, isLast, System.nanoTime());
            return count == left ? EOF : count;
        } finally {
            askedNanos = System.nanoTime();
            reading.unlock();
        }
    }

    private long size(String name) throws IOException {
        if (!name.equals(current)) {
            Path file = folder.resolve(name);
            long index = getMetaTable().getMeta().getLastIncludedIndex();
            try {
                currentBytes =
                        StoreName.isOne(name)
                                ? new SnapshotStore(file, index).neededBytes()
                                : Files.size(file);
            } catch (CorruptLogException damage) {
                onDamage.accept(damage);
                throw new IOException(damage.getMessage(), damage);
            }
            current = name;
            if (name.equals(
                    SealedStore.NAME)) { // it may be too large to be read before the first piece
                Thread.ofPlatform().daemon().name("snapshot-check").start(() -> verify(file));
            }
        }
        return currentBytes;
    }

    private void verify(Path compacted) {
        try (InputStream in = Files.newInputStream(compacted)) {
            var _ = SealedStore.verify(in, Files.size(compacted), compacted);
        } catch (CorruptLogException damage) {
            onDamage.accept(damage);
        } catch (IOException _) {
            // The transfer has ended, or fails for the same reason.
        }
    }

    // Not a RandomAccessFile: on Windows it would keep retention from deleting the file's links.
    private byte[] read(String name, long position, int count) throws IOException {
        try (var file = new DataInputStream(Files.newInputStream(folder.resolve(name)))) {
            byte[] bytes = new byte[count];
            file.skipNBytes(position);
            file.readFully(bytes);
            return bytes;
        }
    }
}
