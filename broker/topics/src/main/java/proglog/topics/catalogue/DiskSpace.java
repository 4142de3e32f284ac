package proglog.topics.catalogue;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.storage.DurableFiles;

/// Keeps room on the node's disk for what frees room or ends a transaction, because each of those
/// is itself an entry in a Raft log. Thread-safe.
///
/// ```text
///   | data | room for appends | margin: entries on their way | reserve: the file `reserve` |
/// ```
///
/// Leaders reject appends that would reach the margin. The reserve is for a disk that another
/// program has filled. Space released from the reserve still counts as used, so that no leader
/// admits an append for it. What is in a Raft log already may go further:
///
/// | entries | may use |
/// |---|---|
/// | of a partition, with records | half of the margin, and one more MiB: they hold up later ones |
/// | of a partition, without records | the margin, and half of the reserve |
/// | of the default log, which has the catalogue | everything |
public final class DiskSpace {

    /// With less room, the disk is full.
    public static final long LEAST_BYTES = 1L << 20;

    /// With more room, no append needs to be counted.
    public static final long PLENTY_BYTES = 256L << 20;

    static final long RESERVE_BYTES = 4L << 20;

    private static final Logger logger = LoggerFactory.getLogger(DiskSpace.class);
    private static final long MIN_MARGIN_BYTES = 2L << 20;
    private static final long MAX_MARGIN_BYTES = 64L << 20;
    private static final int MARGINS_OF_A_DISK = 32;
    private static final long MAX_HEADROOM_BYTES = 1L << 30;
    private static final long OVERDRAFT_BYTES = 1L << 20;
    private static final long CATALOGUE_BYTES = RESERVE_BYTES / 2;
    private static final long SLACK_BYTES = 128L << 10; // for whole blocks, and a new segment
    private static final long PLENTY_NANOS = Duration.ofMillis(20).toNanos();

    private final File reserve;
    private final LongSupplier usable;
    private final long margin;
    private final long headroom;
    private volatile boolean isKept; // only ever becomes true
    private volatile long reserved; // written under the lock
    private long overdrawn; // by records, since the disk last had room; guarded by this
    private volatile long plentyUntilNanos = System.nanoTime(); // written by any thread

    /// @param usable the free bytes of the disk
    /// @param total its size
    DiskSpace(Path data, LongSupplier usable, long total) {
        this.reserve = data.resolve("reserve").toFile();
        this.usable = usable;
        this.margin = Math.clamp(total / MARGINS_OF_A_DISK, MIN_MARGIN_BYTES, MAX_MARGIN_BYTES);
        this.headroom = Math.min(total / 10, MAX_HEADROOM_BYTES);
        this.isKept = reserve.exists();
        this.reserved = reserve.length();
    }

    public static DiskSpace of(Path data) {
        return new DiskSpace(data, data.toFile()::getUsableSpace, data.toFile().getTotalSpace());
    }

    /// Whether the node keeps a margin and a reserve. A node without partitions needs neither.
    public boolean isKept() {
        return isKept;
    }

    /// The bytes that appends may take, up to [#PLENTY_BYTES].
    public long room() {
        return Math.clamp(surplus(), 0, PLENTY_BYTES);
    }

    /// The same without that bound.
    public long left() {
        return Math.max(0, usable.getAsLong() - (isKept ? margin + RESERVE_BYTES - reserved : 0));
    }

    /// The bytes that a rebalance may add. It leaves room for appends: a tenth of the disk, up to a
    /// GiB.
    public long spare() {
        return Math.max(0, usable.getAsLong() - margin - headroom);
    }

    /// Whether the disk is nearly full, and freeing `bytes` would more than double its room.
    public boolean needs(long bytes) {
        long left = Math.max(0, usable.getAsLong() - margin);
        return left < headroom && Math.max(left, LEAST_BYTES) < bytes;
    }

    private long surplus() {
        long now = System.nanoTime();
        if (!isKept || now - plentyUntilNanos < 0) {
            return PLENTY_BYTES;
        }
        long surplus = usable.getAsLong() - margin - (RESERVE_BYTES - reserved);
        if (surplus >= 2 * PLENTY_BYTES) {
            plentyUntilNanos = now + PLENTY_NANOS;
        }
        return surplus;
    }

    /// Why the node rejects appends; empty while it accepts them.
    public Optional<String> obstacle() {
        return room() < LEAST_BYTES ? Optional.of(rejection()) : Optional.empty();
    }

    String rejection() {
        return ("the disk is full, except for %s MiB that are kept for deleting topics: delete a"
                        + " topic, lower its retention, or enlarge the volume")
                .formatted((margin + RESERVE_BYTES) >> 20);
    }

    /// Why a replica of a partition may not write entries of `bytes` now; empty if it may, and then
    /// there is room for them.
    public Optional<String> rejection(long bytes) {
        return fits(bytes) || overdraw(bytes) ? Optional.empty() : Optional.of(rejection());
    }

    /// The same for entries without records.
    public Optional<String> rejectionWithoutRecords(long bytes) {
        return fits(bytes) || makeRoom(bytes, CATALOGUE_BYTES)
                ? Optional.empty()
                : Optional.of(rejection());
    }

    private boolean fits(long bytes) {
        return bytes <= surplus() + margin / 2;
    }

    private synchronized boolean overdraw(long bytes) {
        if (overdrawn + bytes > OVERDRAFT_BYTES
                || !makeRoom(bytes, RESERVE_BYTES - OVERDRAFT_BYTES)) {
            return false;
        }
        overdrawn += bytes;
        return true;
    }

    // It releases little at a time, because another program may take whatever is free.
    private synchronized boolean makeRoom(long bytes, long keptBytes) {
        long left = usable.getAsLong() - bytes;
        if (left + reserved < keptBytes) {
            return false;
        }
        if (left < SLACK_BYTES) {
            resize(reserved + left - 2 * SLACK_BYTES);
        }
        return true;
    }

    /// Keeps a margin from now on, and takes the whole reserve if that leaves the margin free.
    public synchronized void keep() {
        isKept = true;
        if (surplus() >= 0) {
            overdrawn = 0;
        }
        if (reserved < RESERVE_BYTES && surplus() >= 0) {
            resize(RESERVE_BYTES);
        }
    }

    /// Frees a part of the reserve, unless the disk has room without it.
    public synchronized void release() {
        if (reserved > 0 && usable.getAsLong() < margin + RESERVE_BYTES) {
            resize(Math.max(0, reserved - LEAST_BYTES));
        }
    }

    private void resize(long bytes) {
        try (RandomAccessFile file = new RandomAccessFile(reserve, "rw")) {
            if (bytes < file.length()) {
                reserved = bytes; // first, so that no append counts on the freed bytes
                file.setLength(bytes);
                // a journal frees the blocks when it is written
                DurableFiles.sync(reserve.toPath(), file.getFD());
            } else {
                file.seek(file.length());
                file.write(new byte[(int) (bytes - file.length())]); // a hole would take no room
            }
        } catch (IOException failure) { // the next call tries again
            logger.debug("{} could not be resized to {} bytes", reserve, bytes, failure);
        }
        reserved = reserve.length();
    }
}
