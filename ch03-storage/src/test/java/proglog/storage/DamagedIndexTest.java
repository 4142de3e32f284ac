package proglog.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Whatever happens to an index, the log has the same content.
final class DamagedIndexTest {

    private static final long[] BASES = {0, 3, 6}; // the last one is active
    private static final SegmentedLogConfig CONFIG =
            SegmentedLogConfig.defaults().withSegments(100_000, 3 * Index.ENTRY_BYTES);
    private static final List<String> CONTENTS =
            List.of("aa", "ab", "ac", "ba", "bb", "bc", "ca", "cb");

    private final Path directory;
    private final Path copy;

    DamagedIndexTest(@TempDir Path directory, @TempDir Path copy) {
        this.directory = directory;
        this.copy = copy;
    }

    @BeforeEach
    void write() throws IOException {
        try (SegmentedLog log = open(directory)) {
            LogFixture.append(log, CONTENTS.toArray(String[]::new));
            assertThat(log.segments()).hasSize(BASES.length);
        }
        LogFixture.copy(directory, copy);
    }

    @Test
    void isRebuiltWhenItIsDeleted() throws IOException {
        for (long base : BASES) {
            Files.delete(LogFixture.index(copy, base));
            isTheSame("deleted " + base);
        }
        for (long base : BASES) {
            Files.delete(LogFixture.index(copy, base));
        }
        isTheSame("deleted all");
    }

    @Test
    void isRebuiltWhenItIsTooShort() throws IOException {
        for (long base : BASES) {
            Path index = LogFixture.index(copy, base);
            int size = (int) Files.size(index);
            for (int cut = 0; cut < size; cut++) {
                LogFixture.resize(index, cut);
                isTheSame(base + " cut to " + cut);
            }
        }
    }

    @Test
    void isRebuiltWhenItIsTooLong() throws IOException {
        for (long base : BASES) {
            Path index = LogFixture.index(copy, base);
            int size = (int) Files.size(index);
            for (int more : new int[] {1, 11, 12, 13, 48, 5000}) {
                LogFixture.resize(index, size + more);
                isTheSame(base + " padded by " + more);
            }
        }
    }

    @Test
    void isRebuiltWhenAByteIsDamaged() throws IOException {
        for (long base : BASES) {
            Path index = LogFixture.index(copy, base);
            int size = (int) Files.size(index);
            for (int position = 0; position < size; position++) {
                LogFixture.flip(index, position);
                isTheSame(base + " flipped at " + position);
            }
        }
    }

    @Test
    void isRebuiltWhenItBelongsToAnotherSegment() throws IOException {
        Path first = LogFixture.index(copy, 0);
        Path second = LogFixture.index(copy, 3);
        assertThat(Files.size(first))
                .as("each has the size for the other store")
                .isEqualTo(Files.size(second));
        byte[] bytes = Files.readAllBytes(first);
        Files.copy(second, first, StandardCopyOption.REPLACE_EXISTING);
        Files.write(second, bytes);

        isTheSame("exchanged");
    }

    @Test
    void isRebuiltWhenItBelongsToAnotherLog() throws IOException {
        Path other = copy.resolve("other");
        try (SegmentedLog log = open(other)) {
            LogFixture.append(log, CONTENTS.toArray(String[]::new));
        }
        for (long base : BASES) {
            Files.copy(
                    LogFixture.index(other, base),
                    LogFixture.index(copy, base),
                    StandardCopyOption.REPLACE_EXISTING);
            isTheSame("another log's " + base);
        }
    }

    @Test
    void isRebuiltWhenItIsGarbage() throws IOException {
        for (long base : BASES) {
            for (int seed = 0; seed < 20; seed++) {
                byte[] garbage = new byte[new Random(seed).nextInt(200)];
                new Random(seed).nextBytes(garbage);
                Files.write(LogFixture.index(copy, base), garbage);
                isTheSame("garbage of seed " + seed);
            }
        }
    }

    @Test
    void isRebuiltAsItWas() throws IOException {
        for (long base : BASES) {
            byte[] was = Files.readAllBytes(LogFixture.index(copy, base));
            Files.delete(LogFixture.index(copy, base));
            isTheSame("deleted " + base);

            assertThat(Files.readAllBytes(LogFixture.index(copy, base))).isEqualTo(was);
        }
    }

    private void isTheSame(String what) {
        try (SegmentedLog log = open(copy)) {
            assertThat(LogFixture.contents(log)).as(what).isEqualTo(CONTENTS);
        }
    }

    private static SegmentedLog open(Path directory) {
        return SegmentedLog.open(
                FaultyDisk.volatileDisk(),
                directory,
                CONFIG,
                InstantSource.system(),
                StorageListener.NONE);
    }
}
