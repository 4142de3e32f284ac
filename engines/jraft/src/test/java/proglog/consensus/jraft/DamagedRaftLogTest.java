package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.CorruptLogException;

/// One byte after the other changes in the first segment of an open log.
final class DamagedRaftLogTest {

    private static final int RECORDS = 8;

    @Test
    void findsEachRecordOrReportsDamage(@TempDir Path directory) throws IOException {
        try (RaftLog log = Logs.open(directory)) {
            for (int i = 0; i < 40; i++) {
                Logs.append(log, 1, 1);
            }
        }
        int reported = 0;

        try (RaftLog log = Logs.open(directory);
                RandomAccessFile file =
                        new RandomAccessFile(firstStore(directory).toFile(), "rw")) {
            for (int position = 0; position < file.length(); position++) {
                invert(file, position);
                for (int offset = 0; offset < RECORDS; offset++) {
                    try {
                        assertThat(log.read(log.indexOf(offset)).firstOffset())
                                .as("with byte %s changed", position)
                                .isEqualTo(offset);
                    } catch (CorruptLogException _) {
                        reported++;
                    }
                }
                invert(file, position);
            }
        }

        assertThat(reported).isGreaterThan(RECORDS * EntryHeader.BYTES);
    }

    private static Path firstStore(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".store"))
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    private static void invert(RandomAccessFile file, int position) throws IOException {
        file.seek(position);
        int inverted = ~file.read();
        file.seek(position);
        file.write(inverted);
    }
}
