package proglog.course.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Context;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import proglog.v1.GetServersRequest;
import proglog.v1.LogGrpc;

final class ScriptedClusterTest {

    @Test
    void aResolverCanAskInTheThreadOfACallThatHasEnded() throws Exception {
        try (var cluster = ScriptedCluster.start(GivenService.wiring());
                var ended = Context.ROOT.withCancellation()) {
            ResolverConfig config = cluster.resolverConfig(Duration.ofHours(1), "a");
            var stub =
                    LogGrpc.newBlockingStub(config.connect().apply(config.seeds().getFirst()))
                            .withDeadlineAfter(Duration.ofMinutes(1));
            ended.cancel(null);

            var response =
                    ended.call(() -> stub.getServers(GetServersRequest.getDefaultInstance()));

            assertThat(response.getServersList()).hasSize(3);
        }
    }
}
