package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.v1.ProduceResponse;

/// What a producer holds, and what it does with its stream. The test is the server.
final class SendBufferTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final ProducerConfig PATIENT =
            ProducerConfig.defaults().withTimeouts(HOUR, HOUR);
    private static final List<Bytes> ONE = List.of(Bytes.utf8("value"));
    private static final long ONE_BYTES = PendingSend.ofAll(ONE).bytes();

    private final ScriptedChannel channel = new ScriptedChannel();
    private final List<Producer> started = new ArrayList<>();

    private Producer start(ProducerConfig config) {
        started.add(
                Producer.start(
                        channel,
                        config,
                        new SplittableRandom(1),
                        new SeenOffsets(),
                        SendResults.NO_LISTENER));
        return started.getLast();
    }

    @AfterEach
    void stop() {
        started.forEach(SendBufferTest::abort);
    }

    private static void abort(Producer producer) {
        Thread.currentThread().interrupt();
        producer.close();
        var _ = Thread.interrupted();
    }

    private static void acknowledge(ScriptedChannel.Request request, long offset) {
        request.call().respond(ProduceResponse.newBuilder().setOffset(offset).build());
    }

    private static CompletableFuture<OffsetRange> sendNow(Producer producer) {
        return producer.sendAwaited(ONE, Deadline.after(Duration.ZERO));
    }

    @Test
    void takesAsMuchAsFitsAndMoreAfterEachResponse() {
        Producer producer = start(PATIENT.withBatches(1, 1).withBufferBytes(2 * ONE_BYTES));
        var first = sendNow(producer);
        var _ = sendNow(producer);
        assertThatThrownBy(() -> sendNow(producer)).hasMessageContaining("no room");

        acknowledge(channel.take(), 7);

        assertThat(first).isCompletedWithValue(new OffsetRange(7, 8));
        assertThat(sendNow(producer)).isNotDone();
        assertThatThrownBy(() -> sendNow(producer)).hasMessageContaining("no room");
    }

    @Test
    void aWithdrawnSendFailsAndLeavesItsRoom() {
        Producer producer = start(PATIENT.withBatches(1, 1).withBufferBytes(2 * ONE_BYTES));
        var sent = sendNow(producer);
        var _ = channel.take();
        var waiting = sendNow(producer);

        assertThat(producer.withdraw(sent)).isEmpty();
        assertThat(producer.withdraw(waiting)).containsInstanceOf(LogUnavailableException.class);

        assertThat(waiting).isCompletedExceptionally();
        assertThat(sendNow(producer)).isNotDone();
    }

    @Test
    void anInterruptEndsAWaitAndIsKept() {
        Producer producer = start(PATIENT.withBufferBytes(1));
        var _ = sendNow(producer);

        for (Runnable wait : List.<Runnable>of(producer::flush, () -> sendNow(producer).join())) {
            Thread.currentThread().interrupt();
            Throwable failure = catchThrowable(wait::run);

            assertThat(Thread.interrupted()).isTrue();
            assertThat(failure).hasMessage("interrupted while waiting for the log");
        }
    }

    @Test
    void closingFinishesTheStream() {
        Producer producer = start(PATIENT);
        assertThat(producer.hasEnded()).isFalse();
        var _ = sendNow(producer);
        var request = channel.take();
        acknowledge(request, 0);
        assertThat(producer.isClosed()).isFalse();

        producer.close();

        assertThat(request.call().isHalfClosed).isTrue();
        assertThat(producer.isClosed()).isTrue();
        assertThat(producer.hasEnded()).isTrue();
    }

    @Test
    void anInterruptedCloseCancelsTheStream() {
        Producer producer = start(PATIENT);
        var sent = sendNow(producer);
        var request = channel.take();

        abort(producer);

        assertThat(request.call().isCancelled).isTrue();
        assertThat(sent.exceptionNow()).isInstanceOf(OutcomeUnknownException.class);
    }

    @Test
    void cancelsAStreamThatDoesNotRespond() {
        var _ = sendNow(start(PATIENT.withTimeouts(HOUR, Duration.ofMillis(1))));

        var request = channel.take();

        Background.until(() -> request.call().isCancelled);
    }

    @Test
    void theLargestSendsAreNotRejectedForTheirSize() {
        Producer producer = start(PATIENT);
        producer.close();
        Bytes largest = Bytes.wrap(new byte[16 * 1024 * 1024]);

        assertThat(
                        List.of(
                                producer.send(largest).exceptionNow(),
                                producer.sendAll(List.of(largest)).exceptionNow(),
                                producer.sendAll(Collections.nCopies(100_000, Bytes.EMPTY))
                                        .exceptionNow()))
                .hasOnlyElementsOfType(LogUnavailableException.class);
    }

    @Test
    void theCallerOfAnIdleProducerSendsASmallBatchItself() {
        Producer producer = start(PATIENT);
        long overhead = PendingSend.of(Bytes.EMPTY).bytes();
        int most = (int) (16 * 1024 - overhead);

        // It does so only while the sender thread waits, and that has just begun to run.
        Background.until(() -> isSentByTheCaller(producer, most));

        assertThat(isSentByTheCaller(producer, most + 1)).isFalse();
    }

    private boolean isSentByTheCaller(Producer producer, int bytes) {
        var sent = producer.sendAwaited(List.of(Bytes.wrap(new byte[bytes])), Deadline.never());
        var request = channel.take();
        acknowledge(request, 0);
        assertThat(sent).isCompleted();
        return request.sender().equals(Thread.currentThread());
    }

    @Test
    void hasAllResultsOnceItHasFailedWhatWasLeft() {
        SendBuffer buffer =
                new SendBuffer(
                        PATIENT, () -> 7, channel, new SeenOffsets(), SendResults.NO_LISTENER);
        var failure = new LogUnavailableException("broken");
        var early = PendingSend.awaited(ONE);
        var late = PendingSend.awaited(ONE);
        buffer.add(early, Deadline.never());
        assertThat(buffer.hasAllResults()).isFalse();

        buffer.abort(failure);
        buffer.add(late, Deadline.never());

        assertThat(buffer.hasAllResults()).isTrue();
        assertThat(early.result().exceptionNow()).isSameAs(failure);
        assertThat(late.result().exceptionNow()).hasMessage("the producer is closed");
    }
}
