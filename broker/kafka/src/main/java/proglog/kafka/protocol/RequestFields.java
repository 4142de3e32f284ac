package proglog.kafka.protocol;

import com.google.protobuf.CodedInputStream;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import proglog.topics.partition.KafkaBatch;

/// The bytes of a request, from which Kafka's generated classes read. What they get is a copy; for
/// a batch it is the only one before Raft. Not thread-safe.
///
/// It limits the number of fields: an element of a list takes one byte in a request, and a hundred
/// as an object. The generated code allocates a list at once, unless it is longer than
/// [#remaining].
final class RequestFields implements Readable {

    private final ByteBuf bytes;
    private int fieldsLeft = Limits.FIELDS_OF_A_REQUEST;

    RequestFields(ByteBuf bytes) {
        this.bytes = bytes;
    }

    @Override
    public @Nullable MemoryRecords readRecords(int length) {
        if (length < 0) {
            return null;
        }
        ByteBuffer batch = KafkaBatch.allocate(requireLeft(length));
        bytes.readBytes(batch.array(), batch.arrayOffset(), length);
        return MemoryRecords.readableRecords(batch);
    }

    @Override
    public byte[] readArray(int length) {
        byte[] array = new byte[requireLeft(length)];
        bytes.readBytes(array);
        return array;
    }

    @Override
    public ByteBuffer readByteBuffer(int length) {
        return ByteBuffer.wrap(readArray(length));
    }

    private int requireLeft(int length) {
        if (length < 0 || length > bytes.readableBytes()) {
            throw new IllegalArgumentException(
                    "a field of a request has the length %s, and %s bytes are left"
                            .formatted(length, bytes.readableBytes()));
        }
        return length;
    }

    private ByteBuf field() {
        if (--fieldsLeft < 0) {
            throw new IllegalArgumentException(
                    "a request has more than %s fields; name fewer topics or partitions in one"
                            .formatted(Limits.FIELDS_OF_A_REQUEST));
        }
        return bytes;
    }

    @Override
    public int remaining() {
        return Math.min(bytes.readableBytes(), fieldsLeft);
    }

    @Override
    public byte readByte() {
        return bytes.readByte();
    }

    @Override
    public short readShort() {
        return field().readShort();
    }

    @Override
    public int readInt() {
        return field().readInt();
    }

    @Override
    public long readLong() {
        return bytes.readLong();
    }

    @Override
    public double readDouble() {
        return bytes.readDouble();
    }

    @Override
    public int readUnsignedVarint() {
        return (int) unsigned(field(), Integer.SIZE);
    }

    @Override
    public int readVarint() {
        return CodedInputStream.decodeZigZag32((int) unsigned(bytes, Integer.SIZE));
    }

    @Override
    public long readVarlong() {
        return CodedInputStream.decodeZigZag64(unsigned(bytes, Long.SIZE));
    }

    private static long unsigned(ByteBuf in, int bits) {
        long value = 0;
        for (int shift = 0; shift < bits; shift += 7) {
            byte next = in.readByte();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a varint of a request is too long");
    }

    @Override
    public Readable slice() {
        return new RequestFields(bytes.slice());
    }
}
