package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The damage is one bit, far from the end of the log, and is taken back.
final class FlippedBitTest {

    @Test
    void changesOneBitOfTheNewestSegmentThatHasEnoughEntries(@TempDir Path data)
            throws IOException {
        byte[] sound = new byte[100_000];
        Arrays.fill(sound, (byte) 'x');
        Path log = Files.createDirectory(data.resolve("log"));
        Files.write(log.resolve("1.store"), sound);
        Path recent = Files.write(log.resolve("2.store"), sound);
        Files.write(log.resolve("3.store"), new byte[100_000]);

        try (FlippedBit _ = FlippedBit.in(data, new Random(1))) {
            byte[] damaged = Files.readAllBytes(recent);
            int position = Arrays.mismatch(sound, damaged);
            assertThat(position).isBetween(25_000, 50_000);
            assertThat(Integer.bitCount((damaged[position] ^ 'x') & 0xff)).isOne();
        }

        assertThat(recent).hasBinaryContent(sound);
    }
}
