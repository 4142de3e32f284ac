package proglog.agent;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/// A stream without an end, which asks for the next chunk when its reader needs it. Not
/// thread-safe.
final class ChunkStream extends InputStream {

    /// Where the chunks come from.
    @FunctionalInterface
    interface Source {

        /// The next chunk. Fails if there is none.
        ByteBuffer next() throws IOException;
    }

    private final Source source;
    private ByteBuffer chunk = ByteBuffer.allocate(0);

    ChunkStream(Source source) {
        this.source = source;
    }

    @Override
    public int read() throws IOException {
        return chunk().get() & 0xff;
    }

    @Override
    public int read(byte[] target, int from, int count) throws IOException {
        if (count == 0) {
            return 0;
        }
        int read = Math.min(count, chunk().remaining());
        chunk.get(target, from, read);
        return read;
    }

    private ByteBuffer chunk() throws IOException {
        while (!chunk.hasRemaining()) {
            chunk = source.next();
        }
        return chunk;
    }
}
