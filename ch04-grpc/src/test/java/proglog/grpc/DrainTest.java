package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Bytes;
import proglog.Deadline;
import proglog.InMemoryLog;
import proglog.LogCursor;
import proglog.LogUnavailableException;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;
import proglog.v1.ProduceResponse;

/// A server that is told to stop answers the requests it has, and ends its streams with a status
/// that says so.
final class DrainTest {

    private static final int MAX_UNANSWERED = 2_000;

    private final Loopback loopback = new Loopback();
    private final StagedLog log = new StagedLog(new InMemoryLog());
    private final CallCounter counter = new CallCounter();
    private final LogServer server =
            loopback.start(LogServer.builder().intercept(counter).serve(new LogService(log)));
    private final ManagedChannel channel = loopback.channel(server);

    @AfterEach
    void stop() {
        log.release();
        loopback.close();
    }

    @Test
    void endsAStreamThatWaitsForRecords() throws InterruptedException {
        log.append(Bytes.utf8("a"));
        try (LogCursor cursor = new RemoteLog(channel).follow(0)) {
            cursor.next();
            try (var reader = Background.start(cursor::next)) {
                reader.awaitBlocked();

                server.close();

                assertThat(reader.failure())
                        .isInstanceOf(LogUnavailableException.class)
                        .hasMessageStartingWith("the server is shutting down");
            }
        }
        Background.until(() -> log.cursors() == 0);
    }

    @Test
    void stopsItsThreadsOnlyAfterAWriteThatHasBegun() throws InterruptedException {
        CountDownLatch writing = new CountDownLatch(1);
        CountDownLatch stopped = new CountDownLatch(1);
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        Metadata trailers =
                serializedAfter(() -> {
                    writing.countDown();
                    // It times out, unless the server stops without waiting for this write.
                    var _ =
                            Deadline.after(Duration.ofMillis(300))
                                    .poll(Duration.ofMillis(5), () -> stopped.getCount() == 0);
                });
        var service =
                new LogGrpc.LogImplBase() {
                    @Override
                    public void produce(
                            ProduceRequest request, StreamObserver<ProduceResponse> responses) {
                        var _ =
                                written.completeAsync(
                                        () -> {
                                            responses.onError(
                                                    Status.UNAVAILABLE.asException(trailers));
                                            return true;
                                        },
                                        Thread::startVirtualThread);
                    }
                };
        LogServer stopping = loopback.start(LogServer.builder().serve(service));
        ManagedChannel leaving = loopback.channel(stopping);
        var _ = LogGrpc.newFutureStub(leaving).produce(ProduceRequest.getDefaultInstance());
        writing.await();

        leaving.shutdownNow();
        stopping.close();
        stopped.countDown();

        assertThat(written).succeedsWithin(Duration.ofSeconds(30));
    }

    // gRPC serializes such a value while it writes the trailers.
    private static Metadata serializedAfter(Runnable step) {
        var marshaller =
                new Metadata.BinaryStreamMarshaller<String>() {
                    @Override
                    public InputStream toStream(String value) {
                        step.run();
                        return InputStream.nullInputStream();
                    }

                    @Override
                    public String parseStream(InputStream stream) {
                        return "";
                    }
                };
        Metadata trailers = new Metadata();
        trailers.put(Metadata.Key.of("late-bin", marshaller), "");
        return trailers;
    }

    @Test
    void rejectsCallsAfterwards() {
        server.close();

        assertThatThrownBy(() -> new RemoteLog(channel).append(Bytes.utf8("late")))
                .isInstanceOf(LogUnavailableException.class);
        assertThat(log.offsets().isEmpty()).isTrue();
    }

    @Test
    void answersACallInFlight() throws InterruptedException {
        log.hold();
        RemoteLog remote = new RemoteLog(channel);
        try (var producer = Background.start(() -> remote.append(Bytes.utf8("a")))) {
            Background.until(() -> log.appends().size() == 1);
            try (var closing = closing()) {
                closing.awaitBlocked();

                log.release();

                assertThat(producer.result()).isEqualTo(0);
                closing.result();
            }
        }
    }

