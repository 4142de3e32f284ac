package proglog.torture.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static proglog.torture.transactions.ProxiedConnection.read;
import static proglog.torture.transactions.ProxiedConnection.write;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import javax.net.SocketFactory;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.Test;

/// The test plays the producer and the node on the two sides of a proxy.
final class ProxyTest {

    private static final RequestHeader END = header(ApiKeys.END_TXN, 5);
    private static final ByteBuffer REQUEST =
            encode(END, new EndTxnRequestData().setTransactionalId("app"));
    private static final ByteBuffer RESPONSE = Responses.encode(END, new EndTxnResponseData());

    private final CountDownLatch late = new CountDownLatch(1);

    private interface Dialogue {
        void run(Socket producer, Socket node) throws IOException;
    }

    private static RequestHeader header(ApiKeys key, int version) {
        return new RequestHeader(key, (short) version, "app", 7);
    }

    private static ByteBuffer encode(RequestHeader header, ApiMessage body) {
        return RequestUtils.serialize(
                header.data(), header.headerVersion(), body, header.apiVersion());
    }

    private void with(RequestFault fault, Dialogue dialogue) throws IOException {
        var faults =
                new Proxy.Faults() {
                    @Override
                    public RequestFault choose(RequestHeader header) {
                        return header.apiKey() == ApiKeys.CONSUMER_GROUP_HEARTBEAT
                                ? RequestFault.NONE
                                : fault;
                    }

                    @Override
                    public RequestFault chooseForAssignment() {
                        return fault;
                    }

                    @Override
                    public void awaitLateResponse(RequestHeader header)
                            throws InterruptedException {
                        late.await();
                    }

                    @Override
                    public void awaitLateDelivery(RequestHeader header)
                            throws InterruptedException {
                        late.await();
                    }

                    @Override
                    public void note(String event) {}
                };
        try (var port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
                var proxy = new Proxy(SocketFactory.getDefault(), Protocol.KIP_890, faults);
                var producer = new Socket()) {
            producer.connect(proxy.open((InetSocketAddress) port.getLocalSocketAddress()));
            try (Socket node = port.accept()) {
                dialogue.run(producer, node);
            }
        }
    }

    private static void assertClosed(Socket socket) {
        assertThatIOException().isThrownBy(() -> read(socket));
    }

    @Test
    void passesASecondRequestBeforeTheFirstResponse() throws IOException {
        with(
                RequestFault.NONE,
                (producer, node) -> {
                    write(producer, REQUEST);
                    write(producer, REQUEST);
                    assertThat(List.of(read(node), read(node))).containsOnly(REQUEST);
                    write(node, RESPONSE);
                    assertThat(read(producer)).isEqualTo(RESPONSE);
                });
    }

    @Test
    void losesAResponse() throws IOException {
        with(
                RequestFault.LOSE_RESPONSE,
                (producer, node) -> {
                    write(producer, REQUEST);
                    assertThat(read(node)).isEqualTo(REQUEST);
                    write(node, RESPONSE);
                    assertClosed(producer);
                });
    }

    @Test
    void holdsAResponseBackWhileFurtherRequestsPass() throws IOException {
        with(
                RequestFault.DELAY_RESPONSE,
                (producer, node) -> {
                    write(producer, REQUEST);
                    assertThat(read(node)).isEqualTo(REQUEST);
                    write(node, RESPONSE);
                    write(producer, REQUEST);
                    assertThat(read(node)).isEqualTo(REQUEST);
                    assertThat(producer.getInputStream().available()).isZero();
                    late.countDown();
                    assertThat(read(producer)).isEqualTo(RESPONSE);
                });
    }

    @Test
    void picksTheHeartbeatWhoseResponseHasAnAssignment() throws IOException {
        RequestHeader header = header(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1);
        ByteBuffer heartbeat = encode(header, new ConsumerGroupHeartbeatRequestData());
        var response = new ConsumerGroupHeartbeatResponseData();
        with(
                RequestFault.LOSE_RESPONSE,
                (member, node) -> {
                    write(member, heartbeat);
                    write(node, Responses.encode(header, response));
                    assertThat(read(member)).isEqualTo(Responses.encode(header, response));
                    write(member, heartbeat);
                    response.setAssignment(new ConsumerGroupHeartbeatResponseData.Assignment());
                    write(node, Responses.encode(header, response));
                    assertClosed(member);
                });
    }

