package proglog.storage;

import java.io.IOException;
import proglog.CorruptLogException;

/// Distinguishes corruption from a torn write by examining the intact frames after an invalid one.
///
/// Every frame records how far its file was synced before the frame was written. If a later frame
/// shows that the invalid frame was synced, acknowledged records are corrupt. Otherwise the invalid
/// frame is part of a torn write, whose pages may have reached the disk out of order.
///
/// Corruption in the last batch of a log that was not closed cleanly looks like a torn write,
/// because no frame follows that batch.
public final class TornWriteCheck {

    private static final int WINDOW_BYTES = 1024 * 1024;

    private final Store store;
    private final long damaged; // position
    private final long offset; // of the corrupt frame
    private final Checksum checksum;

    private TornWriteCheck(Store store, long damaged, long offset) {
        this.store = store;
        this.damaged = damaged;
        this.offset = offset;
        this.checksum = new Checksum(store.header().logId());
    }

    /// Fails if `damage` is corruption, and returns if it may be a torn write. `offset` is the
    /// first offset of the invalid frame.
    static void requireNeverSynced(Store store, DamagedFrameException damage, long offset)
            throws IOException {
        long witness = witness(store, damage.position(), offset);
        if (witness >= 0) {
            throw new CorruptLogException(
                    "%s, %s; it had been synced, as the frame at position %s says"
                            .formatted(store.path(), damage.getMessage(), witness),
                    damage);
        }
    }

    /// The position of an intact frame that shows that the position `damaged` was synced before; -1
    /// when there is none. `offset` is the first offset of the invalid frame.
    public static long witness(Store store, long damaged, long offset) throws IOException {
        return new TornWriteCheck(store, damaged, offset).find(damaged);
    }

    /// The position of the next intact frame after the position `damaged`; -1 when there is none.
    public static long next(Store store, long damaged, long offset) throws IOException {
        return new TornWriteCheck(store, damaged, offset).find(-1);
    }

    /// Finds the first intact frame whose synced position is beyond `unsynced`.
    private long find(long unsynced) throws IOException {
        long last = store.size() - Frame.OVERHEAD_BYTES; // no frame can begin after it
        for (long from = damaged + 1; from <= last; from += WINDOW_BYTES) {
            long to = Math.min(from + WINDOW_BYTES + Frame.OVERHEAD_BYTES, store.size());
            byte[] window = store.read(from, to);
            for (int i = 0; i + Frame.OVERHEAD_BYTES <= window.length && i < WINDOW_BYTES; i++) {
                if (looksLikeFrame(window, i, from + i, unsynced)
                        && isIntact(from + i, Frame.length(window, i))) {
                    return from + i;
                }
            }
        }
        return -1;
    }

    private boolean looksLikeFrame(byte[] window, int at, long position, long unsynced) {
        int length = Frame.length(window, at);
        if (length < Frame.OVERHEAD_BYTES - Frame.HEADER_BYTES
                || position + Frame.HEADER_BYTES + length > store.size()) {
            return false;
        }
        long first = Frame.firstOffset(window, at);
        long synced = Frame.synced(window, at);
        return offset <= first
                && first - offset <= position - damaged
                && unsynced < synced
                && synced <= position;
    }

    private boolean isIntact(long position, int length) throws IOException {
        byte[] frame = store.read(position, position + Frame.HEADER_BYTES + length);
        return checksum.of(frame, 0) == Frame.storedChecksum(frame, 0);
    }
}
