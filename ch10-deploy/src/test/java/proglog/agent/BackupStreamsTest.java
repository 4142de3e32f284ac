package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The streams through which the files of a backup pass.
final class BackupStreamsTest {

    @Test
    void chunksAreReadAsOneStream() throws IOException {
        Iterator<byte[]> chunks =
                List.of(new byte[] {-1}, new byte[0], new byte[] {1, 2}).iterator();
        try (InputStream in = new ChunkStream(() -> ByteBuffer.wrap(chunks.next()))) {
            assertThat(in.read()).isEqualTo(255);
            assertThat(in.readNBytes(2)).containsExactly(1, 2);
            assertThat(in.read(new byte[1], 0, 0)).as("asks for no further chunk").isZero();
        }
    }

    @Test
    void anObserverSeesEveryByteUpToTheLimit() throws IOException {
        InputStream source = new ByteArrayInputStream(new byte[] {0, -1, 2, 3, 4});
        ByteArrayOutputStream seen = new ByteArrayOutputStream();
        try (ObservedInput in = new ObservedInput(source, 4, seen::write)) {
            assertThat(List.of(in.read(), in.read())).containsExactly(0, 255);
            in.skipRest();

            assertThat(in.read()).isEqualTo(-1);
            assertThat(in.read(new byte[1], 0, 0)).isZero();
            assertThat(seen.toByteArray()).containsExactly(0, -1, 2, 3);
            assertThat(source.read()).isEqualTo(4);
        }
    }
}
