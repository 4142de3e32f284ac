package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.LoggedLines;

/// Only nodes of the same cluster reach each other.
final class PeerNetworkTest {

    private static final InetAddress HERE = InetAddress.ofLiteral("127.0.0.1");

    @TempDir private Path folder;

    @Test
    void reachesANodeOfItsCluster() throws IOException {
        TestCertificates certificates = TestCertificates.make(folder);
        try (PeerNetwork a = certificates.network("ours");
                PeerNetwork b = certificates.network("ours")) {
            listen(a, 0);

            ask(b.channel(address(a)));

            assertThat(b.channel(address(a)).isConnected()).isTrue();
            assertThat(b.channel(address(a))).isSameAs(b.channel(address(a)));
        }
    }

    @Test
    void ignoresTheProxyOfTheJvm() throws IOException {
        TestCertificates certificates = TestCertificates.make(folder);
        ProxySelector before = ProxySelector.getDefault();
        ProxySelector.setDefault(ProxySelector.of(new InetSocketAddress(HERE, 1)));
        try (PeerNetwork a = certificates.network("ours");
                PeerNetwork b = certificates.network("ours")) {
            listen(a, 0);

            ask(b.channel(address(a)));

            assertThat(b.channel(address(a)).isConnected()).isTrue();
        } finally {
            ProxySelector.setDefault(before);
        }
    }

    @Test
    void aMissingNodeDelaysNoCaller() throws IOException {
        TestCertificates certificates = TestCertificates.make(folder);
        try (PeerNetwork a = certificates.network("ours");
                ServerSocket silent = new ServerSocket(0, 1, HERE)) {
            PeerChannel channel = a.channel("127.0.0.1:" + silent.getLocalPort());
            Thread.ofVirtual().start(() -> hangUp(silent));

            assertThat(channel.awaitConnected(Duration.ofHours(1))).isFalse();

            // From now on it accepts connections and says nothing.
            assertThat(channel.awaitConnected(Duration.ofHours(1))).isFalse();
        }
    }

    @Test
    void retriesLessOftenAfterEachFailure() {
        assertThat(IntStream.of(0, 1, 2, 3, 9, 1_000).mapToLong(PeerConnection::retryNanos))
                .containsExactly(
                        50_000_000L,
                        50_000_000L,
                        100_000_000L,
                        200_000_000L,
                        500_000_000L,
                        500_000_000L);
    }

