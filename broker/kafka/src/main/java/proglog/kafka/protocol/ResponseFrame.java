package proglog.kafka.protocol;

import com.google.protobuf.CodedOutputStream;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.record.internal.BaseRecords;

/// The bytes of a response, into which Kafka's generated classes write. Not thread-safe.
public record ResponseFrame(ByteBuf bytes) implements Writable {

    /// Records that copy themselves into the frame, without a buffer in between.
    public interface DirectRecords extends BaseRecords {
        void writeTo(ByteBuf target);
    }

    @Override
    public void writeRecords(BaseRecords records) {
        if (records instanceof DirectRecords direct) {
            direct.writeTo(bytes);
        } else {
            Writable.super.writeRecords(records);
        }
    }

    @Override
    public void writeByte(byte value) {
        bytes.writeByte(value);
    }

    @Override
    public void writeShort(short value) {
        bytes.writeShort(value);
    }

    @Override
    public void writeInt(int value) {
        bytes.writeInt(value);
    }

    @Override
    public void writeLong(long value) {
        bytes.writeLong(value);
    }

    @Override
    public void writeDouble(double value) {
        bytes.writeDouble(value);
    }

    @Override
    public void writeByteArray(byte[] value) {
        bytes.writeBytes(value);
    }

    @Override
    public void writeByteBuffer(ByteBuffer value) {
        bytes.writeBytes(value.duplicate());
    }

    @Override
    public void writeUnsignedVarint(int value) {
        writeUnsigned(Integer.toUnsignedLong(value));
    }

    @Override
    public void writeVarint(int value) {
        writeVarlong(value);
    }

    @Override
    public void writeVarlong(long value) {
        writeUnsigned(CodedOutputStream.encodeZigZag64(value));
    }

    private void writeUnsigned(long value) {
        long rest = value;
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            bytes.writeByte((int) rest | 0x80);
        }
        bytes.writeByte((int) rest);
    }
}
