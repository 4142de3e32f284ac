package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import proglog.CommitLog;
import proglog.InMemoryLog;
import proglog.OffsetRange;
import proglog.logs.v1.AppendIfRequest;
import proglog.logs.v1.AppendIfResponse;
import proglog.logs.v1.DescribeLogRequest;
import proglog.logs.v1.ListLogsRequest;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.LogsGrpc;
import proglog.v1.GetServersRequest;
import proglog.v1.GetServersResponse;

/// A partition stores messages as envelopes. The default log of one server stands in for it.
final class NamedLogTest {
    private static final Message PEN = Message.of("pen").withKey("4711");
    private static final Duration HOUR = Duration.ofHours(1);

    private final CommitLog stored = new InMemoryLog();
    private final FakeCluster cluster = new FakeCluster();
    private final Catalog catalog = new Catalog();
    private final ServedLog served = new ServedLog(stored, () -> false, cluster, catalog);
    private final Proglog client =
            Proglog.connect("proglog:///" + served.address(), InsecureChannelCredentials.create());
    private final PartitionPlaces places =
            new PartitionPlaces(
                    client.channel(), "orders", 1, GetServersResponse.getDefaultInstance());
    private final NamedLog log =
            new NamedLog(
                    places, new LogCalls(new Attempts(HOUR), new SplittableRandom(1)), _ -> client);

    @BeforeEach
    void start() {
        cluster.isAt(served.address());
    }

    @AfterEach
    void stop() {
        client.close();
        served.close();
    }

    @Test
    void appendsAndReadsMessages() {
        assertThat(log.append(List.of(PEN, PEN))).isEqualTo(new OffsetRange(0, 2));
        assertThat(log.append(Message.of("ink"))).isEqualTo(2);

        assertThat(log.read(1).message()).isEqualTo(PEN);
        assertThat(log.offsets()).isEqualTo(new OffsetRange(0, 3));
        assertThat(log.envelopes().log().read(0).value()).isEqualTo(PEN.toEnvelope());
    }

    @Test
    void producesAndConsumesMessages() throws InterruptedException {
        MessageProducer producer = log.producer();
        var two = producer.sendAll(List.of(PEN, PEN));
        var one = producer.send(Message.of("ink"));
        producer.flush();
        assertThat(two).isCompletedWithValue(new OffsetRange(0, 2));
        assertThat(one).isCompletedWithValue(2L);
        producer.close();
        assertThat(producer.send(PEN)).isCompletedExceptionally();

        try (MessageConsumer billing = log.consumer("billing")) {
            assertThat(billing.next().message()).isEqualTo(PEN);
            billing.save();
        }
        try (MessageConsumer billing = log.consumer("billing")) {
            assertThat(billing.position()).isEqualTo(1);
        }
        MessageConsumer last = log.consumer(2);
        assertThat(last.poll(HOUR).map(StoredMessage::message)).contains(Message.of("ink"));
        last.close();
        assertThatThrownBy(() -> last.poll(Duration.ZERO)).hasMessage("the log is closed");
    }

    @Test
    void appendsOnlyAtTheExpectedEnd() {
        catalog.condition = AppendIfResponse.newBuilder().setIsAppended(true).setEnd(5).build();
        assertThat(log.appendIfEndsAt(4, List.of(PEN))).isEqualTo(new OffsetRange(4, 5));
        assertThat(places.seen().next()).isEqualTo(5);

        catalog.condition = AppendIfResponse.newBuilder().setFirst(4).setEnd(7).build();
        assertThatThrownBy(() -> log.appendIfEndsAt(4, List.of(PEN)))
                .isInstanceOfSatisfying(
                        UnexpectedEndException.class, it -> assertThat(it.end()).isEqualTo(7));

        assertThatThrownBy(() -> log.appendIfEndsAt(3, List.of(PEN)))
                .hasMessage("a response was lost, and retention has deleted offset 3 since");
    }

    @Test
    void aClientOpensLogsAndTopicsByName() {
        NamedLog opened = client.log("orders");

        assertThat(client.topic("orders").partitions()).containsExactly(opened);
        assertThat(opened.values()).isNotNull().isNotSameAs(opened.envelopes());
    }

    @Test
    void aNamedChannelOnlyBorrowsTheConnections() throws InterruptedException {
        ManagedChannel named = new PartitionChannel(places, true, false);
        assertThat(named.authority()).isEqualTo(served.address());
        assertThat(endsOf(named)).containsOnly(false);

        assertThat(endsOf(named.shutdownNow())).containsOnly(true);
        assertThat(client.channel().isShutdown()).isFalse();
    }

    private static List<Boolean> endsOf(ManagedChannel channel) throws InterruptedException {
        return List.of(
                channel.isShutdown(),
                channel.isTerminated(),
                channel.awaitTermination(0, TimeUnit.SECONDS));
    }

    /// Knows the log `orders`, and fails the first attempt of each conditional append.
    private static final class Catalog extends LogsGrpc.LogsImplBase {
        private static final LogInfo ORDERS =
                LogInfo.newBuilder().setName("orders").setId(1).build();

        private final Set<Long> requests = ConcurrentHashMap.newKeySet();
        volatile AppendIfResponse condition = AppendIfResponse.getDefaultInstance();

        private static <A> void respond(StreamObserver<A> responses, A response) {
            responses.onNext(response);
            responses.onCompleted();
        }

        @Override
        public void describeLog(DescribeLogRequest request, StreamObserver<LogInfo> responses) {
            respond(responses, ORDERS);
        }

        @Override
        public void listLogs(ListLogsRequest request, StreamObserver<ListLogsResponse> responses) {
            respond(responses, ListLogsResponse.newBuilder().addLogs(ORDERS).build());
        }

        @Override
        public void getServers(
                GetServersRequest request, StreamObserver<GetServersResponse> responses) {
            respond(responses, GetServersResponse.getDefaultInstance());
        }

        @Override
        public void appendIf(AppendIfRequest request, StreamObserver<AppendIfResponse> responses) {
            if (requests.add(request.getRequestId())) {
                responses.onError(Status.UNAVAILABLE.asRuntimeException());
            } else {
                respond(responses, condition);
            }
        }
    }
}
