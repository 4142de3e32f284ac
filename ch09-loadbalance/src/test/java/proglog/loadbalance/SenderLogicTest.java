package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.grpc.LogReplacedException;
import proglog.loadbalance.SenderLogic.Step;

/// When a producer opens a connection, sends on it, and gives it up.
final class SenderLogicTest {

    private static final long SECOND = 1_000_000_000L;

    private final LogUnavailableException notNow = new LogUnavailableException("not now");
    private final ProducerConfig config =
            ProducerConfig.defaults()
                    .withBatches(250, 4)
                    .withTimeouts(Duration.ofSeconds(30), Duration.ofSeconds(3));
    private final BatchQueue queue = new BatchQueue(config, () -> 7);
    private final FakeChannel channel = new FakeChannel();
    private final SendBuffer buffer =
            new SendBuffer(config, () -> 7, channel, new SeenOffsets(), new CountingListener());
    private final SenderLogic logic =
            new SenderLogic(config, queue, () -> new ProduceConnection(channel, buffer), 0);

    @Test
    void doesNothingWhileThereIsNothingToSend() {
        assertThat(logic.next(0, false)).isEmpty();
        assertThat(logic.maxWaitNanos(0)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void connectsAndSendsOnceTheConnectionIsReady() {
        var _ = add(0);

        ProduceConnection connection = connect(0);
        assertThat(logic.next(0, false)).isEmpty();
        channel.isReady = true;

        assertThat(logic.next(0, false).orElseThrow()).isInstanceOf(Step.Send.class);
        assertThat(logic.answered(connection, 1)).isPresent();
        assertThat(logic.next(1, false)).isEmpty();
    }

    @Test
    void pausesAfterAFailureAndSendsAgainOnAnotherConnection() {
        var _ = add(0);
        ProduceConnection first = ready(0);
        ProducerBatch sent = send(0);

        assertThat(logic.ended(first, notNow, 5)).isEmpty();
        assertThat(logic.next(5, false)).isEmpty();
        long pause = logic.maxWaitNanos(5);
        ready(5 + pause);

        assertThat(pause).isBetween(1L, SECOND);
        assertThat(send(5 + pause)).isSameAs(sent);
    }

    @Test
    void abandonsAConnectionThatDoesNotAnswerAndIgnoresItsEvents() {
        var _ = add(0);
        ProduceConnection first = ready(0);
        ProducerBatch sent = send(0);
        assertThat(logic.maxWaitNanos(SECOND)).isEqualTo(2 * SECOND);

        Step abandon = logic.next(3 * SECOND, false).orElseThrow();
        ProduceConnection second = ready(4 * SECOND);
        ProducerBatch again = send(4 * SECOND);

        assertThat(abandon).isEqualTo(new Step.Abandon(first, "no response for 3 s"));
        assertThat(again).isSameAs(sent);
        assertThat(logic.answered(first, 4 * SECOND)).isEmpty();
        assertThat(logic.ended(first, notNow, 4 * SECOND)).isEmpty();
        assertThat(logic.answered(second, 4 * SECOND)).contains(again);
    }

    @Test
    void waitsAgainAfterEachAnswer() {
        var _ = add(0);
        var _ = add(0);
        ProduceConnection connection = ready(0);
        send(0);
        send(0);

        logic.answered(connection, 2 * SECOND);

        assertThat(logic.next(4 * SECOND, false)).isEmpty();
        assertThat(logic.next(5 * SECOND, false).orElseThrow()).isInstanceOf(Step.Abandon.class);
    }

    @Test
    void failsAnExpiredBatchWithTheLastFailure() {
        CompletableFuture<Long> send = add(0);
        logic.ended(connect(0), notNow, 0);

        failExpired(30 * SECOND);

        assertThat(send.exceptionNow())
                .isInstanceOf(LogUnavailableException.class)
                .hasMessage("not accepted within 30 s: not now");
    }

    @Test
    void doesNotKnowTheOutcomeOfABatchThatExpiresInFlight() {
        CompletableFuture<Long> send = add(0);
        ready(29 * SECOND);
        send(29 * SECOND);

        assertThat(logic.next(30 * SECOND, false).orElseThrow()).isInstanceOf(Step.Abandon.class);
        failExpired(30 * SECOND);

        assertThat(send.exceptionNow()).isInstanceOf(OutcomeUnknownException.class);
    }

    // Another node may lead by now, and the old server forwards every batch.
    @Test
    void connectsAgainAfterAWhileWhenAllBatchesAreAnswered() {
        var _ = add(0);
        ProduceConnection first = ready(0);
        send(0);
        logic.answered(first, 0);
        var _ = add(9 * SECOND);
        send(9 * SECOND);
        var _ = add(10 * SECOND);

        assertThat(logic.next(10 * SECOND, false)).as("a batch is in flight").isEmpty();
        logic.answered(first, 11 * SECOND);

        assertThat(logic.next(11 * SECOND, false)).contains(new Step.Finish(first));
        assertThat(connect(11 * SECOND)).isNotSameAs(first);
    }

    @Test
    void stopsWhenEveryBatchHasItsResult() {
        var _ = add(0);
        ProduceConnection connection = ready(0);
        send(0);

        assertThat(logic.next(0, true)).isEmpty();
        logic.answered(connection, 0);

        assertThat(logic.next(0, true)).contains(new Step.Finish(connection));
        assertThat(logic.next(0, true)).contains(new Step.Stop());
    }

    @Test
    void doesNotPauseWhenAnIdleConnectionHasEnded() {
        var _ = add(0);
        ProduceConnection connection = ready(0);
        send(0);
        logic.answered(connection, 0);

        logic.ended(connection, notNow, 1);
        var _ = add(2);

        assertThat(connect(2)).isNotSameAs(connection);
    }

    @Test
    void countsItsTimeoutsFromTheSendAndPausesAfterOne() {
        var _ = add(100 * SECOND);
        ProduceConnection first = ready(100 * SECOND);
        assertThat(logic.maxWaitNanos(101 * SECOND)).isEqualTo(29 * SECOND);
        send(101 * SECOND);

        assertThat(logic.maxWaitNanos(102 * SECOND)).isEqualTo(2 * SECOND);
        assertThat(logic.next(104 * SECOND - 1, false)).isEmpty();
        assertThat(logic.next(104 * SECOND, false))
                .contains(new Step.Abandon(first, "no response for 3 s"));
        assertThat(logic.maxWaitNanos(104 * SECOND)).isEqualTo(SECOND / 4);
        assertThat(logic.next(104 * SECOND + SECOND / 4 - 1, false)).isEmpty();
    }

    @Test
    void aCallerMaySendOnlyOnAYoungConnectionThatIsReadyAndUnused() {
        var _ = add(100 * SECOND);
        var _ = add(100 * SECOND);
        connect(100 * SECOND);
        assertThat(logic.canSendAlone(100 * SECOND)).isFalse();

        channel.isReady = true;
        assertThat(logic.canSendAlone(110 * SECOND - 1)).isTrue();
        assertThat(logic.canSendAlone(110 * SECOND)).isFalse();

        send(100 * SECOND);
        assertThat(logic.canSendAlone(100 * SECOND)).isFalse();
    }

    @Test
    void failsAFirstBatchInDoubtAfterAPauseOfTheProcess() {
        CompletableFuture<Long> send = add(0);
        ProduceConnection connection = ready(0);
        send(0);

        queue.paused();
        logic.ended(connection, new OutcomeUnknownException("who knows"), 0);
        failExpired(0);

        assertThat(send.exceptionNow()).hasMessageContaining("this process has paused");
    }

    @Test
    void failsAllBatchesWhenTheLogWasReplaced() {
        var _ = add(0);
        var _ = add(0);
        ProduceConnection connection = ready(0);
        send(0);

        assertThat(logic.ended(connection, new LogReplacedException("another log"), 0))
                .hasSize(2)
                .noneMatch(ProducerBatch::isOutcomeUnknown);
    }

    @Test
    void pausesTwiceAsLongAfterTheSecondFailure() {
        var _ = add(SECOND);
        logic.ended(connect(SECOND), notNow, SECOND);
        assertThat(logic.maxWaitNanos(SECOND)).isEqualTo(SECOND / 100);

        logic.ended(connect(2 * SECOND), notNow, 2 * SECOND);
        assertThat(logic.maxWaitNanos(2 * SECOND)).isEqualTo(SECOND / 50);
    }

    private CompletableFuture<Long> add(long now) {
        PendingSend<Long> send = PendingSend.of(Bytes.wrap(new byte[200]));
        queue.add(send, now);
        return send.result();
    }

    private ProduceConnection connect(long now) {
        ProduceConnection connection =
                ((Step.Connect) logic.next(now, false).orElseThrow()).connection();
        connection.open();
        return connection;
    }

    private ProduceConnection ready(long now) {
        channel.isReady = true;
        return connect(now);
    }

    private ProducerBatch send(long now) {
        ProducerBatch batch = ((Step.Send) logic.next(now, false).orElseThrow()).batch();
        batch.toBatch();
        return batch;
    }

    private void failExpired(long now) {
        Step.Fail expired = (Step.Fail) logic.next(now, false).orElseThrow();
        expired.batches().forEach(batch -> Results.fail(batch, expired.failure()));
    }

    /// A channel whose calls reach no server.
    private static final class FakeChannel extends Channel {

        private boolean isReady;

        @Override
        public String authority() {
            return "nowhere";
        }

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return new ClientCall<>() {
                @Override
                public void start(Listener<A> listener, Metadata headers) {}

                @Override
                public void request(int count) {}

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {}

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {}

                @Override
                public boolean isReady() {
                    return isReady;
                }
            };
        }
    }
}
