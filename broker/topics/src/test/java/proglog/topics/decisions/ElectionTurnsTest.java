package proglog.topics.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ElectionTurnsTest {

    @Test
    void theFirstReplicaOfANewPartitionStandsAtOnce() {
        assertThat(stands(openedIn(0), 0, 0, 1000)).containsExactly(0);
    }

    @Test
    void replicasStandOneAfterTheOtherAndEachRoundTakesLonger() {
        assertThat(stands(openedIn(4), 0, 0, 9000)).containsExactly(200, 2300, 6500);
        assertThat(stands(openedIn(4), 1, 0, 9000)).containsExactly(900, 3700, 8600);
        assertThat(stands(openedIn(4), 2, 0, 9000)).containsExactly(1600, 5100);
    }

    @Test
    void aReplicaThatOpensLateAndVotesLetsTheCandidateWin() {
        ElectionTurns turns = openedIn(0);
        turns.see(1, nanos(0));

        assertThat(stands(turns, 0, 0, 1000)).containsExactly(700);
    }

    @Test
    void anElectionJustBeforeItsTurnPutsThatOff() {
        ElectionTurns turns = openedIn(4);
        assertThat(stands(turns, 1, 0, 850)).isEmpty();
        turns.see(5, nanos(850));

        assertThat(stands(turns, 1, 850, 2000)).containsExactly(1550);
    }

    @Test
    void anElectionOfLongAgoDelaysNobody() {
        ElectionTurns turns = openedIn(0);
        assertThat(stands(turns, 0, 0, 50)).containsExactly(0);
        turns.see(1, nanos(50));
        turns.reset();
        turns.see(1, nanos(5000));

        assertThat(stands(turns, 0, 5000, 6000)).containsExactly(5200);
    }

    @Test
    void manyElectionsDelayOnlyTheSecondCandidate() {
        assertThat(stands(openedIn(4), 0, 85, 0, 4000)).containsExactly(200);
        assertThat(stands(openedIn(4), 1, 85, 0, 4000)).containsExactly(3000);
    }

    @Test
    void theLastPartitionWithoutALeaderNoLongerWaitsForTheOtherElections() {
        ElectionTurns second = openedIn(4);
        ElectionTurns third = openedIn(4);
        assertThat(stands(second, 1, 85, 0, 1650)).isEmpty(); // half of a turn
        assertThat(stands(third, 2, 85, 0, 1650)).isEmpty();

        assertThat(stands(second, 1, 1650, 3000)).containsExactly(1950);
        assertThat(stands(third, 2, 1650, 3000)).containsExactly(2650);
    }

    @Test
    void theTurnsBeginAgainAfterALeaderWasFound() {
        ElectionTurns turns = openedIn(4);
        assertThat(stands(turns, 1, 0, 4000)).containsExactly(900, 3700);
        turns.reset();

        assertThat(stands(turns, 1, 5000, 6000)).containsExactly(5900);
    }

    @Test
    void saysHowLongTheReplicaHasToWait() {
        ElectionTurns turns = openedIn(4);
        assertThat(turns.takeTurn(1, 85, 0)).isEqualTo(nanos(200));
        assertThat(turns.takeTurn(1, 85, nanos(200))).isEqualTo(nanos(2800));
        turns.see(5, nanos(1000));

        assertThat(turns.takeTurn(1, 85, nanos(3000))).isEqualTo(nanos(800));
    }

    private static List<Integer> stands(ElectionTurns turns, int place, int from, int to) {
        return stands(turns, place, 1, from, to);
    }

    // The milliseconds at which it stands, when it is asked every 50.
    private static List<Integer> stands(
            ElectionTurns turns, int place, int leaderless, int from, int to) {
        return IntStream.iterate(from, millis -> millis < to, millis -> millis + 50)
                .filter(millis -> turns.takeTurn(place, leaderless, nanos(millis)) == 0)
                .boxed()
                .toList();
    }

    private static ElectionTurns openedIn(long term) {
        ElectionTurns turns = new ElectionTurns();
        turns.see(term, 0);
        return turns;
    }

    private static long nanos(int millis) {
        return Duration.ofMillis(millis).toNanos();
    }
}