    @Test
    void deliversARequestOnItsOldConnectionAfterTheProducerHasLostIt() throws IOException {
        with(
                RequestFault.DELAY,
                (producer, node) -> {
                    write(producer, REQUEST);
                    assertClosed(producer);
                    assertThat(node.getInputStream().available()).isZero();
                    late.countDown();
                    assertThat(read(node)).isEqualTo(REQUEST);
                });
    }

    @Test
    void repeatsARequestThatWasAcknowledged() throws IOException {
        with(
                RequestFault.REPEAT,
                (producer, node) -> {
                    write(producer, REQUEST);
                    assertThat(read(node)).isEqualTo(REQUEST);
                    write(node, RESPONSE);
                    assertThat(read(producer)).isEqualTo(RESPONSE);
                    assertClosed(producer);
                    late.countDown();
                    assertThat(read(node)).isEqualTo(REQUEST);
                });
    }

    @Test
    void deliversABatchAfterItHasToldTheProducerToAbort() throws IOException {
        RequestHeader header = header(ApiKeys.PRODUCE, 12);
        var batch = new ProduceRequestData.PartitionProduceData().setRecords(MemoryRecords.EMPTY);
        var data = new ProduceRequestData().setAcks((short) -1);
        data.topicData()
                .add(
                        new ProduceRequestData.TopicProduceData()
                                .setName("inputs")
                                .setPartitionData(List.of(batch)));
        with(
                RequestFault.GIVE_UP,
                (producer, node) -> {
                    write(producer, encode(header, data));
                    assertThat(AbstractResponse.parseResponse(read(producer), header).errorCounts())
                            .containsOnlyKeys(Errors.TRANSACTION_ABORTABLE);
                    late.countDown();
                    assertThat(read(node)).isEqualTo(encode(header, data));
                });
    }

    @Test
    void forcesAnAbortOnlyWithKip890AndDelaysRequestsOfBothProtocols() {
        assertThat(RequestFault.coveredFor(header(ApiKeys.PRODUCE, 11)))
                .contains(RequestFault.DELAY)
                .doesNotContain(RequestFault.GIVE_UP);
        assertThat(RequestFault.coveredFor(header(ApiKeys.TXN_OFFSET_COMMIT, 3)))
                .contains(RequestFault.DELAY);
        assertThat(RequestFault.coveredFor(header(ApiKeys.PRODUCE, 12)))
                .contains(RequestFault.GIVE_UP);
        assertThat(RequestFault.coveredFor(header(ApiKeys.END_TXN, 4)))
                .contains(RequestFault.DELAY);
        assertThat(RequestFault.coveredFor(header(ApiKeys.METADATA, 12))).isEmpty();
    }

    private static <T extends ApiMessage> T passed(Protocol protocol, T response, Class<T> type) {
        ApiKeys key = ApiKeys.forId(response.apiKey());
        RequestHeader header = header(key, key.latestVersion());
        var responses =
                new Responses(
                        protocol,
                        node ->
                                new InetSocketAddress(
                                        InetAddress.getLoopbackAddress(), node.getPort() + 1));
        ByteBuffer passed = responses.forClient(header, Responses.encode(header, response));
        return type.cast(AbstractResponse.parseResponse(passed, header).data());
    }

    @Test
    void hidesKip890OnlyFromProducersOfTheOldProtocol() {
        var told = new ApiVersionsResponseData();
        told.finalizedFeatures()
                .add(
                        new ApiVersionsResponseData.FinalizedFeatureKey()
                                .setName("transaction.version"));

        assertThat(passed(Protocol.OLD, told, ApiVersionsResponseData.class).finalizedFeatures())
                .isEmpty();
        assertThat(passed(Protocol.KIP_890, told, ApiVersionsResponseData.class)).isEqualTo(told);
    }

    @Test
    void tellsItsOwnAddressesForLeadersAndCoordinators() {
        var metadata = new MetadataResponseData();
        metadata.brokers()
                .add(
                        new MetadataResponseData.MetadataResponseBroker()
                                .setHost("127.0.0.2")
                                .setPort(5));
        var found = new FindCoordinatorResponseData();
        found.coordinators()
                .add(new FindCoordinatorResponseData.Coordinator().setHost("127.0.0.2").setPort(5));

        assertThat(passed(Protocol.OLD, metadata, MetadataResponseData.class).brokers())
                .extracting(broker -> broker.host() + ":" + broker.port())
                .containsExactly("127.0.0.1:6");
        assertThat(passed(Protocol.OLD, found, FindCoordinatorResponseData.class).coordinators())
                .extracting(coordinator -> coordinator.host() + ":" + coordinator.port())
                .containsExactly("127.0.0.1:6");
    }
}
