package proglog.topics.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.Producers;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.CommandKind;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.TestCatalogue;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Recovery;

final class SequencesTest {

    private static final long CREATED = 1000;
    private static final long YOUNG = (CREATED + 1) << Sequences.TIME_SHIFT;
    private static final PartitionEntry PARTITION =
            PartitionEntry.newBuilder().setCreatedMillis(CREATED).build();
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final List<CompletableFuture<OffsetRange>> proposals = new ArrayList<>();
    private Sequences sequences = new Sequences(PARTITION);
    private long millis = CREATED;
    private long term = 1;
    private int holder; // of the batches that are applied

    private static Stamp stamp(long producer, int epoch, int sequence) {
        return new Stamp(producer, (short) epoch, sequence, 0);
    }

    private CompletableFuture<OffsetRange> propose(long producer, int epoch, int sequence) {
        return sequences.propose(
                term,
                stamp(producer, epoch, sequence),
                10,
                millis,
                () -> {
                    proposals.add(new CompletableFuture<>());
                    return proposals.getLast();
                });
    }

    private void applied(long producer, int epoch, int sequence, long offset) {
        sequences.expire(millis);
        sequences.applied(
                stamp(producer, epoch, sequence),
                new OffsetRange(offset, offset + 10),
                millis,
                holder);
    }

    private void assertRejected(long producer, int epoch, int sequence, ProducerRejection why) {
        assertThatThrownBy(() -> propose(producer, epoch, sequence).join())
                .hasMessage(why.exception().getMessage());
    }

    @Test
    void takesABatchOnlyAfterTheOneBeforeItEvenIfThatIsInFlight() {
        var _ = propose(YOUNG, 0, 0);
        assertRejected(YOUNG, 0, 20, ProducerRejection.GAP);
        var _ = propose(YOUNG, 0, 10);
        assertThat(proposals).hasSize(2);
    }

    @Test
    void givesARepetitionTheOffsetsOfTheFirstAttempt() {
        var _ = propose(YOUNG, 0, 0);
        CompletableFuture<OffsetRange> inFlight = propose(YOUNG, 0, 0);
        assertThat(inFlight).isNotDone();
        applied(YOUNG, 0, 0, 70);
        proposals.getFirst().complete(new OffsetRange(70, 80));

        assertThat(inFlight).isCompletedWithValue(new OffsetRange(70, 80));
        assertThat(propose(YOUNG, 0, 0)).isCompletedWithValue(new OffsetRange(70, 80));
        assertThat(proposals).hasSize(1);
    }

    @Test
    void leavesAGapWhereRaftHasRejectedABatch() {
        var _ = propose(YOUNG, 0, 0);
        proposals.getFirst().completeExceptionally(new LogUnavailableException("overloaded"));

        assertRejected(YOUNG, 0, 10, ProducerRejection.FORGOTTEN);
        assertThat(propose(YOUNG, 0, 0)).isNotDone();
    }

    @Test
    void proposesABatchInDoubtAgainOnlyInALaterTerm() {
        var _ = propose(YOUNG, 0, 0);
        proposals.getFirst().completeExceptionally(new OutcomeUnknownException("late"));
        assertThat(propose(YOUNG, 0, 0)).isCompletedExceptionally();
        assertThat(proposals).hasSize(1);

        term++;
        assertRejected(YOUNG, 0, 10, ProducerRejection.FORGOTTEN);
        assertThat(propose(YOUNG, 0, 0)).isNotDone();
    }

    @Test
    void countsOnFromZeroAfterTheGreatestSequence() {
        applied(YOUNG, 0, Integer.MAX_VALUE - 3, 0);
        assertThat(propose(YOUNG, 0, 6)).isNotDone();
    }

    @Test
    void beginsEachEpochAtZeroAndEndsTheOneBefore() {
        applied(YOUNG, 0, 0, 0);
        assertRejected(YOUNG, 1, 10, ProducerRejection.GAP);
        var _ = propose(YOUNG, 1, 0);
        assertRejected(YOUNG, 0, 10, ProducerRejection.OLD_EPOCH);
        assertRejected(YOUNG, 0, 0, ProducerRejection.OLD_EPOCH);
    }

    @Test
    void letsAnUnknownProducerBeginAnywhere() {
        assertThat(propose(YOUNG - (2L << Sequences.TIME_SHIFT), 0, 10)).isNotDone();
        assertThat(propose(YOUNG, 3, 10)).isNotDone();
        assertRejected(YOUNG, 3, 30, ProducerRejection.GAP);
    }

    @Test
    void afterAnElectionAnUnknownProducerBeginsWithTheBatchThatItRetriesFirst() {
        term++;
        assertRejected(YOUNG, 0, 20, ProducerRejection.FORGOTTEN);
        assertRejected(YOUNG, 0, 30, ProducerRejection.FORGOTTEN);

        assertThat(propose(YOUNG, 0, 10)).isNotDone();
        proposals.getLast().completeExceptionally(new LogUnavailableException("overloaded"));
        assertRejected(YOUNG, 0, 20, ProducerRejection.FORGOTTEN);

        assertThat(propose(YOUNG, 0, 20)).as("the producer has given up 10").isNotDone();
    }

