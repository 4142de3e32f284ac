package proglog.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.consensus.jraft.rpc.FollowerProgress.SLACK_BYTES;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import proglog.consensus.jraft.rpc.FollowerProgress.Seen;
import proglog.consensus.jraft.snapshots.DownloadProgress;
import proglog.consensus.jraft.snapshots.Transfers;

/// The leader keeps entries for a follower only while that follower catches up.
final class FollowerProgressTest {

    private static final int MB = 1_000_000;
    private static final long SNAPSHOT = 50; // its last entry

    private final FollowerProgress progress = new FollowerProgress();
    private long now;
    private long lagBytes;
    private boolean isConnected = true;
    private long transferNanos;

    @Test
    void aFollowerThatAdvancesNeedsWhatItLacks() {
        for (int second = 0; second < 60; second++) {
            assertThat(needs(100, 10 + second)).isTrue();
            pass(1);
        }

        assertThat(needs(100, 101)).isFalse();
    }

    @Test
    void aFollowerThatStallsNeedsNothingUntilItMoves() {
        assertThat(needs(100, 10)).isTrue();
        pass(3);

        assertThat(needs(100, 10)).isFalse();
        assertThat(needs(100, 11)).isTrue();
    }

    @Test
    void entriesInFlightGetTheTimeOfASlowNetwork() {
        transferNanos = TimeUnit.SECONDS.toNanos(4);
        assertThat(needs(100, 10)).isTrue();
        pass(5);

        assertThat(needs(100, 10)).isTrue();
    }

    @Test
    void aLongDownloadUnderWritesNeedsTheEntriesAfterItsSnapshot() {
        DownloadProgress download = offer();

        for (int second = 0; second < 200; second++) {
            fetch(download, MB);
            lagBytes += MB * 9 / 10;
            assertThat(needs(SNAPSHOT + 1, 0)).isTrue();
        }

        assertThat(needs(SNAPSHOT, 0)).isFalse();
        progress.ended(download, true, now);
        for (long next = SNAPSHOT + 1; next <= 100; next++) {
            assertThat(needs(100, next)).isTrue();
            pass(10);
        }
        assertThat(needs(100, 101)).isFalse();
    }

    @Test
    void aDownloadMayBeInterruptedButNotStall() {
        DownloadProgress download = offer();
        fetch(download, MB);
        isConnected = false;
        pass(25);
        assertThat(needs(SNAPSHOT + 1, 0)).isTrue();

        isConnected = true;
        assertThat(offer()).isSameAs(download);
        pass(10);

        assertThat(needs(SNAPSHOT + 1, 0)).isFalse();
    }

    @Test
    void theCheckOfASnapshotMayTakeAsLongAsItsDownload() {
        DownloadProgress download = offer();
        fetch(download, MB);
        pass(100);
        Transfers.fetched(download, MB, true, now);

        pass(120);
        assertThat(needs(SNAPSHOT + 1, 0)).isTrue();
        pass(20);
        assertThat(needs(SNAPSHOT + 1, 0)).isFalse();
    }

    @Test
    void aDownloadThatIsSlowerThanTheWritesIsGivenUp() {
        DownloadProgress download = offer();
        fetch(download, MB);
        assertThat(needs(SNAPSHOT + 1, 0)).isTrue();

        lagBytes = 200L * MB + SLACK_BYTES + 1;

        assertThat(needs(SNAPSHOT + 1, 0)).isFalse();
    }

    @Test
    void aFollowerMayBeFarBehindButMustNotFallFurtherBehind() {
        assertThat(needs(10, 11)).isFalse();
        lagBytes = 500L * MB;
        assertThat(needs(100, 12)).isTrue();

        lagBytes += SLACK_BYTES;
        assertThat(needs(100, 101)).isFalse();
        assertThat(needs(200, 102)).isTrue();
        lagBytes++;
        assertThat(needs(200, 103)).isFalse();
    }

