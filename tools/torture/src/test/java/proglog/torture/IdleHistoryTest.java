package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.torture.IdleHistory.Freshness.FETCH;
import static proglog.torture.IdleHistory.Freshness.FETCH_FROM_SICK_NODE;
import static proglog.torture.IdleHistory.Freshness.LINEARIZABLE;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import proglog.torture.IdleHistory.Append;
import proglog.torture.IdleHistory.Freshness;
import proglog.torture.IdleHistory.Read;
import proglog.torture.IdleHistory.Stored;

/// The checker of the idle partitions, with forged histories.
final class IdleHistoryTest {

    private static final long SECOND = 1_000_000_000;
    private static final int PARTITION = 7;
    private static final int LEADER = 1;
    private static final int OTHER = 2;

    private final IdleHistory history = new IdleHistory();

    @BeforeEach
    void acknowledgeTwoRecords() {
        append(10, 0, OptionalLong.of(0));
        append(11, 10, OptionalLong.of(1));
    }

    // Each append takes two seconds.
    private void append(long value, int second, OptionalLong offset) {
        history.add(
                new Append(
                        PARTITION, LEADER, value, second * SECOND, (second + 2) * SECOND, offset));
    }

    private void read(int node, Freshness freshness, int second, long next, Stored... records) {
        history.add(new Read(PARTITION, node, freshness, second * SECOND, next, List.of(records)));
    }

    private List<String> brokenBy(long... values) {
        return brokenBy(
                IntStream.range(0, values.length).mapToObj(i -> new Stored(i, values[i])).toList());
    }

    private List<String> brokenBy(List<Stored> log) {
        return history.check(Map.of(PARTITION, log)).stream().map(Violation::promise).toList();
    }

    @Test
    void acceptsAnUnknownOutcomeThatIsStoredOnceOrNotAtAll() {
        append(12, 5, OptionalLong.empty());

        assertThat(brokenBy(10, 11)).isEmpty();
        assertThat(brokenBy(10, 11, 12)).isEmpty();
        assertThat(brokenBy(10, 11, 12, 12)).containsExactly(IdleHistory.ONCE);
    }

    @Test
    void findsALostRecord() {
        assertThat(brokenBy(10)).containsExactly(IdleHistory.LOST);
    }

    @Test
    void findsARecordWhoseOffsetWasAcknowledgedAgain() {
        append(12, 20, OptionalLong.of(1));

        assertThat(brokenBy(10, 12)).containsExactly(IdleHistory.LOST);
    }

    @Test
    void findsADuplicateAndARecordThatWasNeverSent() {
        assertThat(brokenBy(10, 11, 11)).containsExactly(IdleHistory.ONCE);
        assertThat(brokenBy(10, 11, 99)).containsExactly(IdleHistory.ONCE);
    }

    @Test
    void findsRecordsThatHaveChangedPlaces() {
        assertThat(brokenBy(11, 10)).containsOnly(IdleHistory.ORDER);
    }

    @Test
    void findsAGap() {
        append(12, 20, OptionalLong.of(3));

        assertThat(brokenBy(List.of(new Stored(0, 10), new Stored(1, 11), new Stored(3, 12))))
                .containsExactly(IdleHistory.ORDER);
    }

    @Test
    void letsOnlyConcurrentAppendsOvertakeEachOther() {
        append(12, 20, OptionalLong.of(3));
        append(13, 21, OptionalLong.of(2));
        assertThat(brokenBy(10, 11, 13, 12)).isEmpty();

        append(14, 30, OptionalLong.of(5));
        append(15, 40, OptionalLong.of(4));
        assertThat(brokenBy(10, 11, 13, 12, 15, 14)).containsExactly(IdleHistory.ORDER);
    }

    @Test
    void findsAnEndOffsetThatLacksAnEarlierAppend() {
        read(OTHER, LINEARIZABLE, 11, 1);
        assertThat(brokenBy(10, 11)).isEmpty();

        read(OTHER, LINEARIZABLE, 13, 1);
        assertThat(brokenBy(10, 11)).containsExactly(IdleHistory.STALE);
    }

    @Test
    void letsADeposedLeaderServeStaleFetchesOnlyBrieflyOrWhileItIsSick() {
        read(OTHER, FETCH, 13, 1);
        read(OTHER, FETCH_FROM_SICK_NODE, 60, 1);
        assertThat(brokenBy(10, 11)).isEmpty();

        read(OTHER, FETCH, 18, 1);
        assertThat(brokenBy(10, 11)).containsExactly(IdleHistory.STALE);
    }

    @Test
    void findsAFetchThatLacksWhatItsOwnNodeHasAcknowledged() {
        read(LEADER, FETCH_FROM_SICK_NODE, 13, 1);

        assertThat(brokenBy(10, 11)).containsExactly(IdleHistory.STALE);
    }

    @Test
    void findsReadsOfRecordsThatTheFinalPartitionLacks() {
        read(LEADER, FETCH, 13, 2, new Stored(1, 12));
        read(LEADER, LINEARIZABLE, 13, 3);

        assertThat(brokenBy(10, 11)).containsExactly(IdleHistory.SAME, IdleHistory.SAME);
    }
}
