package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.LogCursor;

final class LentMemoryTest {

    @TempDir private Path directory;
    private final List<byte[]> lent = new ArrayList<>();

    // As from a pool: in the middle of an array that has been used before.
    private ByteBuffer lend(int bytes) {
        byte[] array = new byte[bytes + 20];
        Arrays.fill(array, (byte) 0x55);
        lent.add(array);
        return ByteBuffer.wrap(array, 7, bytes).slice();
    }

    @Test
    void readsFramesOfAnySizeAcrossSegmentsIntoTheLentMemory()
            throws IOException, InterruptedException {
        Random random = new Random(1);
        List<Bytes> values = new ArrayList<>();
        try (SegmentedLog log = SegmentedLog.open(directory, SegmentedLogConfig.defaults())) {
            for (int batch = 0; batch < 30; batch++) {
                for (int i = 0; i < 10; i++) {
                    byte[] value = new byte[1 + random.nextInt(1 << random.nextInt(19))];
                    random.nextBytes(value);
                    values.add(Bytes.wrap(value));
                }
                var _ = log.append(values.subList(values.size() - 10, values.size()));
                if (batch % 10 == 5) {
                    log.roll();
                }
            }

            List<Bytes> read = new ArrayList<>();
            try (LogCursor cursor = log.follow(3, this::lend)) {
                while (cursor.isReady()) {
                    read.add(cursor.next().value());
                }
            }

            assertThat(read).isEqualTo(values.subList(3, values.size()));
            assertThat(read)
                    .allMatch(value -> value.shareWith((array, _, _) -> lent.contains(array)));
        }
    }

    @Test
    void reportsAFlippedBit() throws IOException, InterruptedException {
        try (SegmentedLog log = SegmentedLog.open(directory, SegmentedLogConfig.defaults())) {
            var _ = log.append(Bytes.utf8("whole"));
            var _ = log.append(Bytes.wrap(new byte[10_000]));
            try (Stream<Path> files = Files.list(directory);
                    RandomAccessFile store =
                            new RandomAccessFile(
                                    files.filter(file -> file.toString().endsWith(".store"))
                                            .findFirst()
                                            .orElseThrow()
                                            .toFile(),
                                    "rw")) {
                store.seek(5_000);
                store.write(1);
            }

            try (LogCursor cursor = log.follow(0, this::lend)) {
                assertThat(cursor.next().value()).isEqualTo(Bytes.utf8("whole"));
                assertThatThrownBy(cursor::next).isInstanceOf(CorruptLogException.class);
            }
        }
    }
}
