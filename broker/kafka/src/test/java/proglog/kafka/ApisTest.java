package proglog.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.kafka.groups.Coordinator;
import proglog.kafka.network.Brokers;
import proglog.kafka.network.EmbeddedClient;
import proglog.kafka.protocol.LoneBroker;
import proglog.kafka.protocol.ResponseErrors;
import proglog.security.Action;

final class ApisTest {

    private static Errors greet(EmbeddedClient client, @Nullable String cluster, int node) {
        client.send(new ApiVersionsRequestData().setClusterId(cluster).setNodeId(node), 5);
        return ResponseErrors.last(client.receive());
    }

    @Test
    void aClientThatMeansAnotherClusterOrBrokerMustBootstrapAgain(@TempDir Path directory)
            throws IOException {
        try (LoneBroker broker = LoneBroker.start(directory);
                Coordinator coordinator = Coordinator.start(broker.topics());
                var client = new EmbeddedClient(Action.CONSUME, LoneApis.of(broker, coordinator))) {
            assertThat(broker.metadata().awaitLoaded(LoneBroker.deadline())).isTrue();
            int self = Brokers.of(broker.metadata()).id(broker.metadata().self());

            assertThat(greet(client, null, -1)).isEqualTo(Errors.NONE);
            assertThat(greet(client, "test", self)).isEqualTo(Errors.NONE);
            assertThat(greet(client, "other", self)).isEqualTo(Errors.REBOOTSTRAP_REQUIRED);
            assertThat(greet(client, "test", self + 1)).isEqualTo(Errors.REBOOTSTRAP_REQUIRED);
            assertThat(greet(client, "test", -1)).isEqualTo(Errors.INVALID_REQUEST);
            assertThat(greet(client, null, self)).isEqualTo(Errors.INVALID_REQUEST);
        }
    }
}
