package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.Deadline;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.consensus.CommandLog;
import proglog.consensus.StoredEntry;
import proglog.consensus.TestNode;
import proglog.storage.SealedStore;
import proglog.storage.SegmentInfo;

/// Entries with the offsets and times of their records, on the disk.
final class RaftLogTest {

    private final Path directory;

    RaftLogTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private static List<Long> terms(RaftLog log) {
        List<Long> terms = new ArrayList<>();
        for (long index = log.firstIndex(); index < log.nextIndex(); index++) {
            terms.add(log.term(index));
        }
        return terms;
    }

    @Test
    void beginsWithIndexOneAndOffsetZero() {
        try (RaftLog log = Logs.open(directory)) {
            assertThat(log.firstIndex()).isEqualTo(1);
            assertThat(log.nextIndex()).isEqualTo(1);
            assertThat(log.nextOffset()).isZero();
            assertThat(log.term(0)).isZero();
            assertThat(log.term(1)).isZero();
        }
    }

    @Test
    void storesOffsetsAndTimesWithTheCommands() {
        try (RaftLog log = Logs.open(directory)) {
            log.append(
                    List.of(
                            Logs.noOp(1, 3),
                            Logs.data(2, 3, 2, 100, 10),
                            Logs.configuration(3, 3, "a:1"),
                            Logs.data(4, 4, 5, 200, 10)));

            assertThat(log.read(1)).extracting(StoredEntry::firstOffset).isEqualTo(0L);
            StoredEntry second = log.read(2);
            assertThat(second.term()).isEqualTo(3);
            assertThat(second.records()).isEqualTo(2);
            assertThat(second.firstOffset()).isZero();
            assertThat(second.timeNanos()).isEqualTo(100);
            assertThat(second.command().toByteArray()).isEqualTo(Logs.command(2, 100, 10));
            StoredEntry third = log.read(3);
            assertThat(third.firstOffset()).isEqualTo(2);
            assertThat(third.records()).isZero();
            assertThat(third.timeNanos()).isEqualTo(100);
            assertThat(third.command().isEmpty()).isTrue();
            assertThat(log.read(4).firstOffset()).isEqualTo(2);
            assertThat(log.nextOffset()).isEqualTo(7);
        }
    }

    @Test
    void listsItsFiles() {
        try (RaftLog log = Logs.open(directory)) {
            Logs.append(log, 1, 3);

            assertThat(log.segments())
                    .singleElement()
                    .returns(new OffsetRange(1, 4), SegmentInfo::offsets)
                    .returns(true, segment -> segment.bytes() > 0);
        }
    }

    @Test
    void timesNeverGoBack() {
        try (RaftLog log = Logs.open(directory)) {
            log.append(List.of(Logs.data(1, 1, 1, 500, 10), Logs.data(2, 2, 1, 400, 10)));

            assertThat(log.read(2).timeNanos()).isEqualTo(500);
        }
    }

    @Test
    void hidesTheEnginesOwnCommands() {
        try (RaftLog log = Logs.open(directory)) {
            byte[] note = {(byte) 128, 1, 2};
            log.append(List.of(new NewEntry(1, 1, EntryKind.DATA, java.nio.ByteBuffer.wrap(note))));

            assertThat(log.read(1).command().isEmpty()).isTrue();
            assertThat(log.read(1).records()).isZero();
            assertThat(log.entry(1).payload().toByteArray()).isEqualTo(note);
        }
    }

    @Test
    void isTheSameAfterItWasOpenedAgain() {
        List<StoredEntry> before = new ArrayList<>();
        try (RaftLog log = Logs.open(directory)) {
            Logs.append(log, 1, 50);
            Logs.append(log, 2, 50);
            for (long index = 1; index <= 100; index++) {
                before.add(log.read(index));
            }
        }
        try (RaftLog log = Logs.open(directory)) {
            assertThat(log.nextIndex()).isEqualTo(101);
            assertThat(log.nextOffset()).isEqualTo(100);
            for (long index = 1; index <= 100; index++) {
                assertThat(log.read(index)).isEqualTo(before.get((int) index - 1));
                assertThat(log.term(index)).isEqualTo(index <= 50 ? 1 : 2);
            }
            Logs.append(log, 3, 1);
            assertThat(log.read(101).firstOffset()).isEqualTo(100);
        }
    }

    @Test
    void refusesAnEntryThatLeavesAGap() {
        try (RaftLog log = Logs.open(directory)) {
            assertThatThrownBy(() -> log.append(List.of(Logs.noOp(2, 1))))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage("entry 2 was to be appended where 1 belongs");
            assertThat(log.nextIndex()).isEqualTo(1);
        }
    }