    @Test
    void recognisesARetryHoweverManyOthersHaveWrittenAlsoAfterASnapshot() throws IOException {
        for (int batch = 0; batch < 7; batch++) {
            applied(YOUNG, 0, 10 * batch, 10L * batch);
        }
        othersWrite(200_000);
        assertThat(sequences.holdings(millis).total()).isLessThanOrEqualTo(200_005 * 64);

        reload(PARTITION);

        assertRejected(YOUNG, 0, 10, ProducerRejection.GAP);
        assertThat(propose(YOUNG, 0, 20)).isCompletedWithValue(new OffsetRange(20, 30));
        assertThat(propose(YOUNG, 0, 60)).isCompletedWithValue(new OffsetRange(60, 70));
        assertThat(propose(YOUNG + 1, 0, 0)).isCompletedWithValue(new OffsetRange(110, 120));
        assertThat(propose(YOUNG, 0, 70)).isNotDone();
    }

    private void othersWrite(int count) {
        for (int other = 1; other <= count; other++) {
            applied(YOUNG + other, 0, 0, 100 + 10L * other);
        }
    }

    private void reload(PartitionEntry partition) throws IOException {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        sequences.writeTo(new DataOutputStream(written));
        sequences = new Sequences(partition);
        sequences.readFrom(new DataInputStream(new ByteArrayInputStream(written.toByteArray())));
    }

    @Test
    void letsAProducerGoOnThatHasExpiredAfterADay() throws IOException {
        applied(YOUNG, 0, 0, 0);
        millis += DAY;
        sequences.expire(millis);
        assertThat(propose(YOUNG, 0, 0)).isCompletedWithValue(new OffsetRange(0, 10));

        millis += DAY / 12;
        sequences.expire(millis);
        reload(PARTITION);

        term++;
        assertThat(propose(YOUNG, 0, 500)).isNotDone();
        assertRejected(YOUNG, 0, 520, ProducerRejection.GAP);
        assertRejected(YOUNG + 1, 0, 10, ProducerRejection.FORGOTTEN);
    }

    @Test
    void recognizesARetryAfterAMonthInABackup() {
        applied(YOUNG, 0, 0, 0);
        sequences.use(
                TestCatalogue.stopped(AgeClock.RUNNING, millis)
                        .started(millis + 30 * DAY)
                        .heldFor(Duration.ZERO, 0));

        millis += 30 * DAY + DAY / 2;
        sequences.expire(millis);
        assertThat(propose(YOUNG, 0, 0)).isCompletedWithValue(new OffsetRange(0, 10));

        millis += DAY;
        sequences.expire(millis);
        assertThat(sequences.remembers(YOUNG)).isFalse();
    }

    @Test
    void letsANewcomerWaitInsteadOfForgettingAProducer() {
        othersWrite(Sequences.MAX_BATCHES);

        assertThatThrownBy(() -> propose(YOUNG, 0, 0).join())
                .isInstanceOf(LogUnavailableException.class);
        assertThat(propose(YOUNG + 1, 0, 10)).isNotDone();
        millis += 2 * DAY;
        assertThat(propose(YOUNG, 0, 0)).isNotDone();
    }

    private boolean evict(Set<Long> spared) {
        return evict(OptionalInt.empty(), spared);
    }

    private boolean evict(OptionalInt key, Set<Long> spared) {
        Optional<Eviction> due = sequences.eviction(millis, key, spared);
        due.ifPresent(
                one -> sequences.evict(Eviction.decode(CommandKind.content(one.encode())), spared));
        return due.isPresent();
    }

    private long startedNow(int suffix) {
        return (millis << Sequences.TIME_SHIFT) + suffix;
    }

    @Test
    void evictsTheOldestShortLivedProducersAfterTenMinutesAndLetsThemGoOn() {
        millis += DAY / 12;
        applied(YOUNG, 0, 0, 0); // has lived for two hours
        long first = startedNow(0);
        for (int i = 0; i < 11; i++) {
            applied(first + i, 0, 0, 10 + 10L * i);
        }
        millis += Duration.ofMinutes(10).toMillis();
        assertThat(evict(Set.of())).isFalse();

        millis += Duration.ofMinutes(1).toMillis();
        assertThat(evict(Set.of(first))).isTrue();

        assertThat(LongStream.range(first, first + 11).filter(id -> !sequences.remembers(id)))
                .containsExactly(first + 1, first + 2, first + 3);
        assertThat(propose(YOUNG, 0, 0)).isCompletedWithValue(new OffsetRange(0, 10));
        term++;
        assertThat(propose(first + 1, 0, 10)).isNotDone();
    }

