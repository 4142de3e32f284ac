package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.OffsetRange;

final class SealedStoreTest {

    private static final OffsetRange OFFSETS = new OffsetRange(5, 90);

    private final Path file;
    private final List<Long> positions = new ArrayList<>();

    SealedStoreTest(@TempDir Path directory) throws IOException {
        file = directory.resolve(SealedStore.NAME);
        try (SealedStore.Writer writer = SealedStore.Writer.create(file)) {
            for (String value : List.of("one", "", "three")) {
                positions.add(writer.append(Bytes.utf8(value)));
            }
            writer.seal(OFFSETS, Bytes.utf8("summary"));
        }
    }

    private OffsetRange verify(byte[] bytes) throws IOException {
        return SealedStore.verify(new ByteArrayInputStream(bytes), bytes.length, file);
    }

    @Test
    void readsEachValueAtItsPosition() throws IOException {
        try (SealedStore store = SealedStore.open(file)) {
            assertThat(store.offsets()).isEqualTo(OFFSETS);
            assertThat(store.size()).isEqualTo(Files.size(file));
            assertThat(positions)
                    .startsWith(SealedStore.START, SealedStore.START + SealedStore.OVERHEAD + 3);
            assertThat(store.read(positions.get(0)).toUtf8()).isEqualTo("one");
            assertThat(store.read(positions.get(1)).toUtf8()).isEmpty();
            assertThat(store.read(positions.get(2)).toUtf8()).isEqualTo("three");
            assertThat(store.read(store.summaryPosition()).toUtf8()).isEqualTo("summary");
        }
    }

    @Test
    void readsNothingWhereNoValueBegins() throws IOException {
        try (SealedStore store = SealedStore.open(file)) {
            for (long position :
                    List.of(0L, SealedStore.START + 1, store.size() - 1, store.size())) {
                assertThatThrownBy(() -> store.read(position))
                        .isInstanceOf(CorruptLogException.class)
                        .hasMessageContaining("position " + position);
            }
        }
    }

    @Test
    void losesOnlyTheValueThatIsCorrupt() throws IOException {
        LogFixture.flip(file, (int) SealedStore.START + SealedStore.OVERHEAD);

        try (SealedStore store = SealedStore.open(file)) {
            assertThatThrownBy(() -> store.read(SealedStore.START))
                    .isInstanceOf(CorruptLogException.class);
            assertThat(store.read(positions.get(2)).toUtf8()).isEqualTo("three");
        }
    }

    @Test
    void doesNotOpenWithoutItsWholeTrailer() throws IOException {
        LogFixture.resize(file, (int) Files.size(file) - 1);

        assertThatThrownBy(() -> SealedStore.open(file)).isInstanceOf(CorruptLogException.class);
    }

    @Test
    void releasesItsFile() throws IOException {
        SealedStore store = SealedStore.open(file);

        store.close();

        assertThatThrownBy(() -> store.read(SealedStore.START))
                .isInstanceOf(ClosedChannelException.class);
    }

    @Test
    void verifiesEveryByteOfACopy() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        assertThat(verify(whole)).isEqualTo(OFFSETS);

        for (int at = (int) SealedStore.START; at < whole.length; at++) {
            byte[] flipped = whole.clone();
            flipped[at] ^= 1;
            assertThatThrownBy(() -> verify(flipped), "byte %s", at)
                    .isInstanceOf(CorruptLogException.class);
        }
    }

    @Test
    void rejectsACopyThatIsCutAnywhere() throws IOException {
        byte[] whole = Files.readAllBytes(file);

        for (int size = 0; size < whole.length; size++) {
            byte[] cut = Arrays.copyOf(whole, size);
            assertThatThrownBy(() -> verify(cut), "%s bytes", size)
                    .isInstanceOf(CorruptLogException.class);
        }
    }
}
