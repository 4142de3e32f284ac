package proglog.torture.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.torture.transactions.Promise.ATOMICITY;
import static proglog.torture.transactions.Promise.DURABILITY;
import static proglog.torture.transactions.Promise.FENCING;
import static proglog.torture.transactions.Promise.NO_ABORTED_READ;
import static proglog.torture.transactions.Promise.NO_DUPLICATE_RESULT;
import static proglog.torture.transactions.Promise.NO_HANGING;
import static proglog.torture.transactions.Promise.NO_LOST_RESULT;
import static proglog.torture.transactions.Promise.SAME_RECORDS;
import static proglog.torture.transactions.Promise.SENT_ONCE;
import static proglog.torture.transactions.Transaction.Outcome.ABORTED;
import static proglog.torture.transactions.Transaction.Outcome.COMMITTED;
import static proglog.torture.transactions.Transaction.Outcome.UNKNOWN;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import proglog.torture.transactions.Transaction.Outcome;

/// The checker finds each violation in a forged history, and none in a right one.
final class TransactionCheckerTest {

    private static final TopicPartition LEFT = new TopicPartition("inputs", 0);
    private static final TopicPartition RIGHT = new TopicPartition("inputs", 1);
    private static final TopicPartition OUT = new TopicPartition("results", 0);
    private static final Incarnation PRODUCER = new Incarnation("app", 1);
    private static final long COMMIT = 10; // when each commit is called
    private static final long LATER = 20;

    private final List<Incarnation> producers = new ArrayList<>(List.of(PRODUCER));
    private final List<Transaction> transactions = new ArrayList<>();
    private final List<Seen> reader = new ArrayList<>();
    private final List<Seen> consumed = new ArrayList<>();
    private final List<Seen> log = new ArrayList<>();
    private final List<OffsetSample> samples = new ArrayList<>();
    private final Map<String, Map<TopicPartition, Long>> offsets = new HashMap<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>();

    // Returns the records as a reader would get them.
    private List<Seen> write(Outcome outcome, Write... writes) {
        long number = transactions.size();
        List<Write> acknowledged = new ArrayList<>();
        List<Seen> records = new ArrayList<>();
        for (Write write : writes) {
            long offset = ends.merge(write.partition(), 1L, Long::sum) - 1;
            records.add(
                    new Seen(
                            write.partition(), offset, new WriteId(number, records.size()), LATER));
            acknowledged.add(write.acknowledgedAt(offset));
        }
        var called = outcome == ABORTED ? OptionalLong.empty() : OptionalLong.of(COMMIT);
        transactions.add(new Transaction(number, PRODUCER, acknowledged, called, outcome));
        return records;
    }

    private List<Seen> writeBoth(Outcome outcome) {
        return write(outcome, Write.input(LEFT), Write.input(RIGHT));
    }

    private Seen committedInput() {
        log.addAll(write(COMMITTED, Write.input(LEFT)));
        return log.getLast();
    }

    private List<Seen> transform(Outcome outcome, String group, Seen input) {
        consumed.add(input);
        return write(outcome, Write.result(OUT, group, input.id()));
    }

    private List<Promise> broken() {
        return broken(Optional.of(new TransactionHistory.End(log, offsets)));
    }

    private List<Promise> broken(Optional<TransactionHistory.End> end) {
        var working = List.of(new Harness.Period(0, Long.MAX_VALUE));
        var history =
                new TransactionHistory(
                        producers,
                        transactions,
                        Map.of("reader", reader),
                        consumed,
                        samples,
                        working,
                        end);
        return TransactionChecker.check(history).stream().map(Promise.Broken::promise).toList();
    }

    @Test
    void acceptsAnUnknownOutcomeThatIsWholeOrAbsent() {
        log.addAll(writeBoth(COMMITTED));
        var _ = writeBoth(ABORTED);
        var _ = writeBoth(UNKNOWN);
        log.addAll(writeBoth(UNKNOWN));
        reader.addAll(log.subList(0, 3));

        assertThat(broken()).isEmpty();
    }

    @Test
    void findsAnAbortedRecordInTheFinalLog() {
        log.addAll(writeBoth(ABORTED));

        assertThat(broken()).containsOnly(NO_ABORTED_READ);
    }

