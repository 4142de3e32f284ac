package proglog.grpc.cli;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/// Text in UTF-16, read as UTF-8. Malformed text fails with an `IllegalArgumentException`. Not
/// thread-safe.
///
/// It passes on what has arrived. Commons IO's `BOMInputStream` and `ReaderInputStream` wait for
/// more, which would delay a typed line.
final class Utf8Input extends InputStream {

    private static final int BLOCK = 256 * 1024;

    private final Reader in;
    private final CharBuffer text = CharBuffer.allocate(BLOCK);
    private ByteBuffer utf8 = ByteBuffer.allocate(0);

    private Utf8Input(InputStream in) {
        this.in = new InputStreamReader(in, StandardCharsets.UTF_16.newDecoder());
    }

    /// `in` without its byte-order mark, and in UTF-8. Without a mark its bytes stay as they are.
    static InputStream of(InputStream in) throws IOException {
        InputStream stream = new BufferedInputStream(in);
        stream.mark(3);
        int first = stream.read();
        if (first == 0xEF && stream.read() == 0xBB && stream.read() == 0xBF) {
            return stream;
        }
        boolean isUtf16 =
                (first == 0xFF && stream.read() == 0xFE)
                        || (first == 0xFE && stream.read() == 0xFF);
        stream.reset(); // the decoder takes the byte order from the mark
        return isUtf16 ? new Utf8Input(stream) : stream;
    }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(utf8.get()) : -1;
    }

    @Override
    public int read(byte[] target, int at, int most) throws IOException {
        if (!fill()) {
            return -1;
        }
        int length = Math.min(most, utf8.remaining());
        utf8.get(target, at, length);
        return length;
    }

    // Returns false at the end of the text. The reader never splits a surrogate pair.
    private boolean fill() throws IOException {
        try {
            if (!utf8.hasRemaining() && in.read(text.clear()) > 0) {
                utf8 = StandardCharsets.UTF_8.encode(text.flip());
            }
            return utf8.hasRemaining();
        } catch (CharacterCodingException malformed) {
            throw new IllegalArgumentException(
                    "the input has the byte-order mark of UTF-16, but this line or a later one is"
                            + " not valid in that encoding; save it as UTF-8",
                    malformed);
        }
    }
}
