package proglog.kafka.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.OffsetRange;
import proglog.kafka.produce.PendingAppend;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.Limits;
import proglog.limits.ConnectionSlots;
import proglog.limits.LogThrottle;
import proglog.security.MutualTls;
import proglog.security.Subject;
import proglog.security.TlsFiles;
import proglog.security.cli.CertsCommand;

/// The order of a connection's work, with handlers that the test supplies and without a socket.
final class ConnectionTest {

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final MemoryPool pool = new MemoryPool(1 << 20);
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final Queue<Runnable> handlers = new ConcurrentLinkedQueue<>();
    private final Connection connection;

    ConnectionTest() {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        var log = new LogThrottle(_ -> events.add("logged"));
        channel.closeFuture().addListener(_ -> events.add("closed"));
        connection =
                Connection.start(
                        new Client(channel, log),
                        new Caller(new Subject("eve"), address, Optional.empty()),
                        new ConnectionSlots(1, 1, Duration.ZERO, log)
                                .admit(address, () -> {})
                                .orElseThrow(),
                        (_, _) -> handlers.remove().run());
    }

    @AfterEach
    void end() {
        connection.end();
    }

    private void send(String name, ApiMessage body, Runnable handler) {
        var header = new RequestHeader(ApiKeys.forId(body.apiKey()), (short) 3, "test", 0);
        handlers.add(() -> {
            handler.run();
            events.add("handled " + name);
        });
        connection.receive(
                Unpooled.wrappedBuffer(
                        RequestUtils.serialize(
                                header.data(), header.headerVersion(), body, (short) 3)),
                connection.client().share(pool),
                () -> events.add("done " + name));
    }

    private CompletableFuture<OffsetRange> produce(String name) {
        return produce(name, "partition of " + name);
    }

    private CompletableFuture<OffsetRange> produce(String name, String partition) {
        PendingAppend append = new PendingAppend(new CompletableFuture<>());
        send(
                name,
                new ProduceRequestData(),
                () ->
                        append.begin(
                                connection,
                                partition,
                                () -> events.add(name + " at " + append.await().first())));
        return append.result();
    }

    private void expect(String... expected) throws InterruptedException {
        for (String event : expected) {
            assertThat(events.poll(10, TimeUnit.SECONDS)).isEqualTo(event);
        }
    }

    @Test
    void pipelinesAppendsAndCompletesRequestsInOrder() throws InterruptedException {
        var slow = produce("a");
        var fast = produce("b");
        send("c", new HeartbeatRequestData(), () -> {});
        expect("handled a", "handled b");

        fast.complete(new OffsetRange(7, 8));
        expect("b at 7");
        slow.complete(new OffsetRange(3, 4));
        expect("a at 3", "done a", "done b", "handled c", "done c");
    }

    @Test
    void finishesTheAppendsToOnePartitionInTheirOrder() throws InterruptedException {
        var first = produce("a", "orders");
        var second = produce("b", "orders");
        var other = produce("c", "payments");
        expect("handled a", "handled b", "handled c");

        second.complete(new OffsetRange(1, 2));
        other.complete(new OffsetRange(7, 8));
        expect("c at 7");
        first.complete(new OffsetRange(0, 1));
        expect("a at 0", "b at 1", "done a", "done b", "done c");
    }

    @Test
    void anAppendThatFailsToFinishClosesTheConnectionAfterTheOthers() throws InterruptedException {
        var broken = produce("a", "orders");
        var next = produce("b", "orders");
        expect("handled a", "handled b");

        broken.completeExceptionally(new IllegalStateException("broken"));
        expect("logged", "done a");
        next.complete(new OffsetRange(0, 1));
        expect("b at 0", "done b", "closed");
    }

    @Test
    void aFailedRequestClosesTheConnectionAfterEarlierAppendsAndSkipsLaterOnes()
            throws InterruptedException {
        var earlier = produce("a");
        send(
                "b",
                new ProduceRequestData(),
                () -> {
                    throw new IllegalStateException("malformed");
                });
        var _ = produce("c");
        expect("handled a", "logged");

        earlier.complete(new OffsetRange(0, 1));
        expect("a at 0", "done a", "closed", "done b", "done c");
    }

    @Test
    void finishesAppendsWhileItWaitsForMemory() throws InterruptedException {
        MemoryPool.Share held = connection.client().share(pool);
        held.force(1 << 20);
        var earlier = produce("a");
        send(
                "b",
                new ProduceRequestData(),
                () -> {
                    events.add("waiting");
                    connection.take(connection.client().share(pool), 400_000, () -> {}).close();
                });
        expect("handled a", "waiting");

        earlier.complete(new OffsetRange(0, 1));
        expect("a at 0", "done a");
        held.close();
        expect("handled b", "done b");
    }

    @Test
    void aClientHasAsLongForItsHandshakeAsItMayBeIdle(@TempDir Path directory) throws IOException {
        assertThat(CertsCommand.commandLine().execute("--dir", directory.toString())).isZero();
        EmbeddedChannel accepted =
                new EmbeddedChannel() {
                    @Override
                    protected SocketAddress remoteAddress0() {
                        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
                    }
                };
        try (MutualTls tls = MutualTls.open(TlsFiles.in(directory, "peer"))) {
            accepted.pipeline().addLast(tls.acceptOperator(Limits.IDLE));
            var handshake = accepted.pipeline().get(SslHandler.class).handshakeFuture();

            accepted.advanceTimeBy(1, TimeUnit.MINUTES);
            accepted.runScheduledPendingTasks();
            assertThat(handshake.isDone()).isFalse();

            accepted.advanceTimeBy(Limits.IDLE.toMinutes(), TimeUnit.MINUTES);
            accepted.runScheduledPendingTasks();
            assertThat(handshake.cause()).isInstanceOf(SslHandshakeTimeoutException.class);
        }
    }
}
