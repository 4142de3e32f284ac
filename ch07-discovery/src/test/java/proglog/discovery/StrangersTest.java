package proglog.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.HostPort;
import proglog.LoggedLines;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;

/// Callers of the gossip port that are no nodes of the cluster: each is refused, with one line in
/// the log.
final class StrangersTest {

    private final Path folder;
    private final Credentials ours;
    private final Members members;
    private final AtomixMembership a;
    private final AtomixMembership b;
    private final Heard byA;
    private final LoggedLines logged;

    StrangersTest(@TempDir Path folder) {
        this.folder = folder;
        ours = Credentials.in(folder.resolve("ours"));
        members = new Members(ours);
        members.expectNoFailure();
        try (LoggedLines beginning = LoggedLines.of("proglog")) {
            a = members.start("a");
            b = members.start("b");
            Background.until(() ->
                    beginning.lines().stream().filter(line -> line.endsWith(" joined")).count()
                            == 2);
        }
        Members.awaitNames(List.of(a, b), "a", "b");
        byA = Heard.from(a);
        byA.await(1);
        logged = LoggedLines.of("proglog"); // from here on it is about strangers
    }

    @AfterEach
    void nothingHasHappened() {
        assertThat(byA.events()).startsWith("joined b").doesNotContain("failed b", "left b");
        members.close();
        logged.close();
    }

    @Test
    void plaintextIsRefused() throws IOException {
        HostPort place = HostPort.parse(a.self().address());
        try (Socket socket = new Socket(place.host(), place.port())) {
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            socket.setSoTimeout(30_000);
            while (socket.getInputStream().read() >= 0) {
                // an alert, at most
            }
        }
        assertLogged("it does not speak TLS");
    }

    @Test
    void aClientIsRefused() throws Exception {
        try (MutualTls root = ours.of("root")) {
            assertCut(root);
        }
        assertLogged("certificate CN=root is not a peer's: it lacks the name proglog:peer");
    }

    @Test
    void aNodeOfAForeignAuthorityIsRefused() throws Exception {
        Path foreign = Credentials.in(folder.resolve("theirs")).folder();
        TlsFiles files =
                new TlsFiles(
                        foreign.resolve("peer.pem"),
                        foreign.resolve("peer-key.pem"),
                        ours.folder().resolve("ca.pem"));
        try (MutualTls eve = MutualTls.open(files)) {
            assertCut(eve);
        }
        assertLogged("certificate CN=peer is not signed by " + ours.folder().resolve("ca.pem"));
    }

    @Test
    void aNodeOfAForeignClusterIsRefusedAndNamedOnce() throws Exception {
        Hello foreign = new Hello("theirs", "x", "127.0.0.1:1", "run");
        String reason = "x belongs to the cluster theirs, a to the cluster proglog";
        for (int i = 0; i < 3; i++) {
            try (RawPeer peer = new RawPeer(members.tls(), a.self())) {
                peer.send(foreign);
                assertThat(peer.hear()).isEqualTo(new PeerFrame.Refused(reason));
                peer.awaitEnd();
            }
        }
        assertLogged("rejected x of 127.0.0.1:1: " + reason);
    }

    @Test
    void aMemberOfAForeignClusterLogsItOnceAndStaysAlone() {
        AtomixMembership foreign =
                members.start(
                        "c",
                        config ->
                                config.withClusterId("theirs")
                                        .withJoin(List.of(a.self().address())));

        assertLoggedOnce(
                "WARN cannot reach %s: it rejected this node: c belongs to the cluster theirs, a to the cluster proglog"
                        .formatted(a.self().address()));
        assertThat(Members.names(foreign)).containsExactly("c");
        assertThat(Members.names(a)).containsExactly("a", "b");
    }

