package proglog.torture.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.torture.transactions.Promise.NO_ABORTED_READ;
import static proglog.torture.transactions.Promise.SAME_RECORDS;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import proglog.torture.transactions.Transaction.Outcome;

/// The partition has three transactions of one record each, and the second one is aborted.
final class ReplicaScansTest {

    private static final TopicPartition PARTITION = Topics.COMPACTED.getFirst();
    private static final List<Seen> LOG = List.of(seen(0), seen(2));

    private final List<Long> served = new ArrayList<>();
    private final Recorder recorder = new Recorder(new FinishedRun(new ArrayList<>()));
    private final ReplicaScans scans = new ReplicaScans(new OneNode(served), 1, recorder);

    private record OneNode(List<Long> served) implements Replicas {

        @Override
        public List<Integer> nodes() {
            return List.of(1);
        }

        @Override
        public boolean scan(int node, TopicPartition partition, ObjLongConsumer<String> reader) {
            if (partition.equals(PARTITION)) {
                served.forEach(offset -> reader.accept(offset + ".0", offset));
            }
            return true;
        }
    }

    ReplicaScansTest() {
        Incarnation producer = recorder.initialized("app");
        for (long number = 0; number < 3; number++) {
            recorder.ended(
                    new Transaction(
                            number,
                            producer,
                            List.of(Write.input(PARTITION).acknowledgedAt(number)),
                            OptionalLong.of(0),
                            number == 1 ? Outcome.ABORTED : Outcome.COMMITTED));
        }
    }

    private static Seen seen(long offset) {
        return new Seen(PARTITION, offset, new WriteId(offset, 0), 0);
    }

    private void scan(Long... offsets) {
        served.clear();
        served.addAll(List.of(offsets));
        assertThat(scans.scan(PARTITION)).isEqualTo(offsets.length);
    }

    private List<Promise> broken() {
        var history = recorder.history(Optional.of(new TransactionHistory.End(LOG, Map.of())));
        return TransactionChecker.check(history).stream().map(Promise.Broken::promise).toList();
    }

    @Test
    void acceptsScansThatEndEarlyAndRecordsEachRecordOnce() {
        scan(0L);
        scan(0L, 2L);
        scan();
        scan(0L);

        assertThat(broken()).isEmpty();
        assertThat(recorder.history(Optional.empty()).readers().values()).containsExactly(LOG);
    }

    @Test
    void findsAnAbortedRecordThatANodeServesOnlyForAWhile() {
        scan(0L, 2L);
        scan(0L, 1L, 2L);
        scan(0L, 2L);

        assertThat(broken()).containsOnly(NO_ABORTED_READ, SAME_RECORDS);
    }

    @Test
    void findsACommittedRecordThatALaterScanLacks() {
        scan(0L, 2L);
        scan(2L);

        assertThat(broken()).containsOnly(SAME_RECORDS);
    }

    @Test
    void namesThePartitionsThatANodeDoesNotServeToTheirEnds() {
        scan(0L);
        assertThat(scans.incomplete(LOG, new FinishedRun(List.of()).patience().begin()))
                .containsExactly(PARTITION);

        scan(0L, 2L);
        assertThat(scans.incomplete(LOG, new FinishedRun(List.of()).patience().begin())).isEmpty();
    }
}
