package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.LoggedLines;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ReplicatedNode;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.ListLogsRequest;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.LogsGrpc;
import proglog.observability.Telemetry;
import proglog.security.MutualTls;
import proglog.topics.v1.BalancerGrpc;
import proglog.topics.v1.ExpiryGrpc;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.NodesGrpc;
import proglog.topics.v1.RebalanceRequest;
import proglog.topics.v1.RebalanceRequest.Step;
import proglog.topics.v1.ReportRequest;
import proglog.topics.v1.SetHoldRequest;

/// A node of a new cluster reads only format 7.
@Tag("cluster")
final class AbsentOldNodeTest {

    private static final List<String> UPGRADED = List.of("a", "b", "c");

    private static final String TOO_OLD =
            "old has format 7, and this version runs only beside format 8 or later: stop all nodes";

    private static final class OfFormat7 extends NodesGrpc.NodesImplBase {

        @Override
        public void report(ReportRequest request, StreamObserver<NodeReport> responses) {
            responses.onNext(NodeReport.newBuilder().setFormat(7).build());
            responses.onCompleted();
        }
    }

    @Test
    @Tag("seconds")
    void aNodeThatStartsBesideItIsNotReadyAndNamesTheWay(@TempDir Path folder) throws IOException {
        try (TestAgents agents = TestAgents.in(folder);
                LoggedLines logged = LoggedLines.of("proglog.topics")) {
            agents.start("a");
            AgentConfig config = agents.config("old");
            try (MutualTls peers = MutualTls.open(config.peer());
                    Telemetry telemetry = Telemetry.start(config.telemetry());
                    ReplicatedNode old =
                            ReplicatedNode.join(config.node(), peers, telemetry, _ -> List.of());
                    PeerNetwork nodes = old.network().group("logs")) {
                nodes.serve(new OfFormat7());
                Background.until(() -> agents.agent("a").log().nodes().size() == 2);

                agents.stop("a");
                agents.start("a");

                Background.until(() -> agents.admin("a", "/health/ready").body().contains(TOO_OLD));
                assertThat(agents.isReady("a")).isFalse();
                assertThat(logged.lines()).anyMatch(line -> line.startsWith("ERROR " + TOO_OLD));
            }
        }
    }

    // It is the fourth node, and is down, and so is no voter.
    @Test
    @Tag("long")
    void itHoldsFormat8BackUntilAnOperatorGivesItUp(@TempDir Path folder) throws IOException {
        try (TestAgents agents = TestAgents.in(folder)) {
            agents.startThree();
            try (Proglog client = agents.connect("root")) {
                joinAndFail(agents, client);
                var hold = SetHoldRequest.newBuilder().setMillis(60_000).build();

                assertThatThrownBy(() -> client.logs().create("before"))
                        .hasMessageContaining(TOO_OLD);
                assertThatThrownBy(() -> ExpiryGrpc.newBlockingStub(client.channel()).setHold(hold))
                        .hasMessageContaining(TOO_OLD);

                for (Step step : List.of(Step.STEP_PLAN, Step.STEP_FIRST)) {
                    var request = RebalanceRequest.newBuilder().addWithout("old").setStep(step);
                    var _ =
                            BalancerGrpc.newBlockingStub(client.channel())
                                    .rebalance(request.build());
                }

                assertThat(isBornWithALeader(agents, client, "after")).isTrue();
            }
        }
    }

    private static void joinAndFail(TestAgents agents, Proglog client) throws IOException {
        AgentConfig config = agents.config("old");
        try (MutualTls peers = MutualTls.open(config.peer());
                Telemetry telemetry = Telemetry.start(config.telemetry());
                ReplicatedNode old =
                        ReplicatedNode.join(config.node(), peers, telemetry, _ -> List.of());
                PeerNetwork nodes = old.network().group("logs")) {
            nodes.serve(new OfFormat7());
            awaitVoters(agents, 4);
            var formats = ListLogsRequest.newBuilder().setOnlyFormats(true).build();
            Background.until(() ->
                    LogsGrpc.newBlockingStub(client.channel())
                                    .listLogs(formats)
                                    .getFormatsOrDefault("old", -1)
                            == 7);
        }
        awaitVoters(agents, 3);
    }

    private static void awaitVoters(TestAgents agents, int count) {
        UPGRADED.forEach(
                name -> Background.until(() -> agents.agent(name).log().nodes().size() == count));
    }

    private static boolean isBornWithALeader(TestAgents agents, Proglog client, String topic)
            throws IOException {
        client.logs().create(topic);
        LogInfo partition = TestPartitions.awaitWhole(client, topic, 3);
        return !TestPartitions.tickets(TestPartitions.directory(agents, "a", partition)).isEmpty();
    }
}