    @Test
    void evictsOnlyThePrincipalThatItNamesAlsoAfterARestart() throws IOException {
        long first = startedNow(0);
        for (int i = 0; i < 12; i++) {
            holder = Holder.key(i < 4 ? "billing" : "sink");
            applied(first + i, 0, 0, 10L * i);
        }
        reload(PARTITION);
        millis += DAY / 6;
        int sink = BatchTable.key(holder);

        assertThat(evict(OptionalInt.of(sink), Set.of())).isTrue();

        assertThat(LongStream.range(first, first + 12).filter(id -> !sequences.remembers(id)))
                .containsExactly(first + 4, first + 5);
        assertThat(sequences.holdings(millis).byPrincipal())
                .isEqualTo(Map.of(sink, 6 * 64L, BatchTable.key(Holder.key("billing")), 4 * 64L));
    }

    @Test
    void evictsTheEarlierBatchesOfAProducerThatHaveAnotherKey() {
        long upgraded = startedNow(0);
        applied(upgraded + 100, 0, 0, 0);
        for (int batch = 0; batch < 5; batch++) {
            holder = batch < 3 ? 0 : Holder.key("sink");
            applied(upgraded, 0, 10 * batch, 10 + 10L * batch);
        }
        for (int i = 1; i <= 6; i++) {
            applied(upgraded + i, 0, 0, 50 + 10L * i);
        }
        millis += DAY / 6;
        int sink = BatchTable.key(holder);

        assertThat(evict(OptionalInt.of(sink), Set.of())).isTrue();

        assertThat(propose(upgraded, 0, 50)).isNotDone();
        assertThat(sequences.holdings(millis).byPrincipal())
                .isEqualTo(Map.of(0, 64L, sink, 6 * 64L));
    }

    @Test
    void aFloodOfRecentProducersEvictsNoLongLivedOne() {
        millis += DAY / 12;
        applied(YOUNG, 0, 0, 0);
        millis += DAY / 12;
        for (int i = 0; i < 11; i++) {
            applied(startedNow(i), 0, 0, 10 + 10L * i);
        }

        assertThat(evict(Set.of())).isFalse();
    }

    @Test
    void evictsLongLivedProducersIfThoseFillThePartitionAlsoAfterARestart() throws IOException {
        millis += DAY / 12;
        othersWrite(8);
        reload(PARTITION);
        millis += DAY / 12;

        assertThat(evict(Set.of())).isTrue();

        assertThat(LongStream.rangeClosed(1, 8).filter(i -> !sequences.remembers(YOUNG + i)))
                .containsExactly(1L, 2L);
    }

    @Test
    void letsEachProducerSkipWhatARecoveryHasLostButOnlyOnce() throws IOException {
        applied(YOUNG, 0, 0, 0);
        Recovery recovery = Recovery.newBuilder().setEpoch(900).setEnd(10).setMillis(5000).build();
        reload(PARTITION.toBuilder().addRecoveries(recovery).build());

        term = 900;
        assertThat(propose(YOUNG + 1, 0, 30)).isNotDone();
        assertRejected(6000L << Sequences.TIME_SHIFT, 0, 30, ProducerRejection.FORGOTTEN);
        assertThat(propose(YOUNG, 0, 200)).isNotDone();
        proposals.getLast().completeExceptionally(new LogUnavailableException("overloaded"));
        assertRejected(YOUNG, 0, 210, ProducerRejection.GAP);
        assertThat(propose(YOUNG, 0, 200)).isNotDone();
        applied(YOUNG, 0, 200, 10);
        assertRejected(YOUNG, 0, 300, ProducerRejection.GAP);
    }

    @Test
    void givesAnEarlierVersionTheProducersThatItWouldHaveKept() throws IOException {
        othersWrite(Producers.PRODUCERS + 5);
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        sequences.writeLatestTo(new DataOutputStream(written));

        DataInputStream in = new DataInputStream(new ByteArrayInputStream(written.toByteArray()));
        assertThat(in.readLong()).isEqualTo(YOUNG + 5);
        assertThat(in.readInt()).isEqualTo(Producers.PRODUCERS);
        assertThat(in.readLong()).isEqualTo(YOUNG + 6);
    }

    @Test
    void keepsTheFormatOfItsSnapshot() throws IOException {
        applied(7, 1, 20, 70);
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        sequences.writeLatestTo(new DataOutputStream(written));
        byte[] stored =
                HexFormat.of()
                        .parseHex(
                                "000000007d000000"
                                        + "00000001"
                                        + "000000000000000701"
                                        + "000100000014"
                                        + "00000000000000460000000000000050");
        assertThat(written.toByteArray()).isEqualTo(stored);

        sequences = new Sequences(PARTITION);
        sequences.readLatestFrom(new DataInputStream(new ByteArrayInputStream(stored)));
        sequences.expire(100 * DAY); // it has no times, so its day begins now
        assertThat(propose(7, 1, 20)).isCompletedWithValue(new OffsetRange(70, 80));
        assertRejected(7, 1, 40, ProducerRejection.GAP);
    }
}
