package proglog.consensus;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.background.BackgroundFailures;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;

/// Links between two networks. The node that is called returns each frame.
final class PeerLinkTest {

    private static final InetAddress HERE = InetAddress.ofLiteral("127.0.0.1");
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int MIB = 1024 * 1024;
    private static final int SMALL_BUFFER = 16 * 1024; // far less than a TlsSocket writes at once

    @TempDir private static Path folder;
    private static TestCertificates ours;
    private static TestCertificates foreign;

    private final List<End> called = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> open = new ArrayList<>();
    private volatile CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);
    private PeerNetwork there;

    private static class End implements PeerLink.Receiver {

        final PeerLink link;
        final List<PeerLink.Frame> frames = new CopyOnWriteArrayList<>();
        final CompletableFuture<Exception> end = new CompletableFuture<>();

        End(PeerLink link) {
            this.link = link;
        }

        @Override
        public void received(PeerLink.Frame frame) {
            ByteBuffer data = ByteBuffer.allocate(frame.data().remaining()).put(frame.data());
            frames.add(new PeerLink.Frame(frame.group(), frame.head(), data.flip()));
        }

        @Override
        public void closed(Exception reason) {
            end.complete(reason);
        }

        void expect(List<PeerLink.Frame> sent) {
            Background.until(() -> frames.size() == sent.size() || !link.isOpen());
            assertThat(link.isOpen()).as("the link is open; %s", end.getNow(null)).isTrue();
            assertThat(frames).isEqualTo(sent);
        }
    }

    private final class Echo extends End {

        Echo(PeerLink link) {
            super(link);
            called.add(this);
        }

        @Override
        public void received(PeerLink.Frame frame) {
            reading.join();
            super.received(frame);
            link.send(frames.getLast());
        }
    }

    @BeforeAll
    static void makeCertificates() {
        ours = TestCertificates.make(folder.resolve("ours"));
        foreign = TestCertificates.foreign(folder.resolve("foreign"));
    }

    @BeforeEach
    void listen() throws IOException {
        there = closed(ours.network("ours"));
        there.serveLinks(Echo::new);
        there.start(new InetSocketAddress(HERE, 0));
    }

    @AfterEach
    void closeAll() throws Exception {
        reading.complete(null);
        for (AutoCloseable one : open.reversed()) {
            one.close();
        }
    }

    @Test
    void carriesFramesOfEverySizeBothWays() throws IOException {
        End here = link(closed(ours.network("ours")));
        List<PeerLink.Frame> sent = new ArrayList<>();

        for (int bytes : List.of(0, 1, 16_350, 16_384, 17_000, 262_144, 5 * MIB, 7, 20 * MIB, 0)) {
            sent.add(frame(bytes));
            here.link.send(sent.getLast());
        }

        here.expect(sent);
    }

    @Test
    void aSenderDoesNotWaitForANodeThatHasStoppedReading() throws IOException {
        End here = link(closed(ours.network("ours")));
        reading = new CompletableFuture<>();
        List<PeerLink.Frame> sent = new ArrayList<>();

        for (int i = 0; i < 40; i++) { // more than the kernel holds
            sent.add(frame(MIB + i));
            here.link.send(sent.getLast());
        }
        ask(closed(ours.network("ours"))); // gRPC is served meanwhile
        assertThat(here.frames).isEmpty();
        reading.complete(null);

        here.expect(sent);
    }

    @Test
    void framesThatWaitForAWriterShareItsTask() throws IOException {
        End here = link(closed(ours.network("ours")));
        List<PeerLink.Frame> sent = List.of(frame(1), frame(2), frame(3));
        List<Runnable> writes = new ArrayList<>();

        sent.forEach(frame -> here.link.send(frame, writes::add));
        assertThat(writes).hasSize(1);
        writes.getFirst().run();

        here.expect(sent);
    }

    @Test
    void aBacklogHasABound() throws IOException {
        End here = link(closed(ours.network("ours")));
        reading = new CompletableFuture<>();
        PeerLink.Frame frame = frame(MIB);

        for (int i = 0; i < 2 * TlsSocket.MAX_BACKLOG; i++) {
            here.link.send(frame);
        }

        assertThat(here.end).succeedsWithin(PATIENCE);
    }

    @Test
    void bothEndsHearThatItIsClosedAndTheNextOneOpens() throws IOException {
        PeerNetwork network = closed(ours.network("ours"));
        End first = link(network);
        Background.until(() -> called.size() == 1);

        first.link.close();

        assertThat(first.end).succeedsWithin(PATIENCE);
        assertThat(called.getFirst().end).succeedsWithin(PATIENCE);
        End second = link(network);
        there.close();
        assertThat(second.end).succeedsWithin(PATIENCE);
    }

    @Test
    void askingForALinkWhileItOpensDoesNotCloseIt() throws IOException {
        List<End> ends = new CopyOnWriteArrayList<>();
        CompletableFuture<Void> connected = new CompletableFuture<>();
        CompletableFuture<Void> askedAgain = new CompletableFuture<>();
        LinkClient client =
                closed(
                        new LinkClient(
                                "127.0.0.1:" + there.address().getPort(),
                                closed(ours.peer()),
                                () -> "ours",
                                receivers -> {
                                    if (connected.complete(null)) { // on the link's thread
                                        askedAgain.join();
                                    }
                                    return receivers.andThen(end -> {
                                        ends.add((End) end);
                                        return end;
                                    });
                                }));
        client.open(Groups.NONE, End::new);
        assertThat(connected).succeedsWithin(PATIENCE);

        client.open(Groups.NONE, End::new);
        askedAgain.complete(null);

        ends.getFirst().link.send(frame(1));
        ends.getFirst().expect(List.of(frame(1)));
        assertThat(ends).hasSize(1);
    }

    @Test
    void aBugThatEndsALinkIsCounted() throws IOException {
        long before = BackgroundFailures.counts().getOrDefault("link-out", 0L);
        LinkClient client =
                closed(
                        new LinkClient(
                                "127.0.0.1:" + there.address().getPort(),
                                closed(ours.peer()),
                                () -> "ours",
                                _ -> {
                                    throw new IllegalStateException("a bug");
                                }));

        client.open(Groups.NONE, End::new);

        Background.until(() -> BackgroundFailures.counts().getOrDefault("link-out", 0L) > before);
    }

    @Test
    void aNodeThatOffersNoLinkIsNotAskedForOne() throws IOException {
        there = closed(ours.network("ours"));
        there.start(new InetSocketAddress(HERE, 0));
        PeerChannel channel = ask(closed(ours.network("ours")));

        assertThat(channel.offersLinks()).isFalse();
    }

    @Test
    void aFencedNodeNeitherOffersNorAcceptsALink() throws IOException {
        there = closed(ours.network("ours"));
        there.serveLinks(Echo::new);
        there.admitLinksIf(() -> false);
        there.start(new InetSocketAddress(HERE, 0));

        assertThat(ask(closed(ours.network("ours"))).offersLinks()).isFalse();
        assertRefused(ours.peer(), "ours");
    }

    @Test
    void goesOnWhenTlsChangesItsKeys() throws IOException {
        SSLEngine tls = engine(closed(ours.peer()));
        TlsSocket socket = greeted(tls, "ours");
        LinkFrames answers = new LinkFrames(socket::read);

        for (int i = 0; i < 3; i++) {
            tls.beginHandshake(); // in TLS 1.3, both ends then take new keys
            PeerLink.Frame frame = frame(100_000);
            socket.send(LinkFrames.beginning(frame), frame.data().duplicate());

            assertThat(answers.next()).isEqualTo(frame);
        }
    }

    @Test
    void goesOnWhenBothEndsAreFullAndChangeTheirKeys() throws Exception {
        ServerSocketChannel port = closed(ServerSocketChannel.open());
        SocketChannel caller = SocketChannel.open();
        port.setOption(StandardSocketOptions.SO_RCVBUF, SMALL_BUFFER);
        caller.setOption(StandardSocketOptions.SO_RCVBUF, SMALL_BUFFER);
        caller.connect(port.bind(new InetSocketAddress(HERE, 0)).getLocalAddress());
        List<SSLEngine> engines = new ArrayList<>();
        List<TlsSocket> ends = new ArrayList<>();
        for (SocketChannel socket : List.of(caller, port.accept())) {
            socket.setOption(StandardSocketOptions.SO_SNDBUF, SMALL_BUFFER);
            engines.add(engine(closed(ours.peer())));
            engines.getLast().setUseClientMode(socket.equals(caller));
            ends.add(closed(TlsSocket.on(socket, engines.getLast())));
        }
        Background<Boolean> accepted =
                Background.start(() -> {
                    ends.getLast().handshake(PATIENCE);
                    return true;
                });
        ends.getFirst().handshake(PATIENCE);
        assertThat(accepted.result(PATIENCE)).isTrue();
        ByteBuffer data = frame(MIB / 2).data();

        for (int i = 0; i < 2; i++) {
            engines.get(i).beginHandshake();
            ends.get(i).send(data.duplicate());
        }

        for (var received : ends.stream().map(end -> receive(end, MIB / 2)).toList()) {
            assertThat(received.get(1, TimeUnit.MINUTES)).isEqualTo(data);
        }
    }

    // It reads on until the socket is closed, because the reading thread writes the backlog.
    private static CompletableFuture<ByteBuffer> receive(TlsSocket socket, int bytes) {
        CompletableFuture<ByteBuffer> received = new CompletableFuture<>();
        var _ =
                Background.start(() -> {
                    ByteBuffer target = ByteBuffer.allocate(bytes);
                    socket.read(target, Duration.ZERO);
                    received.complete(target.flip());
                    socket.read(ByteBuffer.allocate(1), Duration.ZERO);
                    return true;
                });
        return received;
    }

    @Test
    void aLengthBeyondTheLimitEndsTheLink() throws Exception {
        TlsSocket socket = greeted(engine(closed(ours.peer())), "ours");

        socket.send(ByteBuffer.allocate(9).put((byte) 0).putInt(0).putInt(65 * MIB).flip());

        Background.until(() -> called.size() == 1);
        assertThat(called.getFirst().end.get(1, TimeUnit.MINUTES))
                .hasMessageContaining("invalid frame");
    }

    @Test
    void clientsStrangersAndOtherClustersGetNothing() throws IOException {
        Path authority = ours.folder().resolve("ca.pem");
        TlsFiles stranger = TlsFiles.in(foreign.folder(), "peer");

        assertRefused(MutualTls.open(TlsFiles.in(ours.folder(), "root")), "ours");
        assertRefused(MutualTls.open(TlsFiles.in(ours.folder(), "server")), "ours");
        assertRefused(
                MutualTls.open(new TlsFiles(stranger.certificate(), stranger.key(), authority)),
                "ours");
        assertRefused(ours.peer(), "theirs");
        try (SocketChannel plain = SocketChannel.open(there.address())) {
            plain.write(PeerLink.greeting("ours"));
            assertThat(new String(plain.socket().getInputStream().readAllBytes(), US_ASCII))
                    .doesNotContain("proglog");
        }

        assertThat(called).isEmpty();
    }

    @Test
    void aNewLinkUsesTheNewestCertificates(@TempDir Path live) throws IOException {
        copy(foreign, live);
        MutualTls renewed = closed(MutualTls.open(TlsFiles.in(live, "peer")));
        there = closed(PeerNetwork.open(renewed, "ours"));
        there.serveLinks(Echo::new);
        there.start(new InetSocketAddress(HERE, 0));
        assertRefused(ours.peer(), "ours");

        copy(ours, live);
        var _ = renewed.check();

        assertThat(link(closed(ours.network("ours"))).link.isOpen()).isTrue();
    }

    @Test
    void theNumberOfLinksHasABound() throws IOException {
        MutualTls tls = closed(ours.peer());
        for (int i = 0; i < LinkServer.MAX_LINKS; i++) {
            greeted(engine(tls), "ours");
        }

        assertRefused(ours.peer(), "ours");
    }

    private static void copy(TestCertificates certificates, Path target) throws IOException {
        for (String file : List.of("ca.pem", "peer.pem", "peer-key.pem")) {
            Path source = certificates.folder().resolve(file);
            Files.copy(source, target.resolve(file), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private void assertRefused(MutualTls tls, String clusterId) {
        assertThatThrownBy(() -> greeted(engine(closed(tls)), clusterId))
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(SocketTimeoutException.class);
    }

    private SSLEngine engine(MutualTls tls) {
        return ((SslHandler) tls.callPeer("127.0.0.1", there.address().getPort())).engine();
    }

    private TlsSocket greeted(SSLEngine tls, String clusterId) throws IOException {
        TlsSocket socket = closed(TlsSocket.on(SocketChannel.open(there.address()), tls));
        socket.handshake(PATIENCE);
        socket.send(PeerLink.greeting(clusterId));
        socket.read(ByteBuffer.allocate(PeerLink.GREETING_BYTES), PATIENCE);
        return socket;
    }

    private End link(PeerNetwork network) {
        PeerChannel channel = ask(network);
        CompletableFuture<End> opened = new CompletableFuture<>();
        Background.until(() -> {
            channel.openLink(link -> {
                End end = new End(link);
                opened.complete(end);
                return end;
            });
            return opened.isDone();
        });
        return opened.join();
    }

    private PeerChannel ask(PeerNetwork network) {
        PeerChannel channel = network.channel("127.0.0.1:" + there.address().getPort());
        var _ = HealthGrpc.newBlockingStub(channel).check(HealthCheckRequest.getDefaultInstance());
        return channel;
    }

    private static PeerLink.Frame frame(int bytes) {
        byte[] data = new byte[bytes];
        new Random(bytes).nextBytes(data);
        ByteBuffer head = ByteBuffer.wrap(("head of " + bytes).getBytes(US_ASCII));
        return new PeerLink.Frame("group-" + bytes % 3, head, ByteBuffer.wrap(data));
    }

    private <T extends AutoCloseable> T closed(T resource) {
        open.add(resource);
        return resource;
    }
}
