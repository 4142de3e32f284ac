package proglog.topics.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Bytes;

final class SupersededTest {

    @TempDir Path scratch;

    // A table of 16 slots holds 12 keys, so 2,000 keys are spilled twice.
    @ParameterizedTest
    @CsvSource({"1, 16", "11, 16", "200, 16", "2000, 16", "2000, 262144"})
    void findsWhatAMapFindsHoweverOftenTheTableIsSpilled(int keys, int slots) throws IOException {
        Random random = new Random(keys);
        Map<Integer, Long> latest = new HashMap<>();
        try (Superseded superseded = new Superseded(scratch, 3L * keys, slots, () -> {})) {
            for (long number = 0; number < 3L * keys; number++) {
                int key = random.nextInt(keys);
                latest.put(key, number);
                superseded.add(number, Bytes.utf8("key " + key));
            }
            superseded.finish();
            superseded.verify();

            assertThat(
                            LongStream.range(0, 3L * keys)
                                    .filter(number -> !superseded.contains(number))
                                    .boxed()
                                    .toList())
                    .isEqualTo(latest.values().stream().sorted().toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bits", "keys-0-*"})
    void noticesAFlippedBitInItsFiles(String name) throws IOException {
        try (Superseded superseded = new Superseded(scratch, 100, 16, () -> {})) {
            for (long number = 0; number < 100; number++) {
                superseded.add(number, Bytes.utf8("key " + number));
            }
            try (var found = Files.newDirectoryStream(scratch, name);
                    var file = new RandomAccessFile(found.iterator().next().toFile(), "rw")) {
                int first = file.read();
                file.seek(0);
                file.write(first ^ 1);
            }
            superseded.finish();

            assertThatThrownBy(superseded::verify).hasMessageContaining("were corrupted");
        }
    }
}
