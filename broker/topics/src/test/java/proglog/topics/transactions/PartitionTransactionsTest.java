package proglog.topics.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.topics.v1.Marker.Kind.KIND_ABORT;
import static proglog.topics.v1.Marker.Kind.KIND_BEGIN;
import static proglog.topics.v1.Marker.Kind.KIND_COMMIT;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.topics.v1.Marker;
import proglog.topics.v1.PartitionTransactionsState;
import proglog.topics.v1.ProducerEpoch;

final class PartitionTransactionsTest {

    private static final ProducerEpoch A = ProducerEpoch.newBuilder().setId(1).build();
    private static final ProducerEpoch B = ProducerEpoch.newBuilder().setId(2).build();

    private long compacted;
    private long end;
    private long millis;
    private PartitionTransactions partition = new PartitionTransactions(() -> compacted);

    private void mark(Marker.Kind kind, ProducerEpoch producer, long number) {
        Marker marker =
                Marker.newBuilder()
                        .setKind(kind)
                        .setProducer(producer)
                        .setNumber(number)
                        .setMillis(millis)
                        .build();
        partition.apply(ByteBuffer.wrap(marker.toByteArray()));
    }

    private void append(ProducerEpoch... producers) {
        for (ProducerEpoch producer : producers) {
            partition.applied(new OffsetRange(end, ++end), Optional.of(producer));
        }
    }

    private void appendPlain() {
        partition.applied(new OffsetRange(end, ++end), Optional.empty());
    }

    private long stable() {
        return partition.stableOffset(new OffsetRange(0, end));
    }

    private List<OffsetRange> aborted() {
        try {
            var state = PartitionTransactionsState.parseFrom(partition.snapshot());
            return new OffsetRanges(state.getAbortedList()).from(0, Integer.MAX_VALUE);
        } catch (IOException malformed) {
            throw new AssertionError(malformed);
        }
    }

    @Test
    void theFirstOpenTransactionHoldsTheLastStableOffsetBack() {
        appendPlain();
        mark(KIND_BEGIN, A, 1);
        mark(KIND_BEGIN, B, 1);
        appendPlain();
        assertThat(stable()).isEqualTo(2);

        append(A, B, A);
        appendPlain();
        assertThat(stable()).isEqualTo(2);
        assertThat(partition.open().getFirst().getBegin().getProducer()).isEqualTo(A);

        mark(KIND_ABORT, A, 1);
        assertThat(partition.committedFrom(0))
                .isEqualTo(new Committed(3, List.of(new OffsetRange(2, 3))));
        mark(KIND_COMMIT, B, 1);
        assertThat(partition.committedFrom(3))
                .isEqualTo(new Committed(6, List.of(new OffsetRange(4, 5))));
    }

    @Test
    void aRecordThatTheLogHasButThisClassHasNotSeenIsNotStable() {
        appendPlain();

        assertThat(partition.stableOffset(new OffsetRange(0, 5))).isEqualTo(1);
        assertThatThrownBy(() -> partition.isAborted(1))
                .isInstanceOf(LogUnavailableException.class);
    }

    @Test
    void aLateBatchIsAbortedAtOnceAndALateBeginReopensNothing() {
        mark(KIND_COMMIT, A, 1);
        mark(KIND_BEGIN, A, 1);
        append(A);

        assertThat(partition.open()).isEmpty();
        assertThat(partition.isAborted(0)).isTrue();
        assertThat(stable()).isEqualTo(1);
    }

    @Test
    void aLateMarkerDoesNotEndTheNextTransaction() {
        mark(KIND_BEGIN, A, 1);
        mark(KIND_ABORT, A, 1);
        mark(KIND_BEGIN, A, 2);
        append(A);
        mark(KIND_ABORT, A, 1);
        mark(KIND_BEGIN, A, 2);
        assertThat(stable()).isZero();

        mark(KIND_COMMIT, A, 2);
        assertThat(aborted()).isEmpty();
        assertThat(stable()).isEqualTo(1);
    }

    @Test
    void aBatchOfAnotherEpochDoesNotJoinTheOpenTransaction() {
        ProducerEpoch successor = A.toBuilder().setEpoch(1).build();
        mark(KIND_BEGIN, successor, 2);
        append(successor, A);
        mark(KIND_COMMIT, successor, 2);

        assertThat(aborted()).containsExactly(new OffsetRange(1, 2));
    }

    @Test
    void aTransactionWhoseMarkerWasLostIsAbortedByTheNext() {
        mark(KIND_BEGIN, A, 1);
        append(A);
        mark(KIND_COMMIT, A, 2);

        assertThat(aborted()).containsExactly(new OffsetRange(0, 1));
    }

    @Test
    void aSnapshotHasOpenTransactionsEndedNumbersAndAbortedRecords() throws IOException {
        assertThat(partition.snapshot()).isEmpty();
        mark(KIND_BEGIN, A, 1);
        append(A);
        mark(KIND_ABORT, A, 1);
        mark(KIND_BEGIN, B, 7); // still without a record

        byte[] snapshot = partition.snapshot();
        partition = new PartitionTransactions(() -> compacted);
        partition.restore(snapshot, 0);
        partition.restored(end);
        mark(KIND_BEGIN, A, 1);
        append(B, A);

        assertThat(stable()).isEqualTo(1);
        assertThat(aborted()).containsExactly(new OffsetRange(0, 1), new OffsetRange(2, 3));
    }

