package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The search for an intact frame after the invalid one at position 32, whose first offset is 10.
final class TornWriteCheckTest {

    private static final long LOG = 7;
    private static final int DAMAGED = StoreHeader.BYTES;
    private static final int WINDOW_BYTES = 1024 * 1024;

    @TempDir private Path directory;

    // Searches a store that has only zeros before `frame`.
    private long witness(int position, byte[] frame) throws IOException {
        try (Store store =
                Store.create(
                        new LocalDisk(),
                        new SegmentFiles(directory, 10),
                        new StoreHeader(10, LOG, 0))) {
            store.append(ByteBuffer.allocate(position - DAMAGED));
            store.append(ByteBuffer.wrap(frame));
            return TornWriteCheck.witness(store, DAMAGED, 10);
        }
    }

    private static byte[] marker(long offset, long synced) {
        return RawFrame.of(LOG, offset).withTime(0, synced).encode();
    }

    @Test
    void findsAFrameAtTheEdgesOfItsWindow() throws IOException {
        int first = DAMAGED + 1;
        for (int position :
                new int[] {
                    first, first + WINDOW_BYTES - 1, first + WINDOW_BYTES, first + WINDOW_BYTES + 1
                }) {
            assertThat(witness(position, marker(10, position))).isEqualTo(position);
        }
    }

    @Test
    void takesOnlyAFrameThatWasWrittenAfterTheSync() throws IOException {
        assertThat(witness(100, marker(11, DAMAGED + 1))).isEqualTo(100);
        assertThat(witness(100, marker(11, DAMAGED))).isEqualTo(-1);
        assertThat(witness(100, marker(11, 101))).isEqualTo(-1);
    }

    @Test
    void takesOnlyAnOffsetThatCanFollow() throws IOException {
        assertThat(witness(100, marker(9, 100))).isEqualTo(-1);
        assertThat(witness(100, marker(10 + 100 - DAMAGED, 100))).isEqualTo(100);
        assertThat(witness(100, marker(10 + 100 - DAMAGED + 1, 100))).isEqualTo(-1);
    }

    @Test
    void takesNoFrameOfAnotherLog() throws IOException {
        assertThat(witness(100, RawFrame.of(LOG + 1, 11).withTime(0, 100).encode())).isEqualTo(-1);
    }
}
