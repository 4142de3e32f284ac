package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.Batch;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.ProducerSequence;
import proglog.grpc.NotPermittedException;

/// [BatchQueue#ended]. Which batch is next, and which one a failure is about.
final class BatchQueueTest {

    private static final long MS = 1_000_000;

    private final LogUnavailableException notNow = new LogUnavailableException("not now");
    private final OutcomeUnknownException unknown = new OutcomeUnknownException("who knows");
    private final IllegalArgumentException tooLarge = new IllegalArgumentException("large");
    private final NotPermittedException notYou =
            new NotPermittedException("not you", new IllegalStateException());

    private final BatchQueue queue =
            new BatchQueue(
                    ProducerConfig.defaults()
                            .withBatches(250, 4)
                            .withTimeouts(Duration.ofMillis(100), Duration.ofMillis(10)),
                    () -> 7);

    @Test
    void sendsTheFirstValuesAtOnceAndCollectsLaterOnes() {
        var _ = add(Bytes.utf8("a"), 0);
        ProducerBatch first = queue.next();
        var _ = add(Bytes.utf8("b"), 0);
        queue.next();
        var _ = add(Bytes.utf8("c"), 0);

        assertThat(queue.hasNext()).as("room left, and two in flight").isFalse();
        var _ = add(Bytes.utf8("d"), 0);
        assertThat(queue.answered()).isSameAs(first);
        assertThat(queue.hasNext()).isTrue();
        assertThat(queue.next().toBatch())
                .isEqualTo(
                        new Batch(
                                List.of(Bytes.utf8("c"), Bytes.utf8("d")),
                                new ProducerSequence(7, 3)));
    }

    @Test
    void beginsABatchWhenTheLastOneIsFull() {
        for (int i = 0; i < 5; i++) {
            var _ = add(Bytes.utf8("value " + i), 0);
        }

        assertThat(sendAll()).extracting(batch -> batch.toBatch().size()).containsExactly(2, 2);
        queue.answered();
        assertThat(sendAll()).extracting(batch -> batch.toBatch().size()).containsExactly(1);
    }

    @Test
    void keepsTheValuesOfOneSendTogether() {
        PendingSend<OffsetRange> pair = many("a", "b");
        PendingSend<OffsetRange> large = many("c".repeat(200), "d".repeat(200));
        CompletableFuture<Long> single = add(Bytes.utf8("e"), 0);
        queue.add(pair, 0); // has no room behind the first
        queue.add(large, 0); // nor anywhere

        List<ProducerBatch> sent = sendAll();
        Results.complete(sent.getFirst(), 10);
        Results.complete(sent.get(1), 11);
        Results.fail(sent.getLast(), tooLarge);

        assertThat(sent).extracting(batch -> batch.toBatch().size()).containsExactly(1, 2, 2);
        assertThat(single).isCompletedWithValue(10L);
        assertThat(pair.result()).isCompletedWithValue(new OffsetRange(11, 13));
        assertThat(large.result().exceptionNow()).isSameAs(tooLarge);
    }

    private static PendingSend<OffsetRange> many(String... values) {
        return PendingSend.ofAll(Stream.of(values).map(Bytes::utf8).toList());
    }

    @Test
    void limitsTheBatchesInFlight() {
        full(6);

        assertThat(sendAll()).hasSize(4);
        queue.answered();
        assertThat(sendAll()).hasSize(1);
    }

    @Test
    void repeatsBatchesInOrderAndWithTheirNumbers() {
        full(3);
        List<Batch> sent = batches(sendAll());
        queue.answered();

        assertThat(queue.ended(unknown)).isEmpty();
        var _ = add(Bytes.utf8("later"), 0);

        assertThat(batches(sendAll())).isEqualTo(sent.subList(1, 3));
    }

    // Otherwise its sequence number would stand for other values.
    @Test
    void addsNothingToABatchThatWasSent() {
        var _ = add(Bytes.utf8("a"), 0);
        List<Batch> sent = batches(sendAll());
        queue.ended(unknown);

        var _ = add(Bytes.utf8("b"), 0);

        assertThat(batches(sendAll()).getFirst()).isEqualTo(sent.getFirst());
    }

