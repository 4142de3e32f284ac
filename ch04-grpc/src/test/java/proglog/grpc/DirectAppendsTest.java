package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import proglog.Appender;
import proglog.Background;
import proglog.Batch;
import proglog.CommitLog;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;
import proglog.v1.ProduceResponse;

/// A `ProduceStream` on the event loop, over a log whose appends the test completes.
final class DirectAppendsTest {

    private final List<Append> appends = new CopyOnWriteArrayList<>();
    private final Loopback loopback = new Loopback();
    private final CallCounter counter = new CallCounter();
    private final LogServer server =
            loopback.start(
                    LogServer.builder()
                            .intercept(counter)
                            .handleDirectly(LogGrpc.getProduceStreamMethod().getFullMethodName())
                            .serve(new LogService(log())));
    private final ClientStream<ProduceRequest, ProduceResponse> stream =
            ClientStream.produce(loopback.channel(server));
    private Append direct;
    private int before; // answers

    private static final class Append implements Appender.Begun {

        final CompletableFuture<OffsetRange> result = new CompletableFuture<>();
        final CountDownLatch interrupted = new CountDownLatch(1);
        final Thread begunOn = Thread.currentThread();
        volatile Runnable action = () -> {};
        volatile @Nullable Thread awaitedOn;

        void complete(long offset) {
            result.complete(new OffsetRange(offset, offset + 1));
        }

        @Override
        public OffsetRange await() {
            awaitedOn = Thread.currentThread();
            try {
                return result.get();
            } catch (ExecutionException failure) {
                throw (RuntimeException) failure.getCause();
            } catch (InterruptedException _) {
                interrupted.countDown();
                throw new LogUnavailableException("interrupted");
            }
        }

        @Override
        public void whenDone(Runnable then) {
            action = then;
            var _ = result.whenComplete((_, _) -> action.run());
        }

        // As a log does that must repeat the append.
        void retry() {
            Runnable then = action;
            action = () -> {};
            Thread.startVirtualThread(then);
        }
    }

    private CommitLog log() {
        Appender appender =
                new Appender() {
                    @Override
                    public Begun begin(Batch batch, Deadline deadline) {
                        if (batch.values().getFirst().toUtf8().equals("bad")) {
                            throw new IllegalArgumentException("a bad value");
                        }
                        Append append = new Append();
                        appends.add(append);
                        return append;
                    }

                    @Override
                    public Optional<Begun> tryBegin(Batch batch, Deadline deadline) {
                        return Optional.of(begin(batch, deadline));
                    }
                };
        return (CommitLog)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {CommitLog.class},
                        (_, _, _) -> appender);
    }

    // The first requests may arrive before the stream's threads run.
    @BeforeEach
    void sendUntilOneTakesTheShortWay() {
        for (direct = send("first"); direct.begunOn.isVirtual(); direct = send("first")) {
            direct.complete(0);
            stream.answers(++before);
        }
    }

    @AfterEach
    void stop() {
        stream.cancel();
        loopback.close();
    }

    @Test
    void theEventLoopBeginsAndTheCompletingThreadAnswers() {
        direct.complete(7);

        assertThat(answers(1)).containsExactly(7L);
        assertThat(direct.begunOn.getName()).startsWith("grpc-io");
        assertThat(direct.awaitedOn).isSameAs(Thread.currentThread());
        assertThat(send("second").begunOn).isSameAs(direct.begunOn);
    }

    @Test
    void aLaterRequestAndTheEndWaitForItsAnswer() {
        Append second = send("second");
        stream.halfClose();
        counter.awaitHalfClose();

        second.complete(8);
        direct.complete(7);

        assertThat(stream.code()).isEqualTo(Status.Code.OK);
        assertThat(answers(2)).containsExactly(7L, 8L);
        assertThat(second.begunOn.isVirtual()).isTrue();
    }

    @Test
    void aRequestThatIsRejectedWaitsForItsAnswerToo() {
        stream.send(Requests.record("bad"));
        counter.await(before + 2);

        direct.complete(7);

        assertThat(stream.code()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(answers(1)).containsExactly(7L);
    }

    @Test
    void nothingIsAppendedAfterARejectedRequest() {
        direct.complete(7);
        answers(1);

        stream.send(Requests.record("bad"));
        stream.send(Requests.record("good"));

        assertThat(stream.code()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(appends).hasSize(before + 1);
    }

    @Test
    void itsFailureEndsTheStreamBeforeAnyLaterAnswer() {
        send("second").complete(8);

        direct.result.completeExceptionally(new LogUnavailableException("no leader"));

        assertThat(stream.code()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(stream.answers()).hasSize(before);
    }

    @Test
    void aCancelledStreamInterruptsItsRetry() throws InterruptedException {
        direct.retry();
        Background.until(() -> direct.awaitedOn != null);

        stream.cancel();

        direct.interrupted.await();
        assertThat(direct.result).isNotDone();
    }

    @Test
    void aServerThatStopsAnswersItFirst() throws InterruptedException {
        try (Background<Boolean> closing =
                Background.start(() -> {
                    server.close();
                    return true;
                })) {
            counter.awaitHalfClose();

            direct.complete(7);

            assertThat(stream.code()).isEqualTo(Status.Code.UNAVAILABLE);
            assertThat(answers(1)).containsExactly(7L);
            closing.result();
        }
    }

    private Append send(String value) {
        int index = appends.size();
        stream.send(Requests.record(value));
        counter.await(index + 1);
        Background.until(() -> appends.size() > index);
        return appends.get(index);
    }

    private List<Long> answers(int count) {
        return Requests.offsets(stream.answers(before + count).subList(before, before + count));
    }
}
