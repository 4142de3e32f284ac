package proglog.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import proglog.kafka.protocol.LoneBroker;
import proglog.kafka.protocol.Request;
import proglog.kafka.protocol.TopicIds;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RejectionsTest {

    private LoneBroker broker;
    private Rejections rejections;
    private Instant now = Instant.EPOCH;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        broker = LoneBroker.start(directory);
    }

    @BeforeEach
    void begin() {
        now = Instant.EPOCH;
        rejections = new Rejections(broker.ids(), () -> now);
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    private void note(String clientId, ApiMessage response, Errors error) {
        var header = new RequestHeader(ApiKeys.forId(response.apiKey()), (short) 4, clientId, 0);
        rejections.note(new Request(header, Optional.empty()), response, Set.of(error));
    }

    private void heartbeat(String clientId, Errors error) {
        note(clientId, new HeartbeatResponseData().setErrorCode(error.code()), error);
    }

    @Test
    void countsARequestOnceForEachTopicThatItNamesById() {
        var id = TopicIds.of(List.of(broker.create("orders", 2, Map.of())));
        var failed =
                new ProduceResponseData.PartitionProduceResponse()
                        .setErrorCode(Errors.INVALID_RECORD.code());
        var response = new ProduceResponseData();
        response.responses()
                .add(
                        new ProduceResponseData.TopicProduceResponse()
                                .setTopicId(id)
                                .setPartitionResponses(List.of(failed, failed)));

        note("shop", response, Errors.INVALID_RECORD);
        now = now.plusMillis(5);
        note("shop", response, Errors.INVALID_RECORD);

        assertThat(rejections.recent())
                .containsExactly(
                        new RejectedRequests("shop", "Produce", "orders", "INVALID_RECORD", 2, 5));
    }

    @Test
    void keepsOnlyTheLatestAndNoStepOfTheProtocol() {
        for (int i = 0; i <= Rejections.MOST; i++) {
            heartbeat("client-" + i, Errors.UNKNOWN_MEMBER_ID);
        }
        heartbeat("working", Errors.REBALANCE_IN_PROGRESS);

        assertThat(rejections.recent())
                .map(RejectedRequests::clientId)
                .hasSize(Rejections.MOST)
                .startsWith("client-" + Rejections.MOST)
                .doesNotContain("client-0", "working");

        now = now.plus(Rejections.KEPT).plusMillis(1);
        heartbeat("client-1", Errors.UNKNOWN_MEMBER_ID);

        assertThat(rejections.recent()).map(RejectedRequests::count).containsExactly(1L);
    }
}
