package proglog.security;

import io.grpc.ServerCredentials;
import io.grpc.internal.ObjectPool;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.NettySslContextServerCredentials;
import io.netty.channel.ChannelHandler;
import io.netty.util.AsciiString;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;

/// gRPC's TLS for servers, with a [ServerHandshake] in front.
///
/// gRPC has no public API for a handler before its handshake. The types named `Internal…` are those
/// that gRPC's other modules use.
final class TlsNegotiator implements InternalProtocolNegotiator.ProtocolNegotiator {

    private static final AsciiString SCHEME = AsciiString.of("https");

    private final ReloadedSslContext tls;
    private final HandshakeFailures failures;
    private final ObjectPool<? extends Executor> executors;

    private TlsNegotiator(
            ReloadedSslContext tls,
            HandshakeFailures failures,
            ObjectPool<? extends Executor> executors) {
        this.tls = tls;
        this.failures = failures;
        this.executors = executors;
    }

    static ServerCredentials credentials(ReloadedSslContext tls, HandshakeFailures failures) {
        InternalProtocolNegotiator.ServerFactory factory =
                executors -> new TlsNegotiator(tls, failures, executors);
        return InternalNettyServerCredentials.create(factory);
    }

    @Override
    public AsciiString scheme() {
        return SCHEME;
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new ServerHandshake(remote -> tlsTowards(remote, grpc), failures);
    }

    private ChannelHandler tlsTowards(InetSocketAddress remote, GrpcHttp2ConnectionHandler grpc) {
        ServerCredentials credentials =
                NettySslContextServerCredentials.create(
                        tls.towards(remote.getAddress().getHostAddress(), remote.getPort()));
        var negotiator =
                InternalNettyServerCredentials.toNegotiator(credentials).newNegotiator(executors);
        try {
            return negotiator.newHandler(grpc);
        } finally {
            negotiator.close(); // releases its executor; the handler holds one of its own
        }
    }

    @Override
    public void close() {}
}
