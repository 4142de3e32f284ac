package proglog.storage;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// Computes the checksums of a log's frames. Not thread-safe.
///
/// The checksum is a CRC32C over the log's id, the frame's length and everything after the
/// checksum, which begins with the frame's first offset. So the checksum does not match zeros,
/// frames of another log, or frames at another offset. The id is random and clients never see it,
/// so no client can append a value that looks like a frame.
final class Checksum {

    private final byte[] logId;
    private final CRC32C crc = new CRC32C();

    Checksum(long logId) {
        this.logId = ByteBuffer.allocate(Long.BYTES).putLong(logId).array();
    }

    /// The checksum of the frame that begins at `bytes[at]`. Its length must be set.
    int of(byte[] bytes, int at) {
        crc.reset();
        crc.update(logId);
        crc.update(bytes, at, Integer.BYTES);
        crc.update(bytes, at + Frame.HEADER_BYTES, Frame.length(bytes, at));
        return (int) crc.getValue();
    }
}
