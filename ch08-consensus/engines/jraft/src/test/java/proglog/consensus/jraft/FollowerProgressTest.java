package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// The leader keeps entries for a follower only while that follower advances.
final class FollowerProgressTest {

    private final FollowerProgress progress = new FollowerProgress();

    @Test
    void aFollowerThatAdvancesNeedsWhatItLacks() {
        for (int second = 0; second < 60; second++) {
            assertThat(needs(100, 10 + second, false, second)).isTrue();
        }

        assertThat(needs(100, 101, false, 60)).isFalse();
    }

    @Test
    void aFollowerThatStandsStillNeedsNothingUntilItMoves() {
        assertThat(needs(100, 10, false, 0)).isTrue();

        assertThat(needs(100, 10, false, 3)).isFalse();
        assertThat(needs(100, 11, false, 4)).isTrue();
    }

    @Test
    void aFollowerThatFetchesASnapshotNeedsTheEntriesAfterIt() {
        progress.offered("b", 50);

        assertThat(needs(50, 0, true, 600)).isFalse();
        assertThat(needs(51, 0, true, 600)).isTrue();
        assertThat(needs(51, 0, false, 630)).as("it has stopped fetching").isFalse();
    }

    @Test
    void aFollowerThatFailsToInstallSnapshotsNeedsNothingUntilItSucceeds() {
        for (int i = 0; i < 2; i++) {
            progress.offered("b", 50);
            progress.answered("b", false, TimeUnit.SECONDS.toNanos(2L * i));
        }
        progress.offered("b", 50);

        assertThat(needs(100, 10, true, 3)).isFalse();
        progress.answered("b", true, TimeUnit.SECONDS.toNanos(4));
        progress.offered("b", 200);
        assertThat(needs(300, 51, true, 60)).isTrue();
    }

    @Test
    void aFollowerMayRejectSnapshotsWhileItConnects() {
        for (int i = 0; i < 5; i++) {
            progress.offered("b", 50);
            progress.answered("b", false, TimeUnit.MILLISECONDS.toNanos(250L * i));
        }
        progress.offered("b", 50);

        assertThat(needs(51, 0, true, 600)).isTrue();
    }

    private boolean needs(long index, long next, boolean isSending, int second) {
        return progress.lacks("b", index, next, () -> isSending, TimeUnit.SECONDS.toNanos(second));
    }
}
