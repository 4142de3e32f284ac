package proglog.topics.partition;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.xxhash.StreamingXXHash32;
import net.jpountz.xxhash.XXHashFactory;

/// Decompresses one frame of LZ4, and verifies all its checksums. A block goes straight into the
/// reader's array if that has room for the largest block. The library's stream would allocate two
/// such blocks for each batch, however small, and copy through both. Not thread-safe.
///
/// ```text
///   | magic | flags | largest block | [size] | checksum: 1 byte | blocks | 0 | [checksum] |
///   block: | length, negative if the bytes are not compressed | bytes | [checksum] |
/// ```
///
/// Kafka's consumers read only the first frame, and only independent blocks.
final class Lz4Blocks extends InputStream {

    private static final int MAGIC = 0x184D2204;
    private static final int VERSION_AND_INDEPENDENT = 0x60;
    private static final int HAS_BLOCK_CHECKSUMS = 0x10;
    private static final int HAS_SIZE = 0x08;
    private static final int HAS_CHECKSUM = 0x04;

    private final ByteBuffer frame;
    private final int flags;
    private final int blockBytes;
    private final long declaredSize;
    private final Optional<StreamingXXHash32> checksum;
    private ByteBuffer spare = ByteBuffer.allocate(0); // a block for which the reader had no room
    private long size;
    private boolean hasEnded;

    Lz4Blocks(ByteBuffer bytes) throws IOException {
        frame = bytes.slice().order(ByteOrder.LITTLE_ENDIAN);
        require(frame.getInt() == MAGIC, "magic number");
        flags = Byte.toUnsignedInt(frame.get());
        int options = HAS_BLOCK_CHECKSUMS | HAS_SIZE | HAS_CHECKSUM;
        require((flags & ~options) == VERSION_AND_INDEPENDENT, "flags");
        int largest = Byte.toUnsignedInt(frame.get());
        require((largest & ~0x30) == 0x40, "size of blocks");
        blockBytes = 1 << (8 + 2 * (largest >> 4));
        declaredSize = has(HAS_SIZE) ? frame.getLong() : 0;
        int header = hash(frame.slice(Integer.BYTES, frame.position() - Integer.BYTES));
        require(frame.get() == (byte) (header >> 8), "checksum of the header");
        checksum =
                has(HAS_CHECKSUM)
                        ? Optional.of(XXHashFactory.fastestJavaInstance().newStreamingHash32(0))
                        : Optional.empty();
    }

    private boolean has(int flag) {
        return (flags & flag) != 0;
    }

    private static int hash(ByteBuffer bytes) {
        return XXHashFactory.fastestInstance()
                .hash32()
                .hash(bytes.array(), bytes.arrayOffset(), bytes.limit(), 0);
    }

    private static void require(boolean isRight, String what) throws IOException {
        if (!isRight) {
            throw new IOException("a frame of LZ4 has the wrong " + what);
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return readNBytes(one, 0, 1) == 1 ? Byte.toUnsignedInt(one[0]) : -1;
    }

    @Override
    public int read(byte[] target, int at, int most) throws IOException {
        while (!spare.hasRemaining() && !hasEnded) {
            if (most >= blockBytes) {
                int count = decompress(target, at);
                if (count > 0) {
                    return count;
                }
            } else {
                spare = spare.capacity() == 0 ? ByteBuffer.allocate(blockBytes) : spare;
                spare.clear().limit(decompress(spare.array(), 0));
            }
        }
        if (!spare.hasRemaining()) {
            return -1;
        }
        int count = Math.min(most, spare.remaining());
        spare.get(target, at, count);
        return count;
    }

    // Returns the size of the next block, for which `target` has room.
    private int decompress(byte[] target, int at) throws IOException {
        int field = frame.getInt();
        int length = field & Integer.MAX_VALUE;
        if (length == 0) {
            end();
            return 0;
        }
        require(length <= blockBytes, "length of a block");
        ByteBuffer block = frame.slice(frame.position(), length);
        frame.position(frame.position() + length);
        require(!has(HAS_BLOCK_CHECKSUMS) || frame.getInt() == hash(block), "checksum of a block");
        int count = field < 0 ? copy(block, target, at) : expand(block, target, at);
        checksum.ifPresent(all -> all.update(target, at, count));
        size += count;
        return count;
    }

    private static int copy(ByteBuffer block, byte[] target, int at) {
        block.get(0, target, at, block.limit());
        return block.limit();
    }

    private int expand(ByteBuffer block, byte[] target, int at) {
        return LZ4Factory.fastestInstance()
                .safeDecompressor()
                .decompress(
                        block.array(), block.arrayOffset(), block.limit(), target, at, blockBytes);
    }

    private void end() throws IOException {
        hasEnded = true;
        require(checksum.isEmpty() || frame.getInt() == checksum.get().getValue(), "checksum");
        require(!has(HAS_SIZE) || size == declaredSize, "size");
    }
}