    @Test
    void refusesToReadAMissingEntry() {
        try (RaftLog log = Logs.open(directory)) {
            Logs.append(log, 1, 1);

            assertThatThrownBy(() -> log.read(2))
                    .isInstanceOf(OffsetOutOfRangeException.class)
                    .hasMessage("offset 2 is outside [1, 2)");
            assertThatThrownBy(() -> log.read(0)).isInstanceOf(OffsetOutOfRangeException.class);
        }
    }

    @Test
    void truncatesEntries() {
        try (RaftLog log = Logs.open(directory)) {
            Logs.append(log, 1, 100);

            log.truncateSuffix(41);

            assertThat(log.nextIndex()).isEqualTo(41);
            assertThat(log.nextOffset()).isEqualTo(40);
            Logs.append(log, 2, 2);
            assertThat(log.read(41).term()).isEqualTo(2);
            assertThat(log.read(41).firstOffset()).isEqualTo(40);
        }
        try (RaftLog log = Logs.open(directory)) {
            assertThat(terms(log)).hasSize(42).endsWith(1L, 2L, 2L);
        }
    }

    @Test
    void truncatesAllEntries() {
        try (RaftLog log = Logs.open(directory)) {
            Logs.append(log, 1, 100);
            log.truncateSuffix(1);

            assertThat(log.nextIndex()).isEqualTo(1);
            assertThat(log.nextOffset()).isZero();
        }
        try (RaftLog log = Logs.open(directory)) {
            Logs.append(log, 2, 1);
            assertThat(log.read(1).firstOffset()).isZero();
        }
    }

    @Test
    void doesNotTruncateReleasedEntries() {
        try (RaftLog log = Logs.open(directory)) {
            Logs.append(log, 1, 10);
            log.releasePrefix(6);

            assertThatThrownBy(() -> log.truncateSuffix(5))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("cannot truncate from entry 5 on: entries below 6 are committed");
            log.truncateSuffix(6);
            assertThat(log.nextIndex()).isEqualTo(6);
        }
    }

    @Test
    void changesItsEpochWhenEntriesAreTruncated() {
        try (RaftLog log = Logs.open(directory)) {
            Logs.append(log, 1, 10);
            long before = log.epoch();
            log.truncateSuffix(11);
            assertThat(log.epoch()).isEqualTo(before);

            log.truncateSuffix(5);

            assertThat(log.epoch()).isGreaterThan(before);
        }
    }

    @Test
    void callsListenersWhenEntriesAreStored() throws InterruptedException {
        try (RaftLog log = Logs.open(directory)) {
            List<Long> told = new ArrayList<>();
            log.onStored(told::add);

            Logs.append(log, 1, 10);
            log.truncateSuffix(5);
            Logs.append(log, 2, 1);

            assertThat(told).containsExactly(11L, 5L, 6L);
            log.awaitStored(5, Deadline.never());
        }
    }

    @Test
    void readsFromAnyEntryOn() {
        try (RaftLog log = Logs.open(directory)) {
            Logs.append(log, 1, 3000); // more than it holds in memory
            try (CommandLog.Entries entries = log.from(1500)) {
                for (long index = 1500; index <= 3000; index++) {
                    assertThat(entries.next()).isEqualTo(log.read(index));
                }
                assertThatThrownBy(entries::next).isInstanceOf(OffsetOutOfRangeException.class);

                Logs.append(log, 1, 1);
                assertThat(entries.next().index()).isEqualTo(3001);
            }
        }
    }

    @Test
    void readsReplacedEntries() {
        try (RaftLog log = Logs.open(directory)) {
            Logs.append(log, 1, 3000);
            try (CommandLog.Entries entries = log.from(100)) {
                assertThat(entries.next().term()).isEqualTo(1);
                log.truncateSuffix(50);
                Logs.append(log, 2, 2000);

                try (CommandLog.Entries again = log.from(100)) {
                    assertThat(again.next().term()).isEqualTo(2);
                }
            }
        }
    }

    @Test
    void findsItsConfigurations() {
        try (RaftLog log = Logs.open(directory)) {
            assertThat(log.configurations()).isEmpty();
            Logs.append(log, 1, 20);
            log.append(List.of(Logs.configuration(21, 1, "a:1"), Logs.configuration(22, 1, "b:1")));
            Logs.append(log, 1, 20);
            log.append(List.of(Logs.configuration(43, 1, "c:1")));
            assertThat(log.configurations())
                    .extracting(RaftEntry::index)
                    .containsExactly(21L, 22L, 43L);

            log.truncateSuffix(22);
        }
        try (RaftLog log = Logs.open(directory)) {
            assertThat(log.configurations()).extracting(RaftEntry::index).containsExactly(21L);
        }
    }

