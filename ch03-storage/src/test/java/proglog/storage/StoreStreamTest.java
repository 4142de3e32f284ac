package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.CorruptLogException;

final class StoreStreamTest {

    private static final long LOG = 0x2a;
    private static final Path NAME = Path.of("copy");

    private static byte[] store(RawFrame... frames) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(new StoreHeader(7, LOG, 3).encode());
        for (RawFrame frame : frames) {
            bytes.writeBytes(frame.encode());
        }
        return bytes.toByteArray();
    }

    private static StoreStream open(byte[] bytes) throws IOException {
        return StoreStream.open(new ByteArrayInputStream(bytes), bytes.length, NAME);
    }

    private static List<String> batch(StoreStream stream) throws IOException {
        List<String> records = new ArrayList<>();
        stream.readBatch(record -> records.add(record.offset() + " " + record.value().toUtf8()));
        return records;
    }

    @Test
    void knowsItsOriginFromTheHeaderAlone() throws IOException {
        StoreStream stream = open(store());

        assertThat(stream.origin()).isEqualTo("log 0x000000000000002a, epoch 3");
        assertThat(stream.nextOffset()).isEqualTo(7);
    }

    @Test
    void readsABatchOfSeveralFramesAtOnce() throws IOException {
        byte[] bytes =
                store(
                        RawFrame.of(LOG, 7, "a", "b").withMore(1),
                        RawFrame.of(LOG, 9, "c"),
                        RawFrame.of(LOG, 10));
        StoreStream stream = open(bytes);

        assertThat(batch(stream)).containsExactly("7 a", "8 b", "9 c");
        assertThat(batch(stream)).as("the sync marker").isEmpty();
        assertThat(stream.nextOffset()).isEqualTo(10);
        assertThat(stream.position()).isEqualTo(bytes.length);
    }

    @Test
    void rejectsABatchWithoutItsLastFrame() throws IOException {
        StoreStream stream = open(store(RawFrame.of(LOG, 7, "a").withMore(1)));

        assertThatThrownBy(() -> batch(stream))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("0 bytes before the end");
    }

    @Test
    void rejectsAFrameOfAnotherOffsetOrLog() {
        assertThatThrownBy(() -> batch(open(store(RawFrame.of(LOG, 8, "a")))))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("the records from offset 7 on");
        assertThatThrownBy(() -> batch(open(store(RawFrame.of(LOG + 1, 7, "a")))))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("a valid checksum");
    }

    @Test
    void failsIfTheInputIsShorterThanItsSize() throws IOException {
        byte[] bytes = store(RawFrame.of(LOG, 7, "a"));
        StoreStream stream =
                StoreStream.open(
                        new ByteArrayInputStream(bytes, 0, bytes.length - 1), bytes.length, NAME);

        assertThatThrownBy(() -> batch(stream)).isInstanceOf(EOFException.class);
    }

    @Test
    void rejectsRecordsThatDoNotFillTheirFrame() throws IOException {
        assertThat(batch(open(store(RawFrame.of(LOG, 7, "a", ""))))).containsExactly("7 a", "8 ");

        for (int length : new int[] {-1, 0, 2}) {
            byte[] bytes = store(RawFrame.of(LOG, 7, "a"));
            ByteBuffer frame =
                    ByteBuffer.wrap(bytes).putInt(StoreHeader.BYTES + Frame.OVERHEAD_BYTES, length);
            frame.putInt(
                    StoreHeader.BYTES + Frame.CHECKSUM_AT,
                    new Checksum(LOG).of(bytes, StoreHeader.BYTES));

            assertThatThrownBy(() -> batch(open(bytes)), "length %s", length)
                    .isInstanceOf(CorruptLogException.class)
                    .hasMessageContaining("the records from offset 7 on");
        }
    }
}
