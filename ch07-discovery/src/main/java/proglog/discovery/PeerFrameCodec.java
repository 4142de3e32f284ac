package proglog.discovery;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.handler.codec.MessageToMessageCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import proglog.Bytes;

/// Turns frames into bytes and back; Netty's handlers add and read the length. For one connection
/// only.
final class PeerFrameCodec extends MessageToMessageCodec<ByteBuf, PeerFrame> {

    /// The longest frame; it has room for hundreds of members.
    private static final int MAX_BYTES = 1 << 20;

    private static final int VERSION = 1;
    private static final int HELLO = 1;
    private static final int REFUSED = 2;
    private static final int REQUEST = 3;
    private static final int REPLY = 4;
    private static final int FAILURE = 5;
    private static final int MESSAGE = 6;
    private static final int MAX_TEXT_BYTES = 1024;
    private static final int LENGTH_BYTES = 4;

    /// Adds the handlers between TLS and frames.
    static void addTo(ChannelPipeline pipeline) {
        pipeline.addLast(
                new LengthFieldBasedFrameDecoder(MAX_BYTES, 0, LENGTH_BYTES, 0, LENGTH_BYTES),
                new LengthFieldPrepender(LENGTH_BYTES),
                new PeerFrameCodec());
    }

    @Override
    protected void encode(ChannelHandlerContext context, PeerFrame frame, List<Object> out) {
        ByteBuf buffer = context.alloc().buffer();
        switch (frame) {
            case Hello hello -> {
                buffer.writeByte(HELLO).writeByte(VERSION);
                text(buffer, hello.clusterId());
                text(buffer, hello.name());
                text(buffer, hello.address());
                text(buffer, hello.startId());
            }
            case PeerFrame.Refused refused -> text(buffer.writeByte(REFUSED), refused.reason());
            case PeerFrame.Request request -> {
                text(buffer.writeByte(REQUEST).writeLong(request.id()), request.type());
                buffer.writeBytes(request.payload().asByteBuffer());
            }
            case PeerFrame.Reply reply ->
                    buffer.writeByte(REPLY)
                            .writeLong(reply.id())
                            .writeBytes(reply.payload().asByteBuffer());
            case PeerFrame.Failure failure -> buffer.writeByte(FAILURE).writeLong(failure.id());
            case PeerFrame.Message message -> {
                text(buffer.writeByte(MESSAGE), message.type());
                buffer.writeBytes(message.payload().asByteBuffer());
            }
        }
        out.add(buffer);
    }

    private static void text(ByteBuf buffer, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int length = Math.min(bytes.length, MAX_TEXT_BYTES);
        buffer.writeShort(length).writeBytes(bytes, 0, length);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf buffer, List<Object> out) {
        try {
            out.add(frame(buffer));
        } catch (IndexOutOfBoundsException _) {
            throw new CorruptedFrameException("a frame ends too early");
        }
    }

    private static PeerFrame frame(ByteBuf buffer) {
        int kind = buffer.readUnsignedByte();
        return switch (kind) {
            case HELLO -> hello(buffer);
            case REFUSED -> new PeerFrame.Refused(text(buffer));
            case REQUEST -> new PeerFrame.Request(buffer.readLong(), text(buffer), rest(buffer));
            case REPLY -> new PeerFrame.Reply(buffer.readLong(), rest(buffer));
            case FAILURE -> new PeerFrame.Failure(buffer.readLong());
            case MESSAGE -> new PeerFrame.Message(text(buffer), rest(buffer));
            default -> throw new CorruptedFrameException("a frame is of the unknown kind " + kind);
        };
    }

    private static Hello hello(ByteBuf buffer) {
        int version = buffer.readUnsignedByte();
        if (version != VERSION) {
            throw new CorruptedFrameException(
                    "it uses version %s, this node %s".formatted(version, VERSION));
        }
        return new Hello(text(buffer), text(buffer), text(buffer), text(buffer));
    }

    private static String text(ByteBuf buffer) {
        int length = buffer.readUnsignedShort();
        if (length > MAX_TEXT_BYTES) {
            throw new CorruptedFrameException("a text of %s bytes is too long".formatted(length));
        }
        return buffer.readString(length, StandardCharsets.UTF_8);
    }

    private static Bytes rest(ByteBuf buffer) {
        byte[] bytes = new byte[buffer.readableBytes()];
        buffer.readBytes(bytes);
        return Bytes.wrap(bytes);
    }
}