    @Test
    void findsOutWhichOfSeveralWasRefused() {
        List<CompletableFuture<Long>> sends = full(3);
        sendAll();

        assertThat(queue.ended(tooLarge)).isEmpty();
        ProducerBatch first = queue.next();
        assertThat(queue.hasNext()).as("one at a time").isFalse();
        assertThat(queue.answered()).isSameAs(first);
        assertThat(sendAll()).hasSize(2);
        assertThat(queue.ended(tooLarge)).isEmpty();
        ProducerBatch second = queue.next();
        Optional<ProducerBatch> refused = queue.ended(tooLarge);

        assertThat(refused).contains(second);
        Results.fail(second, tooLarge);
        assertThat(failure(sends.get(1))).isSameAs(tooLarge);
        assertThat(sendAll()).hasSize(1);
        assertThat(sends.get(2)).isNotDone();
    }

    @Test
    void failsTheFirstBatchWithoutPermission() {
        List<CompletableFuture<Long>> sends = full(2);

        Optional<ProducerBatch> refused = queue.ended(notYou);

        assertThat(refused).as("no permission, none in flight: the first is refused").isPresent();
        Results.fail(refused.orElseThrow(), notYou);
        assertThat(failure(sends.getFirst())).isSameAs(notYou);
        assertThat(sendAll()).hasSize(1);
    }

    @Test
    void doesNotKnowTheOutcomeWhenThePermissionWasRevoked() {
        List<CompletableFuture<Long>> sends = full(2);
        sendAll();
        queue.answered();

        Optional<ProducerBatch> refused = queue.ended(notYou);

        assertThat(refused).as("no permission, one in flight: it is refused").isPresent();
        Results.fail(refused.orElseThrow(), notYou);
        assertThat(failure(sends.getLast()))
                .as("the permission was revoked after an answer: the outcome is unknown")
                .isInstanceOf(OutcomeUnknownException.class)
                .hasMessageEndingWith("not you");
    }

    @Test
    void takesOutExpiredBatches() {
        List<CompletableFuture<Long>> sends = new ArrayList<>();
        sends.add(add(Bytes.wrap(new byte[200]), 0));
        sends.add(add(Bytes.wrap(new byte[200]), 50 * MS));
        sendAll();
        queue.ended(notNow);

        List<ProducerBatch> late = queue.expire(100 * MS);
        late.forEach(batch -> Results.fail(batch, notNow));

        assertThat(late).hasSize(1);
        assertThat(failure(sends.getFirst())).as("nothing happened").isSameAs(notNow);
        assertThat(queue.remainingNanos(100 * MS)).isEqualTo(50 * MS);
    }

    @Test
    void neverDeniesABatchThatMayBeStored() {
        CompletableFuture<Long> send = add(Bytes.utf8("a"), 0);
        sendAll();
        queue.ended(unknown);
        sendAll();
        queue.ended(notNow);

        queue.expire(100 * MS).forEach(batch -> Results.fail(batch, notNow));

        assertThat(failure(send)).isInstanceOf(OutcomeUnknownException.class);
    }

    @Test
    void waitsLongerTheMoreOftenItFails() {
        full(1);
        assertThat(queue.pauseNanos()).isZero();
        queue.ended(notNow);
        long once = queue.pauseNanos();
        queue.timedOut();
        queue.timedOut();

        assertThat(once).isPositive();
        assertThat(queue.pauseNanos()).isGreaterThan(once);
        assertThat(queue.answerTimeoutNanos()).isEqualTo(40 * MS);
        queue.next();
        queue.answered();
        assertThat(queue.pauseNanos()).isZero();
        assertThat(queue.answerTimeoutNanos()).isEqualTo(10 * MS);
    }

    private CompletableFuture<Long> add(Bytes value, long now) {
        PendingSend<Long> send = PendingSend.of(value);
        queue.add(send, now);
        return send.result();
    }

    private List<CompletableFuture<Long>> full(int batches) {
        List<CompletableFuture<Long>> sends = new ArrayList<>();
        for (int i = 0; i < batches; i++) {
            sends.add(add(Bytes.wrap(new byte[200]), 0));
        }
        return sends;
    }

    private List<ProducerBatch> sendAll() {
        List<ProducerBatch> sent = new ArrayList<>();
        while (queue.hasNext()) {
            sent.add(queue.next());
            sent.getLast().toBatch();
        }
        return sent;
    }

    private static List<Batch> batches(List<ProducerBatch> batches) {
        return batches.stream().map(ProducerBatch::toBatch).toList();
    }

    private static Throwable failure(CompletableFuture<Long> send) {
        assertThat(send).isDone();
        return send.handle((_, failure) -> failure).join();
    }
}
