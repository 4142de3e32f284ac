package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.InsecureChannelCredentials;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.Background;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.InMemoryLog;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.grpc.StagedLog;

/// Whatever the caller's code does in a callback or a listener, every send gets its result.
final class CallbackTest {

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Bytes VALUE = Bytes.utf8("value");

    private final StagedLog log = new StagedLog(new InMemoryLog());
    private final FakeCluster cluster = new FakeCluster();
    private final ServedLog served = new ServedLog(log, () -> false, cluster);

    /// What a callback does; `later` is a send after its own.
    interface Wait {
        void run(Proglog client, Producer producer, CompletableFuture<Long> later);
    }

    static Stream<Named<Wait>> waits() {
        return Stream.of(
                Named.of("flush", (_, producer, _) -> producer.flush()),
                Named.of("close the producer", (_, producer, _) -> producer.close()),
                Named.of("close the client", (client, _, _) -> client.close()),
                Named.of("join a later send", (_, _, later) -> later.join()),
                Named.of(
                        "join a foreign future",
                        (_, _, later) -> CompletableFuture.allOf(later).join()),
                Named.of("send and join", (_, producer, _) -> producer.send(VALUE).join()),
                Named.of("append", (client, _, _) -> client.log().append(VALUE)));
    }

    @AfterEach
    void stop() {
        log.release();
        served.close();
    }

    private Proglog connect(ClientListener listener) {
        cluster.isAt(served.address());
        return Proglog.connect(
                "proglog:///" + served.address(), InsecureChannelCredentials.create(), listener);
    }

    @ParameterizedTest
    @MethodSource("waits")
    void aCallbackMayWait(Wait wait) {
        log.hold();
        try (Proglog client = connect(new CountingListener())) {
            Producer producer = client.producer();
            CompletableFuture<Long> first = producer.send(VALUE);
            CompletableFuture<Long> later = producer.send(VALUE);
            CompletableFuture<Void> callback =
                    first.thenRun(() -> wait.run(client, producer, later));

            log.release();

            assertThat(callback).succeedsWithin(PATIENCE);
            assertThat(later).succeedsWithin(PATIENCE).isEqualTo(1L);
        }
    }

    @Test
    void aCallbackMayFillTheBuffer() {
        log.hold();
        try (Proglog client = connect(new CountingListener())) {
            Producer producer = client.producer(ProducerConfig.defaults().withBufferBytes(1));
            CompletableFuture<Void> callback =
                    producer.send(VALUE)
                            .thenRun(() ->
                                    Stream.generate(() -> VALUE)
                                            .limit(5)
                                            .forEach(value -> {
                                                var _ = producer.send(value);
                                            }));

            log.release();

            assertThat(callback).succeedsWithin(PATIENCE);
        }
        assertThat(log.offsets().size()).isEqualTo(6);
    }

    @Test
    void theCallbackOfAFailedSendMayWaitForTheNextFailure() {
        log.fail(_ -> Optional.of(new LogUnavailableException("not now")));
        Duration brief = Duration.ofMillis(100);
        try (Proglog client = connect(new CountingListener())) {
            Producer producer =
                    client.producer(ProducerConfig.defaults().withTimeouts(brief, PATIENCE));

            CompletableFuture<Throwable> next =
                    producer.send(VALUE)
                            .handle((_, _) -> producer.send(VALUE).handle((_, why) -> why).join());

            assertThat(next).succeedsWithin(PATIENCE).isInstanceOf(CommitLogException.class);
        }
    }

    @Test
    void callbacksRunInTheOrderOfTheSends() {
        log.hold();
        List<Long> offsets = new ArrayList<>();
        try (Proglog client = connect(new CountingListener())) {
            Producer producer = client.producer(ProducerConfig.defaults().withBatches(1_000, 8));
            for (int i = 0; i < 1_000; i++) {
                var _ = producer.send(VALUE).thenAccept(offsets::add);
            }
            log.release();
        }

        assertThat(offsets).hasSize(1_000).isSorted();
    }

    @Test
    void aListenerThatThrowsCostsNoRecordAndNoResult() throws InterruptedException {
        log.fail(batch ->
                batch.size() == 2
                        ? Optional.of(new IllegalArgumentException("no"))
                        : Optional.empty());
        try (Proglog client = connect(new Throwing());
                Consumer consumer = client.consumer(0)) {
            Producer producer = client.producer();

            assertThat(producer.sendAll(List.of(VALUE, VALUE))).failsWithin(PATIENCE);
            assertThat(producer.send(VALUE)).succeedsWithin(PATIENCE).isEqualTo(0L);
            assertThat(producer.send(VALUE)).succeedsWithin(PATIENCE).isEqualTo(1L);
            assertThat(consumer.next().offset()).isZero();
            assertThat(consumer.next().offset()).isEqualTo(1);
        }
    }

    @Test
    void theSecondThreadThatClosesWaitsForTheResultsToo() throws InterruptedException {
        log.hold();
        Proglog client = connect(new CountingListener());
        Producer producer = client.producer();
        CompletableFuture<Long> send = producer.send(VALUE);

        try (var first = Background.start(() -> close(producer, send))) {
            first.awaitBlocked();
            client.producer().close(); // the client forgets the producers that have ended
            try (var second = Background.start(() -> close(client, send))) {
                second.awaitBlockedIn(Producer.class);
                log.release();

                assertThat(second.result()).isZero();
                assertThat(first.result()).isZero();
            }
        }
    }

    private static long close(AutoCloseable closed, CompletableFuture<Long> send) throws Exception {
        closed.close();
        return send.resultNow();
    }

    @Test
    void aProducerOfAClosedClientTakesNothing() {
        Proglog client = connect(new CountingListener());
        client.close();

        assertThat(client.producer().send(VALUE).exceptionNow())
                .hasMessage("the producer is closed");
    }

    @Test
    void busyAppendsGetANewProducerWhenTheirsHasEnded() {
        List<Producer> started = new ArrayList<>();
        AtomicInteger alone = new AtomicInteger();
        try (Proglog client = connect(new CountingListener())) {
            SharedProducer shared =
                    new SharedProducer(
                            (batch, deadline) -> {
                                alone.incrementAndGet();
                                return log.append(batch, deadline);
                            },
                            () -> {
                                started.add(client.producer());
                                return started.getLast();
                            },
                            () -> 0);
            shared.append(Batch.of(VALUE), Deadline.never());
            shared.append(Batch.of(VALUE), Deadline.never());

            started.getFirst().close();

            assertThat(shared.append(Batch.of(VALUE), Deadline.never()).first()).isEqualTo(2);
            assertThat(started).hasSize(2);
            assertThat(alone).hasValue(1);
        }
    }

    private static final class Throwing implements ClientListener {

        @Override
        public void appended(int records, Duration time) {
            throw new IllegalStateException("appended");
        }

        @Override
        public void failed(int records, RuntimeException failure) {
            throw new AssertionError("failed");
        }

        @Override
        public void consumed(LogRecord record) {
            throw new IllegalStateException("consumed");
        }
    }
}