    @Test
    void aCallerWithoutAHelloIsDisconnected() throws Exception {
        try (RawPeer peer = new RawPeer(members.tls(), a.self())) {
            peer.send(new PeerFrame.Message("unicast:atomix-membership-gossip", Bytes.utf8("x")));
            peer.awaitEnd();
        }
        assertLogged("the first frame must be a hello");
    }

    @Test
    void anInvalidFrameEndsTheConnection() throws Exception {
        try (RawPeer peer = new RawPeer(members.tls(), a.self())) {
            peer.send(new byte[] {0, 0, 0, 1, 99});
            peer.awaitEnd();
        }
        assertLogged("a frame is of the unknown kind 99");
    }

    @Test
    void aFrameThatEndsTooEarlyEndsTheConnection() throws Exception {
        try (RawPeer peer = new RawPeer(members.tls(), a.self())) {
            peer.send(new byte[] {0, 0, 0, 3, 1, 1, 7});
            peer.awaitEnd();
        }
        assertLogged("a frame ends too early");
    }

    @Test
    void aFrameThatIsTooLongEndsTheConnectionBeforeItIsRead() throws Exception {
        try (RawPeer peer = new RawPeer(members.tls(), a.self())) {
            peer.send(new byte[] {0x7f, (byte) 0xff, (byte) 0xff, (byte) 0xff});
            peer.awaitEnd();
        }
        assertLogged("exceeds 1048576: 2147483651 - discarded");
    }

    @Test
    void aRequestThatAtomixCannotReadFails() throws Exception {
        try (RawPeer peer = new RawPeer(members.tls(), a.self())) {
            peer.send(new Hello("proglog", "x", "127.0.0.1:1", "run"));
            assertThat(peer.hear()).isInstanceOf(Hello.class);
            peer.send(new PeerFrame.Request(7, "atomix-membership-probe", Bytes.utf8("garbage")));
            assertThat(peer.hear()).isEqualTo(new PeerFrame.Failure(7));
            peer.send(new PeerFrame.Request(8, "no such type", Bytes.EMPTY));
            assertThat(peer.hear()).isEqualTo(new PeerFrame.Failure(8));
        }
        assertLineCount(0);
    }

    /// These four bytes end Atomix as it is shipped.
    @Test
    void noPortListensForDatagrams() throws IOException {
        HostPort place = HostPort.parse(a.self().address());
        InetSocketAddress there =
                new InetSocketAddress(InetAddress.ofLiteral(place.host()), place.port());
        try (DatagramSocket socket = new DatagramSocket()) {
            byte[] killer = {0x7f, (byte) 0xff, (byte) 0xff, (byte) 0xff};
            socket.send(new DatagramPacket(killer, killer.length, there));
        }
        try (DatagramSocket free = new DatagramSocket(there)) {
            assertThat(free.getLocalPort()).isEqualTo(place.port()); // so it was not taken
        }
        AtomixMembership c = members.start("c");
        Members.awaitNames(List.of(a, b, c), "a", "b", "c");
        c.close();
        Members.awaitNames(List.of(a, b), "a", "b");
        assertThat(byA.await(3)).containsExactly("joined b", "joined c", "left c");
    }

    private void assertCut(MutualTls tls) throws Exception {
        try (RawPeer peer = new RawPeer(tls, a.self())) {
            peer.awaitEnd();
        }
    }

    private void assertLogged(String reason) {
        assertLoggedOnce(reason);
        assertLineCount(1);
    }

    private void assertLoggedOnce(String end) {
        Background.until(() -> logged.lines().stream().anyMatch(line -> line.endsWith(end)));
        assertThat(logged.lines()).filteredOn(line -> line.endsWith(end)).hasSize(1);
    }

    // On a busy machine a member may give up a slow connection, and then both ends log that.
    private void assertLineCount(int count) {
        List<String> lines = logged.lines();
        if (lines.stream().noneMatch(line -> line.matches("INFO reached .*|.*: no response .*"))) {
            assertThat(lines).hasSize(count);
        }
    }
}
