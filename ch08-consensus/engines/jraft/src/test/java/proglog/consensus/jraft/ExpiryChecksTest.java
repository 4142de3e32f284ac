package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.consensus.jraft.log.RetainedLogs.appendEach;
import static proglog.consensus.jraft.log.RetainedLogs.limitAge;
import static proglog.consensus.jraft.log.RetainedLogs.limitSize;
import static proglog.consensus.jraft.log.RetainedLogs.sealSegment;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.consensus.jraft.log.Logs;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.log.RetainedLogs;
import proglog.consensus.jraft.threads.Quiescence;

/// When a log is checked, and what one check does.
final class ExpiryChecksTest {

    private static final long PLENTY = 1L << 30;

    private final RecordedSteps steps = new RecordedSteps();
    private final Path directory;
    private final RaftLog log;

    ExpiryChecksTest(@TempDir Path directory) {
        this.log = RetainedLogs.open(directory);
        this.directory = directory;
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void proposesAnEntryAfterATenthOfTheAgeWithoutOne() {
        Logs.append(log, 1, 1);
        limitAge(log, Duration.ofSeconds(20));
        Expiry expiry = withFree(PLENTY);

        check(expiry, 4);
        assertThat(steps.taken).doesNotContain("entry");

        expiry.check();
        assertThat(steps.taken).endsWith("entry");
    }

    @Test
    void proposesAnEntryAtTheSecondCheckIfASnapshotNeedsOne() {
        sealSegment(log, 1, 60);
        log.front().trim(1);

        check(withFree(PLENTY), 2);

        assertThat(steps.taken)
                .containsExactly("release 2", "unlink", "release 2", "unlink", "entry");
    }

    @Test
    void keepsItsMemberAwakeUntilItHasCheckedTheLastEntry() {
        limitAge(log, Duration.ofDays(1));
        Quiescence quiescence = new Quiescence();
        Expiry expiry = new Expiry(log, room(PLENTY), steps, Optional.of(quiescence));
        expiry.startIfLimited();
        expiry.close(); // so that the timer makes no check
        check(expiry, 2);

        Logs.append(log, 1, 1);
        assertThat(quiescence.quiesce(Duration.ZERO)).isFalse();

        check(expiry, 2);
        assertThat(quiescence.quiesce(Duration.ZERO)).isTrue();
        assertThat(expiry.nextExpiry()).isPresent();
    }

    @Test
    void deletesUntrimmedRecordsOnlyOnAFullDisk() {
        sealSegment(log, 1, 60);
        Logs.append(log, 1, 1);
        log.releasePrefix(3);
        log.retention().awaitTrims(true);
        limitSize(log, 1);

        withFree(PLENTY).check();
        assertThat(log.firstIndex()).isEqualTo(1);

        withFree(0).check();
        assertThat(log.firstIndex()).isEqualTo(2);
    }

    @Test
    void cutsAnOversizeSegment() {
        appendEach(log, 1, 1_100_000);
        sealSegment(log, 1, 2_000);
        Logs.append(log, 1, 1);
        log.releasePrefix(4);
        limitSize(log, 1_000);

        withFree(PLENTY).check();

        assertThat(log.firstIndex()).isEqualTo(2);
    }

    @Test
    void freesTheReserveToSealAnOversizeSegmentOnAFullDisk() {
        withFree(PLENTY).check();
        appendEach(log, 1, 1_100_000);
        limitSize(log, 1_000);

        withFree(0).check();

        assertThat(directory.resolve("room")).hasSize(256 * 1024);
        assertThat(log.segments()).hasSize(2);
    }

    @Test
    void discardsAStagedLogThatTheLogHasCaughtUpWith() throws IOException {
        try (RaftLog leader = Logs.open(directory.resolve("leader"))) {
            Logs.append(leader, 1, 2);
        }
        List<String> stores = List.of("00000000000000000001.store");
        log.staged().stage(directory.resolve("leader/log"), stores, 2, 1, 2);
        Logs.append(log, 1, 2);
        assertThat(directory.resolve("log.new")).exists();

        withFree(PLENTY).check();

        assertThat(directory.resolve("log.new")).doesNotExist();
    }

    @Test
    void aQuietLogSkipsACheckButCountsItsPeriod() {
        assertThat(stepsOfTimer(Duration.ofMinutes(10))).startsWith("unlink", "entry");
    }

    @Test
    void aLogWithAShortAgeSkipsNoCheck() {
        assertThat(stepsOfTimer(Duration.ofMinutes(9)).stream().limit(2)).containsOnly("unlink");
    }

    /// Starts the timer two periods before an entry is due, and waits for at least one check.
    private List<String> stepsOfTimer(Duration age) {
        Logs.append(log, 1, 1);
        limitAge(log, age);
        Expiry expiry = new Expiry(log, room(PLENTY), steps, () -> 21, Optional.empty());
        check(expiry, 20);
        steps.taken.clear();
        try {
            expiry.startIfLimited();
            Background.until(() -> !steps.taken.isEmpty(), "the timer did not check the log");
        } finally {
            expiry.close();
        }
        return steps.taken;
    }

    private Expiry withFree(long bytes) {
        return new Expiry(log, room(bytes), steps, Optional.empty());
    }

    private ReservedSpace room(long usableBytes) {
        return new ReservedSpace(new SizedDirectory(directory, usableBytes), log, false);
    }

    private static void check(Expiry expiry, int times) {
        for (int i = 0; i < times; i++) {
            expiry.check();
        }
    }

    /// Each check adds one "unlink".
    private static final class RecordedSteps implements Expiry.Steps {

        private final List<String> taken = new CopyOnWriteArrayList<>();

        @Override
        public void proposeEntry() {
            taken.add("entry");
        }

        @Override
        public void release(long index) {
            taken.add("release " + index);
        }

        @Override
        public void unlinkBefore(long index) {
            taken.add("unlink");
        }
    }
}
