package proglog.consensus.jraft.log;

import org.junit.jupiter.api.Test;
import proglog.Background;

/// A read counts only for a moment, so each test retries an attempt that a busy machine has
/// stalled.
final class RecentReadsTest {

    @Test
    void reportsTheLowestOfSeveralReads() {
        Background.until(
                () -> {
                    RecentReads reads = new RecentReads();
                    reads.note(7);
                    reads.note(5);
                    reads.note(9);
                    return reads.lowest() == 5;
                },
                "the lowest read was never reported");
    }

    @Test
    void followsAReaderThatMovesOnWithoutAGap() {
        Background.until(
                () -> {
                    RecentReads reads = new RecentReads();
                    reads.note(5);
                    Background.until(() -> lowestAfter(reads, 9) != 5);
                    return reads.lowest() == 9;
                },
                "the earlier read expired before the later one counted");
    }

    private static long lowestAfter(RecentReads reads, long index) {
        reads.note(index);
        return reads.lowest();
    }
}