    private static void hangUp(ServerSocket server) {
        try {
            server.accept().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void refusesAnotherClusterAndLogsItOnce() throws IOException {
        TestCertificates certificates = TestCertificates.make(folder);
        String reason = "the call is for cluster 'theirs', this is 'ours'";
        try (LoggedLines logged = LoggedLines.of(ClusterIdCheck.class.getName());
                PeerNetwork a = certificates.network("ours");
                PeerNetwork b = certificates.network("theirs")) {
            listen(a, 0);

            for (int i = 0; i < 5; i++) {
                assertThatThrownBy(() -> ask(b.channel(address(a))))
                        .hasMessage("FAILED_PRECONDITION: " + reason);
            }

            assertThat(logged.lines()).containsExactly("WARN rejected 127.0.0.1: " + reason);
        }
    }

    @Test
    void rejectsAnotherIdentityUntilTheCallerAdoptsIt() throws IOException {
        TestCertificates certificates = TestCertificates.make(folder);
        ClusterIdentity restored = ClusterIdentity.draw("restored");
        try (PeerNetwork a = certificates.network("ours");
                PeerNetwork b = certificates.network("ours")) {
            a.identify(restored);
            listen(a, 0);

            assertThatThrownBy(() -> ask(b.channel(address(a))))
                    .hasMessageEndingWith("for cluster 'ours', this is 'ours/%s'", restored.text());

            b.identify(restored);
            assertThatCode(() -> ask(b.channel(address(a)))).doesNotThrowAnyException();
        }
    }

    @Test
    void refusesPlaintextClientsAndForeignCertificates() throws IOException {
        TestCertificates certificates = TestCertificates.make(folder.resolve("ours"));
        TestCertificates foreign = TestCertificates.foreign(folder.resolve("foreign"));
        try (LoggedLines logged = LoggedLines.of("proglog.security");
                PeerNetwork a = certificates.network("ours");
                PeerNetwork stranger = foreign.network("ours")) {
            listen(a, 0);

            assertRefused(a, InsecureChannelCredentials.create());
            assertRefused(a, certificates.client());
            assertThatThrownBy(() -> ask(stranger.channel(address(a))))
                    .isInstanceOf(StatusRuntimeException.class);

            Background.until(() -> logged.lines().size() == 3);
            assertThat(logged.lines().getFirst()).contains("it does not speak TLS");
            assertThat(logged.lines()).allMatch(line -> line.startsWith("WARN no TLS with"));
        }
    }

    @Test
    @Tag("seconds")
    @Tag("long")
    void keepsTryingOftenUntilANodeIsBack() throws IOException {
        TestCertificates certificates = TestCertificates.make(folder);
        try (LoggedLines logged = LoggedLines.of(PeerConnection.class.getName());
                PeerNetwork b = certificates.network("ours")) {
            PeerNetwork first = certificates.network("ours");
            listen(first, 0);
            String address = address(first);
            int port = first.address().getPort();
            ask(b.channel(address));
            first.close();

            // By itself gRPC would take four minutes for so many attempts.
            try (ServerSocket broken = new ServerSocket(port, 1, HERE)) {
                Thread attempts =
                        Thread.ofVirtual()
                                .start(() -> IntStream.range(0, 12).forEach(_ -> hangUp(broken)));
                Background.until(() -> {
                    assertThat(isReached(b.channel(address))).isFalse();
                    return !attempts.isAlive();
                });
            }

            try (PeerNetwork second = certificates.network("ours")) {
                listen(second, port);
                Background.until(() -> isReached(b.channel(address)));
            }
            assertThat(logged.lines()).hasSize(2);
            assertThat(logged.lines().getFirst())
                    .startsWith("WARN peer at " + address + " is unreachable: ");
            assertThat(logged.lines().getLast()).isEqualTo("INFO peer at " + address + " is back");
        }
    }

    @Test
    @Tag("seconds")
    void refusesAnInvalidClusterId() throws IOException {
        TestCertificates certificates = TestCertificates.make(folder);

        assertThatThrownBy(() -> certificates.network("1 cluster"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(
                        "cluster id '1 cluster' is not a letter and up to 99 letters, digits, - and"
                                + " _");
    }

    @Test
    void hasTheAddressAndTheClusterId() throws IOException {
        TestCertificates certificates = TestCertificates.make(folder);
        try (PeerNetwork a = certificates.network("ours")) {
            assertThat(a.clusterId()).isEqualTo("ours");
            assertThatThrownBy(a::address)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage("the network is not started");

            listen(a, 0);

            assertThat(a.address().getPort()).isPositive();
        }
    }

    @Test
    void neitherCallsNorAnswersWhenClosed() throws IOException {
        TestCertificates certificates = TestCertificates.make(folder);
        try (PeerNetwork a = certificates.network("ours");
                PeerNetwork b = certificates.network("ours");
                PeerNetwork c = certificates.network("ours")) {
            listen(a, 0);
            String address = address(a);
            Channel ofB = b.channel(address);
            assertThat(isReached(ofB)).isTrue();

            b.close();

            assertThat(isReached(ofB)).isFalse();
            assertThat(isReached(b.channel("localhost:" + a.address().getPort()))).isFalse();
            assertThat(isReached(c.channel(address))).isTrue();
            a.close();
            assertThat(isReached(c.channel(address))).isFalse();
        }
    }

    private static void listen(PeerNetwork network, int port) throws IOException {
        network.start(new InetSocketAddress(HERE, port));
    }

    private static String address(PeerNetwork network) {
        return "127.0.0.1:" + network.address().getPort();
    }

    private static void ask(Channel channel) {
        var _ =
                HealthGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(20, TimeUnit.SECONDS)
                        .check(HealthCheckRequest.getDefaultInstance());
    }

    private static boolean isReached(Channel channel) {
        try {
            ask(channel);
            return true;
        } catch (StatusRuntimeException _) {
            return false;
        }
    }

    private static void assertRefused(PeerNetwork network, ChannelCredentials credentials) {
        ManagedChannel channel = Grpc.newChannelBuilder(address(network), credentials).build();
        try {
            assertThatThrownBy(() -> ask(channel)).isInstanceOf(StatusRuntimeException.class);
        } finally {
            channel.shutdownNow();
        }
    }
}
