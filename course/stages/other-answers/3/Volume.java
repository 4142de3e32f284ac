package mylog.storage;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/// A file: its first offset, and then one block for each write. A block is its size, the number of
/// its values, each value after its length, and a checksum. A block is written after the one before
/// it is synced, so any intact block proves that all before it were synced.
record Volume(Path path, FileChannel file) {

    private static final int SMALLEST_BLOCK = 12;

    record Block(Volume volume, long position, int size, int count) {

        byte[] value(int number) throws IOException {
            ByteBuffer bytes = ByteBuffer.allocate(size);
            for (int read = 0; bytes.hasRemaining() && read >= 0; ) {
                read = volume.file.read(bytes, position + bytes.position());
            }
            if (!isBlock(bytes, 0)) {
                throw volume.damagedAt(position);
            }
            int at = 8;
            for (int i = 0; i < number; i++) {
                at += 4 + bytes.getInt(at);
            }
            byte[] value = new byte[bytes.getInt(at)];
            bytes.get(at + 4, value);
            return value;
        }
    }

    static Volume create(Path path, long first) throws IOException {
        Path draft = path.resolveSibling("draft");
        byte[] header = ByteBuffer.allocate(Long.BYTES).putLong(first).array();
        Files.write(draft, header, CREATE, TRUNCATE_EXISTING, SYNC);
        return open(Files.move(draft, path, ATOMIC_MOVE));
    }

    static Volume open(Path path) throws IOException {
        return new Volume(path, FileChannel.open(path, READ, WRITE, DSYNC));
    }

    List<Block> scan(long first, boolean isLast) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(path));
        if (bytes.getLong(0) != first) {
            throw damagedAt(0);
        }
        List<Block> blocks = new ArrayList<>();
        int at = Long.BYTES;
        for (; isBlock(bytes, at); at += bytes.getInt(at)) {
            blocks.add(new Block(this, at, bytes.getInt(at), bytes.getInt(at + 4)));
        }
        for (int later = at; later < bytes.limit(); later++) {
            if (!isLast || isBlock(bytes, later)) {
                throw damagedAt(at);
            }
        }
        file.truncate(at).force(true);
        return blocks;
    }

    Block append(List<byte[]> values) throws IOException {
        int size = SMALLEST_BLOCK + values.stream().mapToInt(value -> 4 + value.length).sum();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(size);
        out.writeInt(values.size());
        for (byte[] value : values) {
            out.writeInt(value.length);
            out.write(value);
        }
        ByteBuffer body = ByteBuffer.wrap(bytes.toByteArray());
        ByteBuffer trailer = ByteBuffer.allocate(4).putInt(0, checksum(body.duplicate()));
        Block block = new Block(this, size(), size, values.size());
        for (file.position(block.position()); trailer.hasRemaining(); ) {
            file.write(new ByteBuffer[] {body, trailer});
        }
        return block;
    }

    long size() throws IOException {
        return file.size();
    }

    void close() throws IOException {
        file.close();
    }

    private static boolean isBlock(ByteBuffer bytes, int at) {
        int room = bytes.limit() - at;
        int size = room < SMALLEST_BLOCK ? 0 : bytes.getInt(at);
        return size >= SMALLEST_BLOCK
                && size <= room
                && bytes.getInt(at + size - 4) == checksum(bytes.slice(at, size - 4));
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    private IOException damagedAt(long position) {
        return new IOException(path + " is corrupt at position " + position);
    }
}