    @Test
    void trimsAndCompactionFreeTheMemoryAndExposeNoAbortedRecord() throws IOException {
        for (int i = 0; i < 3; i++) {
            append(A);
            appendPlain();
        }
        partition.trim(Trim.below(2));
        assertThatThrownBy(() -> partition.committedFrom(0))
                .isInstanceOf(OffsetOutOfRangeException.class);

        compacted = 4;
        mark(KIND_ABORT, B, 1);
        assertThat(aborted()).containsExactly(new OffsetRange(4, 5));
        assertThat(partition.committedFrom(2)).isEqualTo(new Committed(4, List.of()));

        PartitionTransactions uncompacted = new PartitionTransactions(() -> 0);
        uncompacted.restore(partition.snapshot(), 2);
        uncompacted.restored(end);
        assertThatThrownBy(() -> uncompacted.committedFrom(2))
                .isInstanceOf(LogUnavailableException.class);
        assertThatThrownBy(() -> uncompacted.isAborted(2))
                .isInstanceOf(LogUnavailableException.class);
        assertThatThrownBy(() -> uncompacted.committedFrom(1))
                .isInstanceOf(OffsetOutOfRangeException.class);
    }

    @Test
    void aCleaningThatATrimHasOvertakenGetsNoAbortsThatAreIncomplete() {
        append(A);
        appendPlain();
        append(A);
        appendPlain();
        partition.trim(Trim.below(2));

        assertThatThrownBy(() -> partition.abortedIn(new OffsetRange(0, 4)))
                .isInstanceOf(OffsetOutOfRangeException.class);
        assertThat(partition.abortedIn(new OffsetRange(2, 4)).at(2)).isPresent();
    }

    @Test
    void aCleaningGetsNoAbortsWhileOneOfItsRecordsIsUndecided() {
        mark(KIND_BEGIN, A, 1);
        append(A);

        assertThatThrownBy(() -> partition.abortedIn(new OffsetRange(0, 1)))
                .hasMessageContaining("beyond the last stable offset 0");
    }

    @Test
    void aTrimOfAbortedRecordsTakesNothingFromAReaderBeforeThem() throws IOException {
        appendPlain();
        append(A, A);
        partition.trim(Trim.below(3));
        append(A);
        partition.trim(Trim.below(4));
        partition.restore(partition.snapshot(), 4);

        assertThat(partition.readable(new OffsetRange(4, 4))).isEqualTo(new OffsetRange(1, 1));
        assertThat(partition.committedFrom(1).abortedAt(1)).contains(new OffsetRange(1, 4));
        assertThatThrownBy(() -> partition.committedFrom(0))
                .isInstanceOf(OffsetOutOfRangeException.class);

        appendPlain();
        assertThat(partition.readable(new OffsetRange(4, 5))).isEqualTo(new OffsetRange(1, 5));
        partition.trim(Trim.below(5));
        assertThat(aborted()).isEmpty();
        assertThatThrownBy(() -> partition.committedFrom(1))
                .isInstanceOf(OffsetOutOfRangeException.class);
    }

    @Test
    void compactionEndsAfterACommittedRecord() {
        appendPlain();
        append(A);
        mark(KIND_BEGIN, B, 1);
        append(B);
        appendPlain();
        assertThat(partition.cleanableEnd(4)).isEqualTo(1);

        mark(KIND_COMMIT, B, 1);
        assertThat(partition.cleanableEnd(4)).isEqualTo(4);
    }

    @Test
    void aReaderGetsManyAbortsInPieces() {
        for (int i = 0; i < 300; i++) {
            append(A);
            appendPlain();
        }
        Committed first = partition.committedFrom(0);

        assertThat(first.end()).isEqualTo(511);
        assertThat(first.abortedAt(510)).isPresent();
        assertThat(first.abortedAt(509)).isEmpty();
        assertThat(partition.committedFrom(511).end()).isEqualTo(600);
    }

    @Test
    void markersTakeNoMemoryAndAbortsInARowAreOneRun() {
        mark(KIND_BEGIN, B, 1);
        append(B); // it holds all that follows back
        for (int number = 1; number <= 2000; number++) {
            mark(KIND_BEGIN, A, number);
            append(A);
            var marker = Marker.newBuilder().setProducer(A).setNumber(number);
            partition.applied(
                    end++, marker.setKind(number <= 1000 ? KIND_COMMIT : KIND_ABORT).build());
        }

        assertThat(aborted()).containsExactly(new OffsetRange(2001, 4001));
        assertThat(partition.snapshot()).hasSizeLessThan(100);
    }

    @Test
    void endedNumbersExpire() {
        mark(KIND_COMMIT, A, 1);
        long one = partition.bytes(millis);
        millis += Duration.ofHours(2).toMillis();
        assertThat(partition.bytes(millis)).isZero();
        mark(KIND_COMMIT, B, 1);

        assertThat(partition.bytes(millis)).isEqualTo(one).isPositive();
    }
}