    @Test
    void answersTheRequestsItHasAndSaysThatOthersAreNotStored() throws InterruptedException {
        log.hold();
        var stream = ClientStream.produce(channel);
        for (int i = 0; i < 5; i++) {
            stream.send(Requests.record("value " + i));
        }
        counter.await(5);
        try (var closing = closing()) {
            counter.awaitHalfClose(); // sent by the server in the client's place

            log.release();
            closing.result();
        }

        assertThat(stream.code()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(FailureDetails.failure(stream.end()).orElseThrow())
                .hasMessage("the server is shutting down: unacknowledged requests are not stored");
        assertThat(Requests.offsets(stream.answers())).containsExactly(0L, 1L, 2L, 3L, 4L);
        assertThat(log.offsets().next()).isEqualTo(5);
    }

    @Test
    void endsAStreamAsOkThatTheClientHasFinished() throws InterruptedException {
        log.hold();
        var stream = ClientStream.produce(channel);
        stream.send(Requests.record("a"));
        stream.halfClose();
        counter.awaitHalfClose();
        try (var closing = closing()) {
            closing.awaitBlocked();

            log.release();
            closing.result();
        }

        assertThat(stream.code()).isEqualTo(Status.Code.OK);
    }

    @Test
    void answersExactlyTheRequestsItHasAppended() throws InterruptedException {
        for (int round = 0; round < 10; round++) {
            StagedLog busy = new StagedLog(new InMemoryLog());
            LogServer stopping = loopback.serve(busy);
            List<ClientStream<ProduceRequest, ProduceResponse>> streams = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                streams.add(ClientStream.produce(loopback.channel(stopping)));
            }
            try (var sender = Background.start(() -> sendUntilTheEnd(streams))) {
                Background.until(() -> busy.offsets().next() > 100);

                stopping.close();

                sender.result();
            }
            int answered = 0;
            for (var stream : streams) {
                assertThat(stream.code()).isEqualTo(Status.Code.UNAVAILABLE);
                answered += stream.answers().size();
            }
            assertThat(busy.offsets().next()).isEqualTo(answered);
        }
    }

    // As a producer does, it limits its unanswered requests. HTTP/2's window alone lets so many
    // through that a busy machine does not get to the answers within the server's time to drain.
    private static int sendUntilTheEnd(
            List<ClientStream<ProduceRequest, ProduceResponse>> streams) {
        AtomicInteger sent = new AtomicInteger();
        Background.until(() -> {
            int answered = streams.stream().mapToInt(stream -> stream.answers().size()).sum();
            while (sent.get() < answered + MAX_UNANSWERED) {
                streams.get(sent.getAndIncrement() % streams.size()).send(Requests.record("value"));
            }
            return streams.stream().allMatch(ClientStream::hasEnded);
        });
        return sent.get();
    }

    @Test
    void mayBeStoppedByTwoThreads() throws InterruptedException {
        var stream = ClientStream.consume(channel, Requests.from(0));
        try (var one = closing();
                var other = closing()) {
            one.result();
            other.result();
        }
        server.close();

        assertThat(stream.code()).isEqualTo(Status.Code.UNAVAILABLE);
    }

    private Background<String> closing() {
        return Background.start(() -> {
            server.close();
            return "closed";
        });
    }

    /// The standard limits with little time for open calls when the server stops.
    static ServerLimits impatient() {
        ServerLimits standard = ServerLimits.standard();
        return new ServerLimits(
                standard.messageBytes(),
                standard.metadataBytes(),
                standard.connections(),
                standard.connectionsPerAddress(),
                standard.callsPerConnection(),
                standard.resetsPerSecond(),
                standard.handshakeTime(),
                standard.requestTime(),
                standard.idleTime(),
                standard.connectionAge(),
                standard.pingInterval(),
                standard.pingTimeout(),
                Duration.ofMillis(300));
    }
}