    @Test
    void findsAnAbortedRecordThatOnlyAReaderGot() {
        reader.add(writeBoth(ABORTED).getFirst());

        assertThat(broken()).containsOnly(NO_ABORTED_READ, SAME_RECORDS);
        assertThat(broken(Optional.empty())).containsOnly(NO_ABORTED_READ);
    }

    @Test
    void findsACommitAfterWhichAnAbortWasAcknowledged() {
        log.addAll(writeBoth(UNKNOWN));
        List<Write> writes = transactions.removeLast().writes();
        transactions.add(new Transaction(0, PRODUCER, writes, OptionalLong.of(COMMIT), ABORTED));

        assertThat(broken()).containsOnly(NO_ABORTED_READ);
    }

    @Test
    void findsARecordThatWasReadBeforeItsCommit() {
        Seen record = committedInput();
        reader.add(new Seen(LEFT, record.offset(), record.id(), COMMIT - 1));

        assertThat(broken()).containsOnly(NO_ABORTED_READ);
    }

    @Test
    void findsAnUnknownOutcomeOnWhichAGroupAndTheFinalLogDisagree() {
        consumed.addAll(writeBoth(UNKNOWN));

        assertThat(broken()).containsOnly(SAME_RECORDS);
    }

    @Test
    void findsATornTransactionWhateverItsProducerWasTold() {
        log.add(writeBoth(UNKNOWN).getFirst());
        assertThat(broken()).containsExactly(ATOMICITY);

        log.add(writeBoth(COMMITTED).getLast());
        assertThat(broken()).containsExactly(ATOMICITY, ATOMICITY, DURABILITY);
    }

    @Test
    void findsACommittedTransactionThatIsLost() {
        var _ = writeBoth(COMMITTED);

        assertThat(broken()).containsExactly(DURABILITY);
    }

    @Test
    void findsAWriteAtAnotherOffsetThanWasAcknowledged() {
        log.add(new Seen(LEFT, 7, write(COMMITTED, Write.input(LEFT)).getFirst().id(), LATER));

        assertThat(broken()).containsExactly(DURABILITY);
    }

    @Test
    void findsAWriteThatIsStoredTwice() {
        log.add(new Seen(LEFT, 1, committedInput().id(), LATER));

        assertThat(broken()).containsExactly(SENT_ONCE);
    }

    @Test
    void findsRecordsThatNoProducerHasSent() {
        Seen sent = committedInput();
        log.add(new Seen(LEFT, 1, WriteId.parse("garbage"), LATER));
        log.add(new Seen(LEFT, 2, WriteId.parse("0.1"), LATER));
        consumed.add(new Seen(RIGHT, 0, sent.id(), LATER));

        assertThat(broken()).containsExactly(SENT_ONCE, SENT_ONCE, SENT_ONCE);
    }

    @Test
    void findsAReaderThatSkipsACommittedRecord() {
        var _ = committedInput();
        reader.add(committedInput());

        assertThat(broken()).containsExactly(SAME_RECORDS);
    }

    @Test
    void findsTheWritesOfAFencedProducer() {
        log.addAll(writeBoth(UNKNOWN));
        producers.add(new Incarnation("app", COMMIT - 1));

        assertThat(broken()).containsOnly(FENCING);
    }

    @Test
    void findsACommitThatIsAcknowledgedToAFencedProducer() {
        var _ = writeBoth(COMMITTED);
        producers.add(new Incarnation("app", COMMIT - 1));

        assertThat(broken(Optional.empty())).containsExactly(FENCING);
    }

    @Test
    void acceptsACommitThatWinsTheRaceWithASuccessor() {
        log.addAll(writeBoth(COMMITTED));
        producers.add(new Incarnation("app", 0));
        producers.add(new Incarnation("other", COMMIT - 1));
        producers.add(new Incarnation("app", COMMIT + 1));

        assertThat(broken()).isEmpty();
    }

    @Test
    void acceptsOneResultOfEachGroupAfterAttemptsThatDidNotCommit() {
        Seen input = committedInput();
        var _ = write(ABORTED, Write.input(LEFT));
        var _ = transform(ABORTED, "one", input);
        var _ = transform(UNKNOWN, "one", input);
        log.addAll(transform(COMMITTED, "one", input));
        log.addAll(transform(UNKNOWN, "two", input));
        offsets.put("one", Map.of(LEFT, 1L, RIGHT, 0L));
        offsets.put("two", Map.of(LEFT, 2L, RIGHT, 0L));

        assertThat(broken()).isEmpty();
    }

