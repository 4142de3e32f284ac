package proglog.kafka.groups;

import static org.apache.kafka.common.protocol.Errors.COORDINATOR_LOAD_IN_PROGRESS;
import static org.apache.kafka.common.protocol.Errors.INVALID_PRODUCER_EPOCH;
import static org.apache.kafka.common.protocol.Errors.INVALID_REQUEST;
import static org.apache.kafka.common.protocol.Errors.NONE;
import static org.apache.kafka.common.protocol.Errors.NOT_ENOUGH_REPLICAS;
import static org.apache.kafka.common.protocol.Errors.PRODUCER_FENCED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.kafka.LoneApis;
import proglog.kafka.network.Connection;
import proglog.kafka.network.EmbeddedClient;
import proglog.kafka.network.RequestHandler;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.LoneBroker;
import proglog.kafka.protocol.Request;
import proglog.kafka.protocol.ResponseErrors;
import proglog.security.Subject;
import proglog.topics.partition.Partition;
import proglog.topics.v1.TransactionState.Phase;

/// Each request of a transaction comes late or twice. The producer has started on the connection
/// `abandoned`, and goes on with `live`. Its id is also the name of its topic and its group.
@Tag("seconds")
final class LateRequestsTest {

    private static final Caller ANYONE =
            new Caller(
                    new Subject("test"),
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    Optional.empty());

    @AutoClose private static LoneBroker broker;
    @AutoClose private static Coordinator coordinator;

