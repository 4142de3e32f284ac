package proglog.loadbalance;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import proglog.Bytes;

/// Austin Appleby's 32-bit MurmurHash2, with the seed that Kafka's clients use for keys.
final class Murmur2 {

    private static final int SEED = 0x9747b28c;
    private static final int MULTIPLIER = 0x5bd1e995;

    private Murmur2() {}

    static int hash(Bytes key) {
        ByteBuffer in = key.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
        int hash = SEED ^ in.remaining();
        while (in.remaining() >= Integer.BYTES) {
            int word = in.getInt() * MULTIPLIER;
            hash = (hash * MULTIPLIER) ^ ((word ^ (word >>> 24)) * MULTIPLIER);
        }
        if (in.hasRemaining()) {
            for (int shift = 0; in.hasRemaining(); shift += Byte.SIZE) {
                hash ^= Byte.toUnsignedInt(in.get()) << shift;
            }
            hash *= MULTIPLIER;
        }
        hash = (hash ^ (hash >>> 13)) * MULTIPLIER;
        return hash ^ (hash >>> 15);
    }
}
