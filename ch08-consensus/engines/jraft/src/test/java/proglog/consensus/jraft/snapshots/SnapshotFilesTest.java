package proglog.consensus.jraft.snapshots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.alipay.sofa.jraft.storage.LogStorage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.consensus.CommandLog;
import proglog.consensus.jraft.LogStorages;
import proglog.consensus.jraft.log.Logs;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.log.RaftLogSettings;
import proglog.storage.SealedStore;

/// A snapshot includes its log, which is checked before it is used.
final class SnapshotFilesTest {

    private static final int MARK_BYTES = 56; // a frame without records

    private final Path root;
    private final Path snapshot;

    SnapshotFilesTest(@TempDir Path root) throws IOException {
        this.root = root;
        this.snapshot = Files.createDirectory(root.resolve("snapshot"));
    }

    private RaftLog leader() {
        RaftLog log = Logs.open(root.resolve("leader"));
        Logs.append(log, 3, 500);
        return log;
    }

    private List<String> save(RaftLog log, long index) throws IOException {
        return new SnapshotFiles(log)
                .save(
                        snapshot,
                        index,
                        target -> target.write("the state".getBytes(StandardCharsets.UTF_8)),
                        Deadline.after(Duration.ofSeconds(10)));
    }

    private String load(RaftLog log, List<String> names, long index) throws IOException {
        try (InputStream state = new SnapshotFiles(log).load(snapshot, names, index, 3)) {
            return new String(state.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void assertHolds(RaftLog log, long last) {
        assertThat(log.nextIndex()).isEqualTo(last + 1);
        assertThat(log.nextOffset()).isEqualTo(last);
        try (CommandLog.Entries entries = log.from(1)) {
            for (long index = 1; index <= last; index++) {
                assertThat(entries.next().firstOffset()).isEqualTo(index - 1);
                assertThat(log.term(index)).isEqualTo(3);
            }
        }
    }

    @Test
    void givesAnEmptyNodeTheWholeLog() throws IOException {
        try (RaftLog leader = leader();
                RaftLog log = Logs.open(root.resolve("empty"))) {
            List<String> names = save(leader, 444);
            long epoch = log.epoch();

            assertThat(load(log, names, 444)).isEqualTo("the state");
            assertThat(log.nextIndex()).isEqualTo(1); // JRaft's queue is written first
            assertThat(LogStorages.of(log).truncatePrefix(445)).isTrue();

            assertHolds(log, 444);
            assertThat(log.epoch()).isGreaterThan(epoch);
            Logs.append(log, 3, 10);
        }
        try (RaftLog log = Logs.open(root.resolve("empty"))) {
            assertHolds(log, 454);
        }
    }

    @Test
    void outlastsTheReleaseOfEntriesThatAnEarlierSnapshotCovers() throws IOException {
        try (RaftLog leader = leader();
                RaftLog log = Logs.open(root.resolve("behind"))) {
            Logs.append(log, 3, 50);
            LogStorage storage = LogStorages.of(log);
            load(log, save(leader, 444), 444);

            assertThat(storage.truncatePrefix(41)).isTrue(); // was still queued
            assertHolds(log, 50);
            assertThat(storage.truncatePrefix(445)).isTrue();

            assertHolds(log, 444);
        }
    }

    @Test
    void replacesConflictingEntries() throws IOException {
        try (RaftLog leader = leader();
                RaftLog log = Logs.open(root.resolve("other"))) {
            Logs.append(log, 2, 600);
            CommandLog.Entries reader = log.from(10);
            assertThat(reader.next().term()).isEqualTo(2);

            load(log, save(leader, 444), 444);
            assertThat(LogStorages.of(log).reset(445)).isTrue();

            assertHolds(log, 444);
            assertThat(reader.next().index()).isEqualTo(11); // goes on in the new log
            reader.close();
        }
    }

    @Test
    void keepsALogThatHasTheLastEntry() throws IOException {
        try (RaftLog leader = leader()) {
            List<String> names = save(leader, 444);
            long epoch = leader.epoch();

            assertThat(load(leader, names, 444)).isEqualTo("the state");
            assertThat(LogStorages.of(leader).truncatePrefix(445)).isTrue();

            assertHolds(leader, 500);
            assertThat(leader.epoch()).isEqualTo(epoch);
        }
    }

    @Test
    void keepsALogThatHasCaughtUpMeanwhile() throws IOException {
        try (RaftLog leader = leader();
                RaftLog log = Logs.open(root.resolve("late"))) {
            Logs.append(log, 3, 440);
            load(log, save(leader, 444), 444);
            Logs.append(log, 3, 20); // were still queued

            assertThat(LogStorages.of(log).truncatePrefix(445)).isTrue();

            assertHolds(log, 460);
            assertThat(root.resolve("late/log.new")).doesNotExist();
        }
    }

    @Test
    void keepsALogThatHasCaughtUpAndDeletedTheSnapshotsLastEntry() throws IOException {
        var limited = new RaftLogSettings(2_000, 5_000, Logs.SMALL.retainAge());
        try (RaftLog leader = leader();
                RaftLog log = Logs.open(root.resolve("late"), limited)) {
            load(log, save(leader, 10), 10);
            for (int i = 0; i < 10; i++) {
                Logs.append(log, 3, 30);
            }
            log.expireBefore(200);
            assertThat(log.firstIndex()).isGreaterThan(10);

            assertThat(LogStorages.of(log).truncatePrefix(11)).isTrue();

            assertThat(log.nextIndex()).isEqualTo(301);
        }
    }

    @Test
    void freesTheSpaceOfItsLogOnlyWhenTheNodesLogHasCaughtUp() throws IOException {
        try (RaftLog leader = leader();
                RaftLog log = Logs.open(root.resolve("late"))) {
            load(log, save(leader, 10), 10);

            log.staged().discardIfObsolete();
            assertThat(root.resolve("late/log.new")).exists();

            Logs.append(log, 3, 10);
            log.staged().discardIfObsolete();
            assertThat(root.resolve("late/log.new")).doesNotExist();
        }
    }

    @Test
    void waitsForTheEntryToBeOnTheDisk() {
        try (RaftLog leader = leader()) {
            assertThatThrownBy(() ->
                            new SnapshotFiles(leader)
                                    .save(
                                            snapshot,
                                            501,
                                            target -> {},
                                            Deadline.after(Duration.ofMillis(1))))
                    .isInstanceOf(LogUnavailableException.class);
        }
    }

    @Test
    void refusesASnapshotWithAnotherIndexOrTerm() throws IOException {
        try (RaftLog leader = leader();
                RaftLog log = Logs.open(root.resolve("empty"))) {
            List<String> names = save(leader, 444);

            assertThatThrownBy(() -> load(log, names, 443))
                    .isInstanceOf(CorruptLogException.class)
                    .hasMessageContaining("expected a snapshot up to entry 443 of term 3");
        }
    }

    @Test
    void refusesASnapshotWithoutOneOfItsFiles() throws IOException {
        try (RaftLog leader = leader();
                RaftLog log = Logs.open(root.resolve("empty"))) {
            List<String> names = save(leader, 444);
            List<String> stores =
                    names.stream().filter(name -> name.endsWith(".store")).sorted().toList();
            for (String missing : stores.subList(1, stores.size())) {
                List<String> rest =
                        names.stream()
                                .filter(name -> !name.startsWith(missing.substring(0, 20)))
                                .toList();
                assertThatThrownBy(() -> load(log, rest, 444))
                        .isInstanceOf(CommitLogException.class);
                assertThat(root.resolve("empty/log.new")).doesNotExist();
            }
            assertThat(log.nextIndex()).isEqualTo(1);
        }
    }

    @Test
    void refusesASnapshotWithAChangedByte() throws IOException {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        List<String> names;
        try (RaftLog leader = leader()) {
            names = save(leader, 500);
        }
        try (RaftLog log = Logs.open(root.resolve("empty"))) {
            for (int i = 0; i < 100; i++) {
                String name = names.get(random.nextInt(names.size()));
                byte[] whole = Files.readAllBytes(snapshot.resolve(name));
                byte[] changed = whole.clone();
                int at = random.nextInt(whole.length);
                changed[at] ^= (byte) (1 << random.nextInt(8));
                Files.delete(snapshot.resolve(name));
                Files.write(snapshot.resolve(name), changed);

                if (name.endsWith(".index")) { // is built again
                    assertThat(load(log, names, 500)).isEqualTo("the state");
                } else {
                    String what = "seed %s, %s, byte %s".formatted(seed, name, at);
                    Throwable thrown = catchThrowable(() -> load(log, names, 500));
                    boolean isMark =
                            name.equals(lastStore(names)) && whole.length - at <= MARK_BYTES;
                    if (!isMark || thrown != null) { // a damaged mark is cut off, nothing with it
                        assertThat(thrown)
                                .as(what)
                                .isInstanceOfAny(
                                        CorruptLogException.class, LogUnavailableException.class);
                    }
                }
                Files.delete(snapshot.resolve(name));
                Files.write(snapshot.resolve(name), whole);
            }
            load(log, names, 500);
            LogStorages.of(log).truncatePrefix(501);
            assertHolds(log, 500);
        }
    }

    @Test
    void keepsAnInterruptThatEndsTheWaitForTheEntry() {
        try (RaftLog log = Logs.open(root.resolve("empty"))) {
            Thread.currentThread().interrupt();

            Throwable thrown = catchThrowable(() -> save(log, 1));

            assertThat(Thread.interrupted()).isTrue();
            assertThat(thrown).hasMessage("interrupted while waiting for entry 1");
        }
    }

    @Test
    void givesALogItsLostCompactedPartBack() throws IOException {
        SavedSnapshot saved = SavedSnapshot.take(root, 30);
        saved.compact(new OffsetRange(2, 10));
        try (RaftLog log = Logs.open(root)) {
            new SnapshotFiles(log).load(saved.directory(), saved.names(), 30, 3).close();

            assertThat(log.front().compacted().map(SealedStore::offsets))
                    .contains(new OffsetRange(2, 10));
        }
    }

    @Test
    void givesALogNoCompactedPartThatEndsBeforeItsFirstSegment() throws IOException {
        SavedSnapshot saved = SavedSnapshot.take(root, 30);
        saved.compact(new OffsetRange(2, 9));
        try (RaftLog log = Logs.open(root)) {
            log.front().trim(20);
            log.expireBefore(25);

            new SnapshotFiles(log).load(saved.directory(), saved.names(), 30, 3).close();

            assertThat(log.front().compacted()).isEmpty();
            assertThat(root.resolve("log/compacted.tmp")).doesNotExist();
        }
    }

    @Test
    void tellsAStateOfALaterVersionFromACorruptOne() throws IOException {
        Path file = snapshot.resolve(SnapshotState.FILE);
        new SnapshotState(1, 1, 1, false).write(file, _ -> {});
        byte[] bytes = Files.readAllBytes(file);

        bytes[7] = 3; // the version
        Files.write(file, bytes);
        assertThatThrownBy(() -> SnapshotState.read(file))
                .isInstanceOf(LogUnavailableException.class)
                .hasMessageContaining("is of version 3");

        bytes[0] = 0; // the magic
        Files.write(file, bytes);
        assertThatThrownBy(() -> SnapshotState.read(file)).isInstanceOf(CorruptLogException.class);
    }

    private static String lastStore(List<String> names) {
        return names.stream()
                .filter(name -> name.endsWith(".store"))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }
}
