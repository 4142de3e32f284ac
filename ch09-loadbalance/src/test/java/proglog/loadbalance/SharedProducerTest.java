package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Batch;
import proglog.Bytes;
import proglog.Deadline;
import proglog.InMemoryLog;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.ProducerSequence;
import proglog.grpc.RemoteLog;
import proglog.grpc.StagedLog;

/// The appends of a busy client share one stream.
final class SharedProducerTest {

    // The tests count the batches that arrive, so a slow response must not cause a retry.
    private static final ProducerConfig PATIENT =
            ProducerConfig.defaults().withTimeouts(Duration.ofMinutes(1), Duration.ofMinutes(1));

    private final StagedLog log = new StagedLog(new InMemoryLog());
    private final ServedLog served = new ServedLog(log, () -> false);
    private final RemoteLog remote = new RemoteLog(served.channel());
    private final AtomicLong nanos = new AtomicLong();
    private final SharedProducer shared =
            new SharedProducer(
                    remote::append,
                    () ->
                            Producer.start(
                                    served.channel(),
                                    PATIENT.withBufferBytes(10_000),
                                    new SplittableRandom(1),
                                    new SeenOffsets(),
                                    new ClientListener() {}),
                    nanos::get);

    @AfterEach
    void stop() {
        log.release();
        served.close();
    }

    private Background<OffsetRange> append(String value, Deadline deadline) {
        Background<OffsetRange> thread =
                Background.start(() -> shared.append(Batch.of(Bytes.utf8(value)), deadline));
        thread.awaitBlocked();
        return thread;
    }

    // One append is under way from here on, so the next ones go through the producer.
    private Background<OffsetRange> holdFirst() {
        log.hold();
        Background<OffsetRange> first = append("first", Deadline.never());
        Background.until(() -> !log.appends().isEmpty());
        return first;
    }

    @Test
    void sendsTheValuesOfManyThreadsInFewRequests() throws InterruptedException {
        List<Background<OffsetRange>> threads = new ArrayList<>(List.of(holdFirst()));
        for (int i = 0; i < 20; i++) {
            threads.add(append("value " + i, Deadline.never()));
        }
        log.release();

        assertThat(threads.getFirst().result().size()).isOne();
        for (int i = 0; i < 20; i++) {
            OffsetRange offsets = threads.get(i + 1).result();
            assertThat(offsets.size()).isOne();
            assertThat(log.read(offsets.first()).value().toUtf8()).isEqualTo("value " + i);
        }
        assertThat(log.offsets()).isEqualTo(new OffsetRange(0, 21));
        assertThat(log.appends().size()).isLessThan(10);
    }

    @Test
    void onlyAnAppendRightAfterAnotherUsesTheStream() {
        shared.append(Batch.of(Bytes.utf8("first")), Deadline.never());
        shared.append(Batch.of(Bytes.utf8("at once")), Deadline.never());
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        shared.append(Batch.of(Bytes.utf8("later")), Deadline.never());

        assertThat(log.appends())
                .extracting(batch -> batch.sequence().isNone())
                .containsExactly(true, false, true);
    }

    @Test
    void anAppendThatNoServerTookSaysThatNothingHappened() {
        shared.append(Batch.of(Bytes.utf8("first")), Deadline.never());
        served.close();

        Deadline soon = Deadline.after(Duration.ofMillis(50));
        assertThatThrownBy(() -> shared.append(Batch.of(Bytes.utf8("late")), soon))
                .isInstanceOf(LogUnavailableException.class)
                .hasMessage("no server accepted the batch in time");
    }

    @Test
    void aRefusedValueFailsItsOwnAppendOnly() throws InterruptedException {
        log.fail(batch ->
                batch.values().contains(Bytes.utf8("bad"))
                        ? Optional.of(new IllegalArgumentException("refused"))
                        : Optional.empty());
        holdFirst();
        Background<OffsetRange> good = append("good", Deadline.never());
        Background<OffsetRange> bad = append("bad", Deadline.never());
        Background<OffsetRange> better = append("better", Deadline.never());
        log.release();

        assertThat(bad.failure()).isInstanceOf(IllegalArgumentException.class);
        assertThat(good.result().size() + better.result().size()).isEqualTo(2);
        assertThat(log.offsets().size()).isEqualTo(3);
    }

    @Test
    void anAppendThatWasSentMayBeStoredAndKeepsItsRoom() throws InterruptedException {
        holdFirst();
        Duration soon = Duration.ofMillis(50);

        var sent = Background.start(() -> shared.append(Batch.of(kilobytes(9)), Deadline.never()));
        Background.until(() -> log.appends().size() == 2);
        sent.interrupt();
        assertThat(sent.failure()).isInstanceOf(OutcomeUnknownException.class);

        var full =
                Background.start(() -> shared.append(Batch.of(kilobytes(9)), Deadline.after(soon)));
        assertThat(full.failure())
                .isInstanceOf(LogUnavailableException.class)
                .hasMessageContaining("no room");
    }

    @Test
    void aLargeAppendMakesACallOfItsOwn() {
        for (int bytes : List.of(1, 64 * 1024, 64 * 1024 + 1)) {
            shared.append(Batch.of(Bytes.wrap(new byte[bytes])), Deadline.never());
        }

        assertThat(log.appends())
                .extracting(batch -> batch.sequence().isNone())
                .containsExactly(true, false, true);
    }

    @Test
    void releasingClosesTheProducerAndAppendsGoOnWithoutIt() {
        Producer only =
                Producer.start(
                        served.channel(),
                        PATIENT,
                        new SplittableRandom(1),
                        new SeenOffsets(),
                        SendResults.NO_LISTENER);
        RetryingLog busy =
                new RetryingLog(
                        remote,
                        new Attempts(Duration.ofHours(1)),
                        new Sequences(() -> 7),
                        new SeenOffsets(),
                        () -> only,
                        () -> 1_000_000_000);
        busy.append(Bytes.utf8("alone"));
        busy.append(Bytes.utf8("shared"));

        busy.release();

        assertThat(only.isClosed()).isTrue();
        assertThat(busy.append(Bytes.utf8("alone again"))).isEqualTo(2);
        assertThat(List.copyOf(log.appends()))
                .contains(
                        new Batch(List.of(Bytes.utf8("alone again")), new ProducerSequence(7, 65)));
    }

    private static Bytes kilobytes(int count) {
        return Bytes.wrap(new byte[count * 1000]);
    }
}
