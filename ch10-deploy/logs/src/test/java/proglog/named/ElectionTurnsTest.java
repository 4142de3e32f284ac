package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ElectionTurnsTest {

    @Test
    void theFirstCopyOfANewLogStandsAtOnce() {
        assertThat(stands(new ElectionTurns(0), 0, 0, 1000)).containsExactly(0);
    }

    @Test
    void copiesStandOneAfterTheOtherAndEachRoundTakesLonger() {
        assertThat(stands(new ElectionTurns(4), 0, 0, 9000)).containsExactly(200, 2300, 6500);
        assertThat(stands(new ElectionTurns(4), 1, 0, 9000)).containsExactly(900, 3700, 8600);
        assertThat(stands(new ElectionTurns(4), 2, 0, 9000)).containsExactly(1600, 5100);
    }

    @Test
    void aCopyThatOpensLateAndVotesLetsTheCandidateWin() {
        ElectionTurns turns = new ElectionTurns(0);
        turns.see(1, nanos(0));

        assertThat(stands(turns, 0, 0, 1000)).containsExactly(700);
    }

    @Test
    void anElectionJustBeforeItsTurnPutsThatOff() {
        ElectionTurns turns = new ElectionTurns(4);
        assertThat(stands(turns, 1, 0, 850)).isEmpty();
        turns.see(5, nanos(850));

        assertThat(stands(turns, 1, 850, 2000)).containsExactly(1550);
    }

    @Test
    void anElectionOfLongAgoDelaysNobody() {
        ElectionTurns turns = new ElectionTurns(0);
        assertThat(stands(turns, 0, 0, 50)).containsExactly(0);
        turns.see(1, nanos(50));
        turns.disagree();
        turns.see(1, nanos(5000));

        assertThat(stands(turns, 0, 5000, 6000)).containsExactly(5200);
    }

    @Test
    void manyElectionsDelayOnlyTheSecondCandidateAndOnlyUntilALeaderIsFound() {
        ElectionTurns first = new ElectionTurns(4);
        ElectionTurns second = new ElectionTurns(4);
        assertThat(first.takeTurn(0, 81, 0)).isFalse();
        assertThat(second.takeTurn(1, 81, 0)).isFalse();

        assertThat(stands(first, 0, 0, 4000)).containsExactly(200);
        assertThat(stands(second, 1, 0, 4000)).containsExactly(2900);
        second.disagree();
        assertThat(stands(second, 1, 5000, 6000)).containsExactly(5900);
    }

    // The milliseconds at which it stands, when it is asked every 50.
    private static List<Integer> stands(ElectionTurns turns, int place, int from, int to) {
        return IntStream.iterate(from, millis -> millis < to, millis -> millis + 50)
                .filter(millis -> turns.takeTurn(place, 1, nanos(millis)))
                .boxed()
                .toList();
    }

    private static long nanos(int millis) {
        return Duration.ofMillis(millis).toNanos();
    }
}
