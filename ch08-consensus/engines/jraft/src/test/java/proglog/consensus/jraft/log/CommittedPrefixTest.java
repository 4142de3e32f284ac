package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;
import proglog.LogUnavailableException;

/// Each entry has one record, so the entry at an index ends at that offset.
final class CommittedPrefixTest {

    private final RaftLog log;

    CommittedPrefixTest(@TempDir Path directory) {
        log = Logs.open(directory);
        Logs.append(log, 1, 2);
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void aDiskThatLagsWithinTheTermCountsAsFarAsItGoes() {
        log.committed().applies(5, 1);

        assertThat(log.committedOffset()).isEqualTo(2);
    }

    @Test
    void anEntryOfAnEarlierTermDoesNotCountForTheAppliedOne() {
        Logs.append(log, 1, 1);

        log.committed().applies(3, 2);

        assertThat(log.committedOffset()).isLessThan(3);
    }

    // Figure 8 of Raft's paper.
    @Test
    void anEntryOfALaterTermDoesNotCountForTheAppliedOne() {
        Logs.append(log, 3, 1);

        log.committed().applies(3, 2);

        assertThat(log.committedOffset()).isLessThan(3);
    }

    @Test
    void entriesOfLaterTermsHideNoAppliedOne() {
        Logs.append(log, 3, 2);

        log.committed().applies(1, 1);

        assertThat(log.committedOffset()).isEqualTo(2);
    }

    @Test
    void countsWhatHasReplacedAnEntryOfALaterTerm() {
        Logs.append(log, 3, 1);
        log.committed().applies(3, 1);
        assertThat(log.committedOffset()).isEqualTo(2);

        log.truncateSuffix(3);
        Logs.append(log, 1, 1);
        Logs.append(log, 4, 1);

        assertThat(log.committedOffset()).isEqualTo(3);
    }

    @Test
    void aSnapshotWaitsUntilTheDiskHasItsEntryAndNotAReplacedOne() throws InterruptedException {
        Logs.append(log, 1, 1);
        log.committed().applies(3, 2);

        assertThatThrownBy(() -> log.awaitStored(3, Deadline.after(Duration.ofMillis(1))))
                .isInstanceOf(LogUnavailableException.class)
                .hasMessage("the disk still has a replaced entry at index 3");

        log.truncateSuffix(3);
        Logs.append(log, 2, 1);
        log.awaitStored(3, Deadline.never());
    }
}
