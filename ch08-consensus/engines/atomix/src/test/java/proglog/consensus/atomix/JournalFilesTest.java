package proglog.consensus.atomix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.atomix.protocols.raft.storage.log.RaftLog;
import io.atomix.protocols.raft.storage.log.entry.InitializeEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.CorruptLogException;

/// The check of a journal's segments before Atomix opens them.
final class JournalFilesTest {

    private static final int ENTRIES = 300;

    @TempDir private Path folder;

    @BeforeEach
    void write() throws IOException {
        try (RaftLog log = open()) {
            for (int i = 0; i < ENTRIES; i++) {
                log.writer().append(new InitializeEntry(1, i));
            }
        }
        JournalFiles files = new JournalFiles(folder, JournalDisk.LOCAL);
        files.open();
        files.sync();
        assertThat(folder.resolve("raft-4.log")).exists();
    }

    private RaftLog open() {
        return RaftLog.builder()
                .withName("raft")
                .withDirectory(folder.toFile())
                .withNamespace(AtomixRaft.NAMESPACE)
                .withMaxEntrySize(256)
                .withMaxSegmentSize(1024)
                .build();
    }

    private void damage(String segment) throws IOException {
        Path file = folder.resolve(segment);
        byte[] bytes = Files.readAllBytes(file);
        bytes[100] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void opensACompleteJournal() throws IOException {
        new JournalFiles(folder, JournalDisk.LOCAL).open();

        try (RaftLog log = open()) {
            assertThat(log.writer().getLastIndex()).isEqualTo(ENTRIES);
        }
    }

    /// Atomix would delete the later segments, with acknowledged entries.
    @Test
    void refusesDamageToASyncedSegment() throws IOException {
        damage("raft-2.log");

        assertThatThrownBy(() -> new JournalFiles(folder, JournalDisk.LOCAL).open())
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("raft-3.log: expected entries from ");
    }

    @Test
    void takesADamagedEndForATornWrite() throws IOException {
        String last = "raft-%s.log".formatted(Files.readString(folder.resolve("whole")).strip());
        damage(last);

        new JournalFiles(folder, JournalDisk.LOCAL).open();

        try (RaftLog log = open()) {
            assertThat(log.writer().getLastIndex()).isLessThan(ENTRIES);
        }
    }
}
