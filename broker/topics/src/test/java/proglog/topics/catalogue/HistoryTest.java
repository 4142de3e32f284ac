package proglog.topics.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import proglog.topics.v1.Commit;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Recovery;

final class HistoryTest {

    private static final PartitionEntry PARTITION =
            PartitionEntry.newBuilder()
                    .addRecoveries(recovery(1, 500, 100))
                    .addRecoveries(recovery(2, 900, 300))
                    .build();

    private final History history = History.of(PARTITION);

    private static Recovery recovery(int generation, int epoch, long end) {
        return Recovery.newBuilder().setGeneration(generation).setEpoch(epoch).setEnd(end).build();
    }

    private static Commit commit(long offset, int leaderEpoch, int logEpoch) {
        return Commit.newBuilder()
                .setOffset(offset)
                .setLeaderEpoch(leaderEpoch)
                .setLogEpoch(logEpoch)
                .build();
    }

    @Test
    void divergesAtTheLowestEndSinceAnEpoch() {
        assertThat(history.divergence(3)).hasValue(100);
        assertThat(history.divergence(500)).hasValue(300);
        assertThat(history.divergence(900)).isEmpty();
        assertThat(History.of(History.of(PARTITION).with(recovery(3, 950, 40))).divergence(3))
                .hasValue(40);
    }

    @Test
    void movesOnlyACommitBackThatIsBeyondWhatWasKept() {
        assertThat(history.current(commit(400, -1, 0))).isEqualTo(commit(100, -1, 900));
        assertThat(history.current(commit(200, -1, 500))).isEqualTo(commit(200, -1, 900));
        assertThat(history.current(commit(400, -1, 900))).isEqualTo(commit(400, -1, 900));
    }

    @Test
    void believesTheEpochOfAClientThatCommitsAStalePosition() {
        assertThat(history.current(commit(400, 500, 900))).isEqualTo(commit(300, 900, 900));
    }

    @Test
    void notesARecoveryOnce() {
        assertThat(history.with(recovery(2, 901, 300))).isEqualTo(PARTITION);
    }
}
