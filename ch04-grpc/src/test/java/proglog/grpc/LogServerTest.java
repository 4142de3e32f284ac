package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.HandlerRegistry;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerStreamTracer;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.InMemoryLog;
import proglog.v1.LogGrpc;

/// What a server's builder configures.
final class LogServerTest {

    private final Loopback loopback = new Loopback();
    private final InMemoryLog log = new InMemoryLog();

    @AfterEach
    void stop() {
        loopback.close();
    }

    @Test
    void tracesEachCall() {
        List<String> traced = new CopyOnWriteArrayList<>();
        LogServer server =
                loopback.start(
                        LogServer.builder()
                                .credentials(InsecureServerCredentials.create())
                                .callers("tests")
                                .measure(
                                        new ServerStreamTracer.Factory() {
                                            @Override
                                            public ServerStreamTracer newServerStreamTracer(
                                                    String method, Metadata headers) {
                                                traced.add(method);
                                                return new ServerStreamTracer() {};
                                            }
                                        })
                                .serve(new LogService(log)));
        RemoteLog remote = new RemoteLog(loopback.channel(server));

        remote.append(Bytes.utf8("a"));
        assertThat(remote.read(0).value()).isEqualTo(Bytes.utf8("a"));

        assertThat(traced).containsExactly("log.v1.Log/Produce", "log.v1.Log/Consume");
    }

    @Test
    void servesMethodsThatAreLookedUpForEachCall() {
        var produce = new LogService(log).bindService().getMethod("log.v1.Log/Produce");
        HandlerRegistry others =
                new HandlerRegistry() {
                    @Override
                    public @Nullable ServerMethodDefinition<?, ?> lookupMethod(
                            String name, @Nullable String authority) {
                        return name.endsWith("/Produce") ? produce : null;
                    }
                };
        LogServer server = loopback.start(LogServer.builder().serveAlso(others));
        var client = LogGrpc.newBlockingStub(loopback.channel(server));

        assertThat(client.produce(Requests.record("a")).getCount()).isEqualTo(1);
        assertThatThrownBy(() -> client.consume(Requests.from(0)))
                .hasMessageStartingWith("UNIMPLEMENTED");
    }

    @Test
    void listensWithTheGivenChannelAndStopsItsThreadsWhenItIsClosed() {
        NioServerSocketChannel port = new NioServerSocketChannel();
        LogServer server = loopback.start(LogServer.builder().listenWith(() -> port));
        assertThat(port.localAddress()).isEqualTo(server.address());

        server.close();

        assertThat(port.eventLoop().isShuttingDown()).isTrue();
    }

    @Test
    void namesTheAddressItCannotBind() {
        LogServer first = loopback.serve(log);
        NioServerSocketChannel port = new NioServerSocketChannel();

        assertThatThrownBy(() -> LogServer.builder().listenWith(() -> port).start(first.address()))
                .isInstanceOf(IOException.class)
                .hasMessage("cannot listen on 127.0.0.1:%s", first.address().getPort());
        assertThat(port.eventLoop().isShuttingDown()).isTrue();
    }
}
