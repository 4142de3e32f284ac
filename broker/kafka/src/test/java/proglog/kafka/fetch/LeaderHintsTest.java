package proglog.kafka.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.kafka.network.ArrivalTest;
import proglog.kafka.network.Brokers;
import proglog.kafka.protocol.LoneBroker;
import proglog.topics.v1.PartitionEntry;

@Tag("seconds")
final class LeaderHintsTest {

    @AutoClose private static LoneBroker broker;
    private static PartitionEntry orders;

    private final FetchResponseData response = new FetchResponseData();

    @BeforeAll
    static void createTopic(@TempDir Path directory) throws IOException {
        broker = LoneBroker.start(directory);
        orders = create("orders");
        LoneBroker.await(() -> !Brokers.of(broker.metadata()).listed().isEmpty());
    }

    private static PartitionEntry create(String topic) {
        return broker.create(topic, 1, Map.of());
    }

    private int hintedEpoch(PartitionEntry partition, int version, Errors error) {
        PartitionData result = new PartitionData().setErrorCode(error.code());
        new LeaderHints(broker.metadata(), ArrivalTest.by("OUT", "IN:SSL OUT:SSL"), (short) version)
                .add(partition, result, response);
        return result.currentLeader().leaderEpoch();
    }

    @Test
    void namesTheLeaderOnceWithItsTermAndTheClientsListener() {
        long term = broker.metadata().leader(orders).orElseThrow().term();

        assertThat(hintedEpoch(orders, 16, Errors.NOT_LEADER_OR_FOLLOWER)).isEqualTo(term);
        assertThat(hintedEpoch(orders, 16, Errors.FENCED_LEADER_EPOCH)).isEqualTo(term);
        assertThat(response.nodeEndpoints())
                .map(node -> node.host() + ":" + node.port())
                .containsExactly("OUT:7");
    }

    @ParameterizedTest
    @CsvSource({"15, NOT_LEADER_OR_FOLLOWER", "16, NONE", "16, OFFSET_OUT_OF_RANGE"})
    void givesNoHintToAnEarlierVersionOrWithAnotherError(int version, Errors error) {
        assertThat(hintedEpoch(orders, version, error)).isEqualTo(-1);
        assertThat(response.nodeEndpoints()).isEmpty();
    }

    @Test
    void givesNoHintForAPartitionOfADeletedTopic() {
        PartitionEntry old = create("reborn");
        broker.delete(old.getName());
        var _ = create("reborn");

        assertThat(hintedEpoch(old, 16, Errors.NOT_LEADER_OR_FOLLOWER)).isEqualTo(-1);
    }
}
