package proglog.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

/// Any bytes on a link are frames, each made of exactly the bytes read for it, and then a failure.
final class LinkFramesFuzzTest {

    @FuzzTest(maxDuration = "2m")
    void readsFramesOrRefusesThem(byte[] bytes) {
        ByteBuffer wire = ByteBuffer.wrap(bytes);
        LinkFrames frames =
                new LinkFrames((target, _) -> {
                    if (target.remaining() > wire.remaining()) {
                        throw new EOFException();
                    }
                    int count = target.remaining();
                    target.put(bytes, wire.position(), count);
                    wire.position(wire.position() + count);
                });

        assertThrows(
                IOException.class,
                () -> {
                    while (true) {
                        int begin = wire.position();
                        PeerLink.Frame frame = frames.next();
                        int data = wire.position() - frame.data().remaining();
                        assertEquals(wire.slice(begin, data - begin), LinkFrames.beginning(frame));
                        assertEquals(wire.slice(data, wire.position() - data), frame.data());
                    }
                });
    }
}