    @Test
    void aFollowerThatKeepsFailingNeedsNothingUntilItGetsFurther() {
        for (int i = 0; i < 2; i++) {
            DownloadProgress failed = offer();
            fetch(failed, MB);
            fetch(failed, MB);
            progress.ended(failed, false, now);
        }
        DownloadProgress download = offer();

        fetch(download, 2 * MB);
        assertThat(needs(SNAPSHOT + 1, 0)).isFalse();
        fetch(download, 1);
        assertThat(needs(SNAPSHOT + 1, 0)).isTrue();
    }

    @Test
    void aFollowerMayRejectSnapshotsWhileItConnects() {
        for (int i = 0; i < 5; i++) {
            progress.ended(offer(), false, now);
            now += TimeUnit.MILLISECONDS.toNanos(250);
        }

        assertThat(needs(SNAPSHOT + 1, 0)).isTrue();
    }

    @Test
    void theOfferOfALaterSnapshotEndsTheEarlierDownload() {
        DownloadProgress earlier = offer();

        assertThat(progress.offered(SNAPSHOT + 10, MB, now).isOver()).isFalse();
        assertThat(earlier.isOver()).isTrue();
    }

    @Test
    void oneFailedDownloadIsToleratedHoweverLateItComes() {
        pass(1_000);
        progress.ended(offer(), false, now);

        assertThat(needs(SNAPSHOT + 1, 0)).isTrue();
    }

    @Test
    void aFollowerNeedsNoEntryOfTheOfferedSnapshot() {
        offer();

        assertThat(needs(SNAPSHOT, 10)).isFalse();
        assertThat(needs(SNAPSHOT + 1, 10)).isTrue();
    }

    @Test
    void aFollowerIsReseededUntilItHasPassedALaterSnapshot() {
        assertThat(progress.isReseeded()).isFalse();
        progress.ended(offer(), true, now);

        assertThat(needs(SNAPSHOT + 1, 60)).isFalse();
        assertThat(needs(100, 100)).isTrue();
        assertThat(progress.isReseeded()).isTrue();

        assertThat(needs(100, 101)).isFalse();
        assertThat(progress.isReseeded()).isFalse();
    }

    @Test
    void aFollowerStallsAfterTwoSeconds() {
        assertThat(needs(100, 10)).isTrue();
        now += TimeUnit.SECONDS.toNanos(2) - 1;
        assertThat(needs(100, 10)).isTrue();

        now++;

        assertThat(needs(100, 10)).isFalse();
    }

    @Test
    void aReseededFollowerAdvancesOnlyBeyondItsSnapshot() {
        offer();
        now += DownloadProgress.STILL_NANOS;

        assertThat(needs(100, SNAPSHOT)).isFalse();
        assertThat(needs(100, SNAPSHOT + 1)).isTrue();
    }

    @Test
    void failedDownloadsCountUntilEntriesBringTheFollowerBeyondTheSnapshot() {
        progress.ended(offer(), false, now);
        pass(2);
        progress.ended(offer(), false, now);

        assertThat(needs(100, SNAPSHOT)).isFalse();
        assertThat(needs(100, SNAPSHOT + 1)).isTrue();
    }

    @Test
    void aLagWithinTheSlackDoesNotLimitALaterLag() {
        lagBytes = SLACK_BYTES;
        assertThat(needs(100, 10)).isTrue();

        lagBytes = 10 * SLACK_BYTES;

        assertThat(needs(100, 11)).isTrue();
    }

    private DownloadProgress offer() {
        return progress.offered(SNAPSHOT, 200L * MB, now);
    }

    private void fetch(DownloadProgress download, int bytes) {
        pass(1);
        Transfers.fetched(download, bytes, false, now);
    }

    private void pass(int seconds) {
        now += TimeUnit.SECONDS.toNanos(seconds);
    }

    private boolean needs(long index, long next) {
        return progress.lacks(
                index, new Seen(isConnected, next, transferNanos), _ -> lagBytes, now);
    }
}
