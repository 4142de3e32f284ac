package proglog.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/// Accepts both TLS and plaintext on one port, and decides by the first byte of a connection: a TLS
/// handshake begins with the byte 22, an HTTP request with a letter. For one thread only: the
/// connection's event loop.
final class OptionalTls extends ByteToMessageDecoder {

    private static final int HANDSHAKE = 22; // RFC 8446, 5.1

    private final Entrance entrance;

    OptionalTls(Entrance entrance) {
        this.entrance = entrance;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf bytes, List<Object> out) {
        if (bytes.getByte(bytes.readerIndex()) == HANDSHAKE) {
            context.pipeline().replace(this, null, entrance.handler());
        } else {
            context.pipeline().remove(this);
        }
    }
}
