package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.OffsetOutOfRangeException;

/// The log has three segments of three entries, and each entry has two records.
final class EntrySearchTest {

    private static final int VERSION = 0;
    private static final int RECORD_COUNT = 5; // its lowest byte
    private static final int PAYLOAD = EntryHeader.BYTES + 10;

    private final Path directory;
    private final RaftLog log;

    EntrySearchTest(@TempDir Path directory) {
        this.directory = directory;
        this.log = Logs.open(directory);
        fill(2);
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void findsEachOffsetAndTheEndByHeadersAlone() throws IOException {
        corruptAllPayloads();

        for (long offset = 0; offset <= 18; offset++) {
            assertThat(log.indexOf(offset)).isEqualTo(offset / 2 + 1);
        }
    }

    @Test
    void findsOffsetsByHeadersWhileTheLastSegmentIsEmpty() throws IOException {
        log.files().roll();
        corruptAllPayloads();

        assertThat(log.indexOf(17)).isEqualTo(9);
    }

    @Test
    void searchesTheNewHeadersAfterATruncation() throws IOException {
        log.tail().clear(log.nextIndex());
        assertThat(log.indexOf(0)).isEqualTo(1);

        log.truncateSuffix(1);
        fill(5);
        corruptAllPayloads();

        for (long offset = 0; offset < 45; offset++) {
            assertThat(log.indexOf(offset)).isEqualTo(offset / 5 + 1);
        }
    }

    @Test
    void aReaderContinuesWhereItStoppedUnlessTheLogHasChanged() {
        log.tail().clear(log.nextIndex());
        try (var reader = log.from(3)) {
            assertThat(reader.next().firstOffset()).isEqualTo(4);
        }
        assertThat(log.indexOf(4)).isEqualTo(3);
        assertThat(log.indexOf(6)).isEqualTo(4);

        log.truncateSuffix(1);
        assertThat(log.indexOf(6)).isEqualTo(log.nextIndex());
        fill(5);
        log.tail().clear(log.nextIndex());
        assertThat(log.indexOf(4)).isEqualTo(1);
        assertThat(log.indexOf(6)).isEqualTo(2);
    }

    @Test
    void rejectsADeletedOffsetWhoseEntryIsStillCached() {
        log.files().truncatePrefix(7);

        assertThat(log.indexOf(12)).isEqualTo(7);
        assertThatThrownBy(() -> log.indexOf(11))
                .isInstanceOf(OffsetOutOfRangeException.class)
                .hasMessage("offset 11 is outside [12, 18)");
        assertThat(log.term(6)).isZero();
    }

    @Test
    void findsTheEndOnlyOfTermsThatHaveEntries() {
        log.truncateSuffix(2);
        Logs.append(log, 4, 2);
        EntrySearch search = new EntrySearch(log);

        assertThat(search.endOf(1)).isEmpty();
        assertThat(search.endOf(2).map(LogEnd::nextIndex)).contains(2L);
        assertThat(search.endOf(3)).isEmpty();
        assertThat(search.endOf(4).map(LogEnd::nextIndex)).contains(4L);
    }

    @Test
    void anEntryNotWrittenYetHasNoFirstOffset() {
        assertThatThrownBy(() -> log.firstOffset(10)).isInstanceOf(OffsetOutOfRangeException.class);
    }

    @Test
    void aCorruptLastEntryBeginsWhereTheEntryBeforeItEnds() throws IOException {
        corrupt(9, RECORD_COUNT);

        assertThat(log.firstOffset(9)).isEqualTo(16);
    }

    @Test
    void aCorruptFirstEntryKeepsItsOffsetIfTheNextEntryConfirmsIt() throws IOException {
        log.files().truncatePrefix(4);
        corrupt(4, PAYLOAD);

        assertThat(log.firstOffset(4)).isEqualTo(6);
    }

    @Test
    void recordsCountAsDeletedIfTheNextEntryContradictsTheirHeader() throws IOException {
        log.files().truncatePrefix(4);
        corrupt(4, RECORD_COUNT);

        assertThat(log.firstOffset(4)).isEqualTo(8);
    }

    @Test
    void recordsCountAsDeletedIfTheirHeaderCannotBeDecoded() throws IOException {
        log.files().truncatePrefix(4);
        corrupt(4, VERSION);

        assertThat(log.firstOffset(4)).isEqualTo(8);
    }

    private void fill(int recordsPerEntry) {
        for (int index = 1; index <= 9; index++) {
            if (index == 4 || index == 7) {
                log.files().roll();
            }
            log.append(List.of(Logs.data(index, 2, recordsPerEntry, index, 60)));
        }
    }

    private void corruptAllPayloads() throws IOException {
        for (int index = 1; index <= 9; index++) {
            corrupt(index, PAYLOAD);
        }
    }

    /// Inverts one byte of an entry on the disk, and evicts all entries from memory.
    private void corrupt(long index, int byteOfEntry) throws IOException {
        byte[] value = log.entry(index).value().toByteArray();
        Path store = LogFiles.current(directory).resolve(storeOf(index));
        int start =
                Files.readString(store, StandardCharsets.ISO_8859_1)
                        .indexOf(new String(value, StandardCharsets.ISO_8859_1));
        assertThat(start).isPositive();
        try (RandomAccessFile file = new RandomAccessFile(store.toFile(), "rw")) {
            file.seek((long) start + byteOfEntry);
            file.write(~value[byteOfEntry]);
        }
        log.tail().clear(log.nextIndex());
    }

    private static String storeOf(long index) {
        return "0".repeat(19) + (index - (index - 1) % 3) + ".store";
    }
}
