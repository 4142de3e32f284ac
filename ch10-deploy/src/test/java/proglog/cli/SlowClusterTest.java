package proglog.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.cli.remote.Target;
import proglog.grpc.LogServer;
import proglog.grpc.cli.WaitNotice;
import proglog.logs.v1.CreateLogRequest;
import proglog.logs.v1.DescribeLogRequest;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.ListGroupsRequest;
import proglog.logs.v1.ListGroupsResponse;
import proglog.logs.v1.ListLogsRequest;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.LogsGrpc;

/// What commands say and do while a cluster is slow or stopped.
final class SlowClusterTest {

    private final SlowNode node = new SlowNode();
    private final LogServer server;
    private final String address;
    private final TestCli cli;

    SlowClusterTest(@TempDir Path folder) throws IOException {
        this.server =
                LogServer.builder()
                        .serve(node)
                        .start(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
        this.address = "127.0.0.1:" + server.address().getPort();
        this.cli = TestCli.in(folder).with("PROGLOG_ADDR", address);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aCommandWarnsOfOtherPartitionsAfterATimeout() {
        node.timesOutOnce.set(true);

        TestCli.Result result = cli.run("log", "describe", "orders");

        assertThat(result.printed()).contains("'orders' is only one of 2 partitions");
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void aTopicIsDeletedOnlyAsAMajorityKnowsIt() {
        node.isStaleOnce.set(true);

        assertThat(cli.run("topic", "delete", "orders").printed())
                .contains("partition 1 of 'orders' has no leader that could count its records");
    }

    @Test
    void aCreationShowsItsProgress() {
        assertThat(noticeWith(cli, "topic create orders --partitions 2", "have a leader"))
                .containsPattern(
                        "waiting for the creation of 'orders' \\(\\d+ s\\): 1 of 2 partitions");
    }

    @ParameterizedTest
    @ValueSource(strings = {"log list", "offsets", "consume --topic orders", "positions", "groups"})
    void aCommandSaysThatNoServerListens(String command) {
        server.close();
        TestCli ofCluster = cli.with("PROGLOG_ADDR", Target.CLUSTER_SCHEME + address);

        assertThat(noticeWith(ofCluster, command, "no server listens there"))
                .contains("waiting for a response from proglog:///" + address, "./proglog up");
    }

    // Runs `command` until its notices contain `text`.
    private static String noticeWith(TestCli cli, String command, String text) {
        StringWriter said = new StringWriter();
        try (Background<Integer> running =
                Background.start(() ->
                        WaitNotice.during(
                                new PrintWriter(said),
                                Duration.ofMillis(100),
                                () -> cli.run(command.split(" ")).exitCode()))) {
            Background.until(() -> said.toString().contains(text) || running.hasEnded());
            running.interrupt();
            return said.toString();
        }
    }

    /// Has a topic whose second partition has no leader. A stale list lacks that partition.
    private static final class SlowNode extends LogsGrpc.LogsImplBase {

        private static final LogInfo FIRST =
                LogInfo.newBuilder().setName("orders").setId(1).setLeader("node-0").build();

        final AtomicBoolean timesOutOnce = new AtomicBoolean();
        final AtomicBoolean isStaleOnce = new AtomicBoolean();

        @Override
        public void listLogs(ListLogsRequest request, StreamObserver<ListLogsResponse> responses) {
            var all = ListLogsResponse.newBuilder().addLogs(FIRST);
            if (timesOutOnce.getAndSet(false)) {
                responses.onError(Status.DEADLINE_EXCEEDED.asRuntimeException());
            } else if (isStaleOnce.getAndSet(false)) {
                respond(responses, all.setIsStale(true).build());
            } else {
                respond(responses, all.addLogs(LogInfo.newBuilder().setName("orders:1")).build());
            }
        }

        @Override
        public void listGroups(
                ListGroupsRequest request, StreamObserver<ListGroupsResponse> responses) {
            var billing = GroupInfo.newBuilder().setName("billing");
            respond(responses, ListGroupsResponse.newBuilder().addGroups(billing).build());
        }

        @Override
        public void createLog(CreateLogRequest request, StreamObserver<LogInfo> responses) {
            responses.onError(Status.DEADLINE_EXCEEDED.asRuntimeException());
        }

        @Override
        public void describeLog(DescribeLogRequest request, StreamObserver<LogInfo> responses) {
            respond(responses, FIRST);
        }

        private static <A> void respond(StreamObserver<A> responses, A response) {
            responses.onNext(response);
            responses.onCompleted();
        }
    }
}
