package proglog.consensus.rejoin;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.consensus.ScriptedMembership.member;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.LoggedLines;
import proglog.background.BackgroundThread;
import proglog.consensus.ClusterNode;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ScriptedMembership;
import proglog.consensus.TestCertificates;
import proglog.consensus.rejoin.RejoinCall.RejoinStatus;

/// A node with an empty disk lifts its fence when the leader lets it rejoin, and its marker file is
/// gone.
final class RejoinClientTest {

    private static final ClusterNode A = new ClusterNode("a", "a:1", "a:2");

    @TempDir private Path folder;
    private Fence fence;
    private final AtomicInteger asked = new AtomicInteger();
    private volatile RejoinStatus status = RejoinStatus.ADMITTED; // by the test

    @BeforeEach
    void choose() {
        fence = new Fence(folder.resolve("data"));
    }

    private BackgroundThread start(ScriptedMembership members, PeerNetwork network) {
        return RejoinClient.start(A, members, network, fence, new NodeIdentity(folder, network));
    }

    // A file system that went read-only is another such case.
    @Test
    void logsOnceThatItsMarkerCannotBeDeletedAndTakesPartWhenItCan() throws IOException {
        Path inTheWay = Files.createDirectories(fence.marker()).resolve("file");
        Files.createFile(inTheWay);
        TestCertificates certificates = TestCertificates.make(folder);
        try (PeerNetwork leader = certificates.network("ours");
                PeerNetwork network = certificates.network("ours");
                LoggedLines logged = LoggedLines.of(RejoinClient.class.getName())) {
            ScriptedMembership members = membersWith(leader);

            try (BackgroundThread _ = start(members, network)) {
                Background.until(() -> !logged.lines().isEmpty());
                assertThat(logged.lines())
                        .containsExactly(
                                "ERROR a may rejoin its cluster, but stays fenced until "
                                        + fence.marker()
                                        + " can be deleted:"
                                        + " java.nio.file.DirectoryNotEmptyException: "
                                        + fence.marker());
                assertThat(fence.isLifted()).isFalse();

                Files.delete(inTheWay);

                Background.until(fence::isLifted);
                Background.until(() -> logged.lines().size() == 2);
            }
            assertThat(logged.lines().getLast())
                    .isEqualTo("INFO a rejoined its cluster with an empty disk");
            assertThat(fence.marker()).doesNotExist();
        }
    }

    @Test
    void asksUntilItMayRejoin() throws IOException {
        fence.mark();
        status = RejoinStatus.NOT_NOW;
        TestCertificates certificates = TestCertificates.make(folder);
        try (PeerNetwork leader = certificates.network("ours");
                PeerNetwork network = certificates.network("ours");
                BackgroundThread _ = start(membersWith(leader), network)) {
            Background.until(() -> asked.get() >= 2);
            assertThat(fence.isLifted()).isFalse();
            assertThat(fence.isDiskEmpty()).isTrue();

            status = RejoinStatus.ADMITTED;

            Background.until(fence::isLifted);
            assertThat(fence.marker()).doesNotExist();
        }
    }

    @Test
    void staysFencedWhenItIsClosedBefore() throws IOException {
        fence.mark();
        status = RejoinStatus.NOT_NOW;
        TestCertificates certificates = TestCertificates.make(folder);
        try (PeerNetwork leader = certificates.network("ours");
                PeerNetwork network = certificates.network("ours")) {
            BackgroundThread client = start(membersWith(leader), network);
            Background.until(() -> asked.get() >= 1);

            client.close();

            assertThat(fence.isLifted()).isFalse();
            assertThat(fence.isDiskEmpty()).isTrue();
        }
    }

    /// This node, and one that answers at `leader`.
    private ScriptedMembership membersWith(PeerNetwork leader) throws IOException {
        leader.serve(service());
        leader.start(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
        ScriptedMembership members = new ScriptedMembership();
        members.with(member("b", "127.0.0.1:" + leader.address().getPort()));
        return members;
    }

    private BindableService service() {
        return () ->
                ServerServiceDefinition.builder(RejoinCall.SERVICE)
                        .addMethod(
                                RejoinCall.ASK.method(),
                                ServerCalls.asyncUnaryCall((_, answers) -> {
                                    asked.incrementAndGet();
                                    answers.onNext(status.name());
                                    answers.onCompleted();
                                }))
                        .build();
    }
}