    @Test
    void opensAndClosesItsCompactedPart() throws IOException {
        Logs.open(directory).close();
        Path file = LogFiles.current(directory).resolve(SealedStore.NAME);
        try (SealedStore.Writer writer = SealedStore.Writer.create(file)) {
            writer.seal(new OffsetRange(0, 5), Bytes.wrap(new byte[1]));
        }

        SealedStore part;
        try (RaftLog log = Logs.open(directory)) {
            part = log.front().compacted().orElseThrow();
            assertThat(part.offsets()).isEqualTo(new OffsetRange(0, 5));
            assertThat(part.read(part.summaryPosition()).length()).isPositive();
        }

        assertThatThrownBy(() -> part.read(part.summaryPosition())).isInstanceOf(IOException.class);
    }

    @Test
    void releasesItsDirectoryIfItCannotOpen() throws IOException {
        Logs.open(directory).close();
        Path file = LogFiles.current(directory).resolve(SealedStore.NAME);
        Files.write(file, new byte[100]);
        assertThatThrownBy(() -> Logs.open(directory)).hasMessageContaining(SealedStore.NAME);
        Files.delete(file);
        try (RaftLog log = Logs.open(directory)) {
            assertThat(log.nextIndex()).isEqualTo(1);
        }
    }

    @Test
    void storesUpToOneMebibyteAtOnce() {
        try (RaftLog log = Logs.open(directory)) {
            List<Long> told = new ArrayList<>();
            log.onStored(told::add);

            log.append(
                    List.of(
                            Logs.data(1, 1, 1, 1, 512 * 1024),
                            Logs.data(2, 1, 1, 2, 512 * 1024),
                            Logs.data(3, 1, 1, 3, 10)));

            assertThat(told).containsExactly(3L, 4L);
        }
    }

    @Test
    void aNewSegmentSizeAppliesToTheNextAppends() {
        try (RaftLog log = Logs.open(directory)) {
            log.change(new RaftLogSettings(100_000, Long.MAX_VALUE, Logs.SMALL.retainAge()));

            Logs.append(log, 1, 50);
            Logs.append(log, 1, 50);

            assertThat(log.segments()).hasSize(1);
        }
    }

    @Test
    void expiresTrimmedSegmentsWithoutAnAppend() {
        try (RaftLog log = Logs.open(directory)) {
            Logs.append(log, 1, 5);
            log.files().roll();
            Logs.append(log, 1, 5);
            log.releasePrefix(11);
            log.front().trim(5);
            log.expire();
            assertThat(log.firstIndex()).isEqualTo(6);
        }
    }

    @Test
    void keepsTheEntryThatHasTheNumberOfDeletedRecords() {
        try (RaftLog log = Logs.open(directory)) {
            Logs.append(log, 1, 5);
            log.files().roll();
            Logs.append(log, 1, 5);
            log.files().truncatePrefix(6);

            assertThatThrownBy(() -> log.truncateSuffix(6))
                    .hasMessage("cannot truncate from entry 6 on: entries below 7 are committed");
        }
    }

    @Test
    void aReplacedEntryDoesNotCountAsStored() {
        try (RaftLog log = Logs.open(directory)) {
            Logs.append(log, 1, 1);
            log.committed().applies(1, 2);

            assertThatThrownBy(() -> log.awaitStored(1, Deadline.after(Duration.ZERO)))
                    .hasMessage("the disk still has a replaced entry at index 1");
        }
    }

    @Test
    void anotherThreadMayAppendToAnInstalledLogWhoseEntriesAreReleased() throws IOException {
        Path source = directory.resolve("leader");
        try (RaftLog leader = Logs.open(source)) {
            Logs.append(leader, 1, 5);
            leader.files().roll();
            Logs.append(leader, 1, 5);
        }
        try (RaftLog log = Logs.open(directory)) {
            Files.move(LogFiles.current(source), directory.resolve("log.new"));
            log.writer().installStaged(0);
            log.front().trim(5);

            TestNode.get(CompletableFuture.runAsync(() -> Logs.append(log, 2, 1)));

            assertThat(log.firstIndex()).isEqualTo(6);
            assertThat(log.nextIndex()).isEqualTo(12);
        }
    }
}
