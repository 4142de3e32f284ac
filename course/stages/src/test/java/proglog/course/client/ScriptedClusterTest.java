package proglog.course.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientStreamTracer;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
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

    @Test
    void aCallIsUnavailableIfItsServerStopsWhileItStarts() throws Exception {
        try (var cluster = ScriptedCluster.start(GivenService.wiring())) {
            Channel channel = cluster.connect(ScriptedCluster.address("a"));
            getServers(channel, CallOptions.DEFAULT); // connects
            CallOptions unlucky = beforeHeaders(() -> cluster.unplug("a"));

            assertThatThrownBy(() -> getServers(channel, unlucky))
                    .isInstanceOf(StatusRuntimeException.class)
                    .hasMessageStartingWith("UNAVAILABLE");
        }
    }

    private static void getServers(Channel channel, CallOptions options) {
        var _ =
                ClientCalls.blockingUnaryCall(
                        channel,
                        LogGrpc.getGetServersMethod(),
                        options.withDeadlineAfter(Duration.ofMinutes(1)),
                        GetServersRequest.getDefaultInstance());
    }

    private static CallOptions beforeHeaders(Runnable event) {
        return CallOptions.DEFAULT.withStreamTracerFactory(
                new ClientStreamTracer.Factory() {
                    @Override
                    public ClientStreamTracer newClientStreamTracer(
                            ClientStreamTracer.StreamInfo info, Metadata headers) {
                        return new ClientStreamTracer() {
                            @Override
                            public void outboundHeaders() {
                                event.run();
                            }
                        };
                    }
                });
    }
}
