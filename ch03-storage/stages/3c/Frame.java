package mylog.storage;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// A record as it is stored. Of bytes from a disk, ask [#isIntact] before anything else.
///
/// ```text
///  0          4        8
/// ┌──────────┬────────┬───────┐
/// │ checksum │ length │ value │
/// └──────────┴────────┴───────┘
/// ```
///
/// @param bytes begin with the frame, and may go on behind it
/// @param position where the frame begins in its file
record Frame(ByteBuffer bytes, int position) {

    static final int HEADER_BYTES = 8;

    static Frame of(byte[] value, int position) {
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + value.length);
        bytes.putInt(0).putInt(value.length).put(value).flip();
        Frame frame = new Frame(bytes, position);
        bytes.putInt(0, frame.checksum());
        return frame;
    }

    /// What would be the frame at `position` of a whole file.
    static Frame at(ByteBuffer file, int position) {
        return new Frame(file.slice(position, file.limit() - position), position);
    }

    boolean isIntact() {
        int room = bytes.limit() - HEADER_BYTES;
        return room >= 0 && length() >= 0 && length() <= room && bytes.getInt(0) == checksum();
    }

    byte[] value() {
        byte[] value = new byte[length()];
        bytes.get(HEADER_BYTES, value);
        return value;
    }

    /// Where the next frame begins.
    int end() {
        return Math.addExact(position, HEADER_BYTES + length());
    }

    private int length() {
        return bytes.getInt(4);
    }

    // It covers the length, so zeros are no frame.
    private int checksum() {
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(4, HEADER_BYTES - 4 + length()));
        return (int) crc.getValue();
    }
}