    @Test
    void findsOffsetsThatAreCommittedWithoutTheirResult() {
        var _ = transform(UNKNOWN, "one", committedInput());
        offsets.put("one", Map.of(LEFT, 1L));

        assertThat(broken()).containsExactly(NO_LOST_RESULT);
    }

    @Test
    void findsAnInputThatAGroupNeverReaches() {
        var _ = committedInput();
        offsets.put("one", Map.of(LEFT, 0L));

        assertThat(broken()).containsExactly(NO_LOST_RESULT);
    }

    @Test
    void findsAResultThatIsCommittedWithoutItsOffsets() {
        log.addAll(transform(COMMITTED, "one", committedInput()));
        offsets.put("one", Map.of(LEFT, 0L));

        assertThat(broken()).containsExactly(ATOMICITY);
    }

    @Test
    void findsAnInputWithTwoResults() {
        Seen input = committedInput();
        log.addAll(transform(UNKNOWN, "one", input));
        log.addAll(transform(COMMITTED, "one", input));
        offsets.put("one", Map.of(LEFT, 1L));

        assertThat(broken()).containsExactly(NO_DUPLICATE_RESULT);
    }

    @Test
    void findsAStuckLastStableOffsetWithoutAFinalLog() {
        samples.add(new OffsetSample(LEFT, 0, 1, 0));
        samples.add(new OffsetSample(LEFT, Duration.ofMinutes(1).toNanos(), 1, 0));

        assertThat(broken(Optional.empty())).containsExactly(NO_HANGING);
    }

    @Test
    void findsALostAndADuplicatedResultOfAnotherClient() {
        Seen input = committedInput();
        offsets.put("librdkafka", Map.of(LEFT, 1L));
        assertThat(broken()).containsExactly(Promise.NO_LOST_RESULT);

        log.add(new Seen(Topics.resultsOf("librdkafka"), 0, input.id(), LATER));
        assertThat(broken()).isEmpty();

        log.add(new Seen(Topics.resultsOf("librdkafka"), 1, input.id(), LATER));
        assertThat(broken()).containsExactly(Promise.NO_DUPLICATE_RESULT);
    }

    private List<String> wrongInBackup(Long... acknowledged) {
        return RestoredTransactions.check(
                new TransactionHistory.End(log, offsets), ends, transactions, Set.of(acknowledged));
    }

    @Test
    void aBackupMayLackOnlyWholeTransactionsThatWereNotAcknowledgedBefore() {
        log.addAll(writeBoth(COMMITTED));
        List<Seen> later = writeBoth(COMMITTED);
        assertThat(wrongInBackup(0L)).isEmpty();
        assertThat(wrongInBackup(0L, 1L)).singleElement().asString().contains("0 of its 2 writes");

        log.add(later.getFirst());
        assertThat(wrongInBackup(0L)).singleElement().asString().contains("1 of its 2 writes");

        log.add(later.getLast());
        log.addAll(writeBoth(ABORTED));
        assertThat(wrongInBackup(0L)).singleElement().asString().contains("ABORTED");
    }

    @Test
    void aBackupHasAResultExactlyIfItHasItsOffsetAndItsInput() {
        Seen input = committedInput();
        List<Seen> result = transform(COMMITTED, "app", input);
        offsets.put("app", Map.of(LEFT, 0L));
        assertThat(wrongInBackup()).isEmpty();

        log.addAll(result);
        assertThat(wrongInBackup()).singleElement().asString().contains("the offset 0");

        offsets.put("app", Map.of(LEFT, 1L));
        assertThat(wrongInBackup()).isEmpty();

        log.removeAll(result);
        assertThat(wrongInBackup()).singleElement().asString().endsWith("the results []");

        log.addAll(result);
        log.remove(input);
        ends.remove(LEFT);
        assertThat(wrongInBackup())
                .satisfiesExactly(
                        one -> assertThat(one).contains("beyond the end of inputs-0"),
                        one -> assertThat(one).contains("of the missing input"));
    }
}
