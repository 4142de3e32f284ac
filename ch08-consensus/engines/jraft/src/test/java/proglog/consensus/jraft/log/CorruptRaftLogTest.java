package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.CorruptLogException;

/// One byte after the other changes in the first segment of an open log.
final class CorruptRaftLogTest {

    private static final int RECORDS = 8;

    @Test
    void findsEachRecordOrReportsDamage(@TempDir Path directory) throws IOException {
        AtomicInteger reported = new AtomicInteger();

        withEachByteChanged(
                directory,
                (log, position) -> {
                    for (int offset = 0; offset < RECORDS; offset++) {
                        try {
                            assertThat(log.read(log.indexOf(offset)).firstOffset())
                                    .as("with byte %s changed", position)
                                    .isEqualTo(offset);
                        } catch (CorruptLogException _) {
                            reported.incrementAndGet();
                            assertThat(isDamaged(log, offset + 1))
                                    .as("the entry of offset %s, byte %s changed", offset, position)
                                    .isTrue();
                        }
                    }
                });

        assertThat(reported).hasValueGreaterThan(RECORDS * EntryHeader.BYTES);
    }

    @Test
    void knowsTheOffsetAndFindsTheTimeOfEachEntryDespiteDamage(@TempDir Path directory)
            throws IOException {
        withEachByteChanged(
                directory,
                (log, position) -> {
                    for (int index = 1; index <= RECORDS; index++) {
                        boolean followsDamage = index > 1 && isDamaged(log, index - 1);
                        assertThat(log.firstOffset(index))
                                .as("with byte %s changed", position)
                                .isEqualTo(index - 1);
                        assertThat(log.indexAt(index))
                                .as("with byte %s changed", position)
                                .isEqualTo(followsDamage ? index - 1 : index);
                    }
                });
    }

    private static boolean isDamaged(RaftLog log, long index) {
        return catchThrowable(() -> log.read(index)) instanceof CorruptLogException;
    }

    private static void withEachByteChanged(Path directory, ObjIntConsumer<RaftLog> check)
            throws IOException {
        try (RaftLog log = Logs.open(directory)) {
            for (int i = 0; i < 40; i++) {
                Logs.append(log, 1, 1);
            }
        }
        try (RaftLog log = Logs.open(directory);
                RandomAccessFile file =
                        new RandomAccessFile(firstStore(directory).toFile(), "rw")) {
            for (int position = 0; position < file.length(); position++) {
                invert(file, position);
                check.accept(log, position);
                invert(file, position);
            }
        }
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