    private final List<EmbeddedClient> clients = new ArrayList<>();
    private RequestHandler apis;
    private String id;
    private Partition partition;
    private InitProducerIdResponseData producer;
    private EmbeddedClient abandoned;
    private EmbeddedClient live;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        broker = LoneBroker.start(directory);
        coordinator = new Coordinator(GroupSource.of(broker.topics()));
        var _ = broker.topics().groups().coordinator(LoneBroker.deadline());
        LoneBroker.await(() -> broker.topics().groups().led().isPresent());
    }

    @BeforeEach
    void startProducer(TestInfo test) {
        id = "app" + (test.getTestMethod() + test.getDisplayName()).hashCode();
        partition = broker.create(id, Map.of());
        apis = LoneApis.of(broker, coordinator);
        abandoned = connect();
        start(abandoned);
        live = connect();
    }

    @AfterEach
    void disconnect() {
        clients.forEach(EmbeddedClient::close);
    }

    @Test
    void theIdCountsForThePrincipalOfItsProducer() {
        assertThat(broker.topics().transactions().describe(id, LoneBroker.deadline()))
                .hasValueSatisfying(state -> assertThat(state.getPrincipal()).isEqualTo("test"));
    }

    private EmbeddedClient connect() {
        clients.add(
                new EmbeddedClient(
                        ANYONE,
                        new RequestHandler() {
                            @Override
                            public void handle(Request request, Connection connection) {
                                apis.handle(request, connection);
                            }

                            @Override
                            public void responding(Request request, ApiMessage response) {
                                apis.responding(request, response);
                            }
                        }));
        return clients.getLast();
    }

    private static ApiMessage call(EmbeddedClient client, ApiMessage request, int version) {
        client.send(request, version);
        return client.receive();
    }

    private static Errors error(EmbeddedClient client, ApiMessage request, int version) {
        return ResponseErrors.last(call(client, request, version));
    }

    // Without KIP-890.
    private static Errors error(EmbeddedClient client, ApiMessage request) {
        return error(client, request, request instanceof ProduceRequestData ? 9 : 3);
    }

    private static void succeed(EmbeddedClient client, ApiMessage... requests) {
        for (ApiMessage request : requests) {
            assertThat(error(client, request)).as("%s", request).isEqualTo(NONE);
        }
    }

    private void start(EmbeddedClient client) {
        producer = (InitProducerIdResponseData) call(client, init(), 4);
        assertThat(producer.errorCode()).isZero();
    }

    private InitProducerIdRequestData init() {
        return new InitProducerIdRequestData()
                .setTransactionalId(id)
                .setTransactionTimeoutMs(600_000);
    }

    private ApiMessage addPartition() {
        var request =
                new AddPartitionsToTxnRequestData()
                        .setV3AndBelowTransactionalId(id)
                        .setV3AndBelowProducerId(producer.producerId())
                        .setV3AndBelowProducerEpoch(producer.producerEpoch());
        request.v3AndBelowTopics()
                .add(new AddPartitionsToTxnTopic().setName(id).setPartitions(List.of(0)));
        return request;
    }

    private ApiMessage addGroup() {
        return new AddOffsetsToTxnRequestData()
                .setTransactionalId(id)
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.producerEpoch())
                .setGroupId(id);
    }

    private ApiMessage offset(long offset) {
        var topic = new TxnOffsetCommitRequestTopic().setName(id);
        topic.partitions().add(new TxnOffsetCommitRequestPartition().setCommittedOffset(offset));
        return new TxnOffsetCommitRequestData()
                .setTransactionalId(id)
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.producerEpoch())
                .setGroupId(id)
                .setTopics(List.of(topic));
    }

    private ApiMessage batch(int sequence) {
        var records =
                MemoryRecords.withTransactionalRecords(
                        Compression.NONE,
                        producer.producerId(),
                        producer.producerEpoch(),
                        sequence,
                        new SimpleRecord(new byte[1]));
        var request =
                new ProduceRequestData()
                        .setTransactionalId(id)
                        .setAcks((short) -1)
                        .setTimeoutMs(30_000);
        request.topicData()
                .add(
                        new TopicProduceData()
                                .setName(id)
                                .setPartitionData(
                                        List.of(new PartitionProduceData().setRecords(records))));
        return request;
    }

    private ApiMessage end(boolean commits) {
        return new EndTxnRequestData()
                .setTransactionalId(id)
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.producerEpoch())
                .setCommitted(commits);
    }

    private long committedOffset() {
        var request = new OffsetFetchRequestData().setGroupId(id).setTopics(null);
        return ((OffsetFetchResponseData) call(live, request, 7))
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .committedOffset();
    }

    private Phase phase() {
        return broker.topics()
                .transactions()
                .describe(id, LoneBroker.deadline())
                .orElseThrow()
                .getPhase();
    }

    @Test
    void aLateInitDoesNotFenceTheProducerThatHasRetriedIt() {
        start(live);

        assertThat(error(abandoned, init())).isEqualTo(COORDINATOR_LOAD_IN_PROGRESS);
        succeed(live, addPartition(), batch(0), end(true));
    }

    @Test
    void aDuplicateOfAnInitDoesNotFenceTheProducerThatHasMovedOn() {
        succeed(live, addPartition());

        assertThat(error(abandoned, init())).isEqualTo(COORDINATOR_LOAD_IN_PROGRESS);
        succeed(live, end(true));
    }

    @Test
    void aSuccessorOnAnOldConnectionFencesABusyProducerWithItsRetry() {
        start(live);
        assertThat(error(abandoned, init())).isEqualTo(COORDINATOR_LOAD_IN_PROGRESS);
        succeed(live, addPartition());

        succeed(abandoned, init());
        assertThat(error(live, end(true), 2)).isEqualTo(PRODUCER_FENCED);
        assertThat(error(live, end(true), 1)).isEqualTo(INVALID_PRODUCER_EPOCH);
    }

    @Test
    void aLateAddBeginsNoTransactionThatWouldTimeOut() {
        succeed(live, addPartition(), addGroup(), end(true));

        assertThat(error(abandoned, addPartition())).isEqualTo(COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(error(abandoned, addGroup())).isEqualTo(COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(phase()).isNotEqualTo(Phase.PHASE_ONGOING);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLateEndDoesNotEndTheNextTransaction(boolean commits) {
        succeed(abandoned, addPartition());
        live = connect();
        succeed(live, end(commits), addPartition());

        assertThat(error(abandoned, end(commits))).isEqualTo(COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(phase()).isEqualTo(Phase.PHASE_ONGOING);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLateOffsetThatWasRetriedDoesNotJoinTheNextTransaction(boolean commits) {
        succeed(abandoned, addGroup());
        live = connect();
        succeed(live, offset(500), end(commits), addGroup(), offset(10));

        assertThat(error(abandoned, offset(500))).isEqualTo(COORDINATOR_LOAD_IN_PROGRESS);
        succeed(live, end(true));
        assertThat(committedOffset()).isEqualTo(10);
    }

    @Test
    void aLateOffsetThatWasGivenUpDoesNotJoinTheNextTransaction() {
        succeed(abandoned, addGroup(), offset(400));
        live = connect();
        succeed(live, end(false), addGroup());

        assertThat(error(abandoned, offset(500))).isEqualTo(COORDINATOR_LOAD_IN_PROGRESS);
    }

    @Test
    void withKip890ALateOffsetDoesNotReplaceALaterOneOfItsTransaction() {
        assertThat(error(live, offset(10), 5)).isEqualTo(NONE);
        assertThat(error(live, offset(20), 5)).isEqualTo(NONE);

        assertThat(error(abandoned, offset(10), 5)).isEqualTo(COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(error(live, end(true), 5)).isEqualTo(NONE);
        assertThat(committedOffset()).isEqualTo(20);
    }

    @Test
    void withKip890TheEpochFencesTheRequestsOfAnEarlierTransaction() {
        assertThat(error(live, end(false), 5)).isEqualTo(NONE);

        assertThat(error(abandoned, offset(10), 5)).isEqualTo(INVALID_PRODUCER_EPOCH);
        assertThat(error(abandoned, batch(0), 12)).isEqualTo(INVALID_PRODUCER_EPOCH);
    }

    @Test
    void lateBatchesOfAnAbortedTransactionJoinNoLaterOne() {
        succeed(abandoned, addPartition(), batch(0));
        live = connect();
        succeed(live, end(false), addPartition(), end(true), addPartition());

        assertThat(error(abandoned, batch(1))).isEqualTo(NOT_ENOUGH_REPLICAS);
        assertThat(error(abandoned, batch(2))).isEqualTo(NOT_ENOUGH_REPLICAS);
        assertThat(partition.transactions().recordsEnd()).isOne();
    }

    @Test
    void aRetryThatIsLateItselfProvesNothingAfterTheNextAbort() {
        succeed(live, addPartition(), end(false), addPartition());
        assertThat(error(abandoned, batch(0))).isEqualTo(NOT_ENOUGH_REPLICAS);
        succeed(live, end(false), addPartition());

        assertThat(error(abandoned, batch(0))).isEqualTo(NOT_ENOUGH_REPLICAS);
    }

    @Test
    void aLateBatchOfACommittedTransactionIsNotStoredAgain() {
        succeed(live, addPartition(), batch(0), end(true), addPartition());

        succeed(abandoned, batch(0));
        assertThat(partition.transactions().recordsEnd()).isOne();
    }

    @Test
    void aBatchDoesNotOvertakeTheFirstOneOfAProducerThatHasAMarker() {
        succeed(live, addPartition(), end(true), addPartition());

        assertThat(error(live, batch(1))).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        succeed(live, batch(0), batch(1));
    }

    @Test
    void eachRequestMayBeRetriedOnANewConnectionAfterALostResponse() {
        for (ApiMessage request :
                List.of(addPartition(), batch(0), addGroup(), offset(7), end(true))) {
            succeed(connect(), request);
            succeed(connect(), request);
        }

        assertThat(partition.transactions().recordsEnd()).isOne();
        assertThat(committedOffset()).isEqualTo(7);
    }

    @Test
    void aProducerWithOneConnectionIsNeverAskedToRetry() {
        for (int i = 0; i < 4; i++) {
            succeed(live, addPartition(), batch(i), addGroup(), offset(i), end(i % 2 == 1));
        }
    }

    // As librdkafka does.
    @Test
    void aProducerWithAConnectionForItsDataIsAskedToRetryOnlyAfterAnAbort() {
        EmbeddedClient data = connect();
        for (int i = 0; i < 3; i++) {
            succeed(live, addPartition(), addGroup());
            succeed(data, batch(i), offset(i));
            succeed(live, end(i < 2));
        }
        succeed(live, addPartition(), addGroup());

        assertThat(error(data, batch(3))).isEqualTo(NOT_ENOUGH_REPLICAS);
        succeed(data, batch(3), batch(4), offset(5));
    }

    @Test
    void aNewCoordinatorTrustsAConnectionThatIsYoungerThanItsLastTerm() {
        succeed(live, addPartition());
        apis = LoneApis.of(broker, coordinator);

        succeed(live, end(true));
    }

    @Test
    void aCoordinatorThatComesBackDoubtsEachOlderConnectionOnce() {
        succeed(live, addPartition());
        coordinator.resign();
        apis = LoneApis.of(broker, coordinator);

        assertThat(error(abandoned, end(false))).isEqualTo(COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(error(live, end(true))).isEqualTo(COORDINATOR_LOAD_IN_PROGRESS);
        succeed(live, end(true));
    }

    @Test
    void anIdMustNotBeEmpty() {
        assertThat(error(live, init().setTransactionalId(""))).isEqualTo(INVALID_REQUEST);
    }

    @Test
    void anIdMayBeLongerThanTheNameOfATopic() {
        succeed(live, init().setTransactionalId("x".repeat(1024)));

        assertThat(error(live, init().setTransactionalId("x".repeat(1025))))
                .isEqualTo(INVALID_REQUEST);
    }
}
