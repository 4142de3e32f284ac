package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.InsecureChannelCredentials;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Bytes;
import proglog.OutcomeUnknownException;
import proglog.grpc.RemoteLog;
import proglog.logs.v1.DescribeLogRequest;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.LogsGrpc;
import proglog.v1.GetServersRequest;
import proglog.v1.GetServersResponse;
import proglog.v1.ProduceRequest;
import proglog.v1.ProduceResponse;

/// The calls for a partition leave a leader for its successor, and for nothing else. None of them
/// has a time-out that could end it.
@Tag("seconds")
final class PartitionCallTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final Copy old = new Copy();
    private final Copy next = new Copy();
    private final List<Copy> copies = List.of(old, next);
    private final Proglog client =
            Proglog.connect(
                    "proglog:///" + old.server.address(), InsecureChannelCredentials.create());

    // The client connects to the other server later, so its first call goes to the old leader.
    @BeforeEach
    void start() {
        copies.forEach(copy -> copy.places = ledBy(old, 1));
        copies.forEach(copy -> copy.server.say(1, old.server.leads()));
        var _ = client.log("orders");
        copies.forEach(copy -> copy.server.say(1, old.server.leads(), next.server.follows()));
    }

    @AfterEach
    void stop() {
        client.close();
        copies.forEach(copy -> copy.server.close());
    }

    private GetServersResponse ledBy(Copy leader, long epoch) {
        var places = GetServersResponse.newBuilder().setLeaderEpoch(epoch);
        for (Copy copy : copies) {
            places.addServersBuilder()
                    .setRpcAddr(copy.server.address())
                    .setIsLeader(copy.equals(leader));
        }
        return places.build();
    }

    private Background<Long> oneAttempt() {
        var log = new RemoteLog(client.log("orders").values().channel());
        return Background.start(() -> log.append(Bytes.utf8("x")));
    }

    private MessageProducer patientProducer() {
        return client.log("orders").producer(ProducerConfig.defaults().withTimeouts(HOUR, HOUR));
    }

    @Test
    void anAppendEndsInDoubtWhenAnotherCopyNamesASuccessor() throws InterruptedException {
        try (var append = oneAttempt()) {
            var _ = old.appends.take();
            next.places = ledBy(next, 2);

            assertThat(append.failure())
                    .isInstanceOf(OutcomeUnknownException.class)
                    .hasMessageContaining("a new leader");
        }
    }

    @Test
    void aProducerSendsItsBatchAgainToTheSuccessor() throws InterruptedException {
        try (MessageProducer producer = patientProducer()) {
            var sent = producer.send(Message.of("x"));
            var _ = old.appends.take();
            next.places = ledBy(next, 2);
            next.acknowledge(7);

            assertThat(sent.join()).isEqualTo(7);
        }
    }

    @Test
    void aProducerAlsoLeavesALeaderThatRefusesAtOnce() throws InterruptedException {
        old.refuses = true;
        try (MessageProducer producer = patientProducer()) {
            var sent = producer.send(Message.of("x"));
            next.places = ledBy(next, 2);
            next.acknowledge(7);

            assertThat(sent.join()).isEqualTo(7);
        }
    }

    @Test
    void anAppendWaitsForASlowLeader() throws InterruptedException {
        try (var append = oneAttempt()) {
            Background.until(() -> next.questions.get() >= 2);
            old.acknowledge(7);

            assertThat(append.result()).isEqualTo(7);
        }
    }

    /// A server with a copy, which answers an append only when the test says so.
    private static final class Copy extends LogsGrpc.LogsImplBase {

        final BlockingQueue<StreamObserver<ProduceResponse>> appends = new LinkedBlockingQueue<>();
        final AtomicInteger questions = new AtomicInteger();
        final ScriptedServer server = ScriptedServer.startWith(this);
        volatile GetServersResponse places = GetServersResponse.getDefaultInstance();
        volatile boolean refuses;

        void acknowledge(long offset) throws InterruptedException {
            answer(appends.take(), ProduceResponse.newBuilder().setOffset(offset).build());
        }

        private static <A> void answer(StreamObserver<A> answers, A answer) {
            answers.onNext(answer);
            answers.onCompleted();
        }

        @Override
        public void describeLog(DescribeLogRequest request, StreamObserver<LogInfo> answers) {
            answer(answers, LogInfo.newBuilder().setName("orders").setId(1).build());
        }

        @Override
        public void getServers(
                GetServersRequest request, StreamObserver<GetServersResponse> answers) {
            questions.incrementAndGet();
            answer(answers, places);
        }

        @Override
        public void produce(ProduceRequest request, StreamObserver<ProduceResponse> answers) {
            if (refuses) {
                answers.onError(Status.UNAVAILABLE.asRuntimeException());
            } else {
                appends.add(answers);
            }
        }

        @Override
        public StreamObserver<ProduceRequest> produceStream(
                StreamObserver<ProduceResponse> answers) {
            return new StreamObserver<>() {
                @Override
                public void onNext(ProduceRequest request) {
                    produce(request, answers);
                }

                @Override
                public void onError(Throwable failure) {}

                @Override
                public void onCompleted() {}
            };
        }
    }
}
