package proglog.security;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;

/// TLS 1.3 with certificates from files, for servers, clients and nodes. Thread-safe.
///
/// The files are reloaded when they change: new connections use the new certificates, and open
/// connections are unaffected. Sessions are never resumed, so each connection presents its
/// certificates. `open` throws an exception that names a missing or invalid file; after a later
/// change, the server log names such a file. Credentials remain usable after `close`, with the
/// files read last.
public final class MutualTls implements AutoCloseable {

    private final ReloadedFiles<TlsContexts> contexts;
    private final HandshakeFailures failures = new HandshakeFailures();

    private MutualTls(ReloadedFiles<TlsContexts> contexts) {
        this.contexts = contexts;
    }

    /// Reads the files, and checks them for changes every second from then on.
    public static MutualTls open(TlsFiles files) throws IOException {
        return open(files, ReloadedFiles.PERIOD);
    }

    static MutualTls open(TlsFiles files, Duration period) throws IOException {
        return new MutualTls(
                ReloadedFiles.open(
                        files.all(),
                        contents -> TlsContexts.of(TlsMaterial.parse(files, contents)),
                        period));
    }

    /// Opens TLS for a client with a certificate; only [#client()] works. Preparing for servers too
    /// would double the time that a command takes to start.
    public static MutualTls openClient(TlsFiles files) throws IOException {
        return new MutualTls(
                ReloadedFiles.open(
                        files.all(),
                        contents ->
                                TlsContexts.of(
                                        TlsMaterial.parse(files, contents),
                                        Set.of(TlsMode.CLIENT))));
    }

    /// Opens TLS for a client without a certificate; only [#client()] works.
    public static MutualTls openAnonymous(Path authority) throws IOException {
        return new MutualTls(
                ReloadedFiles.open(
                        List.of(authority),
                        contents -> TlsContexts.of(TlsMaterial.parse(authority, contents))));
    }

    /// Credentials for a server that requires a certificate from each client.
    public ServerCredentials server() {
        return serverCredentials(TlsMode.SERVER);
    }

    /// Credentials for a server that asks for no client certificates.
    public ServerCredentials serverForAnyone() {
        return serverCredentials(TlsMode.SERVER_FOR_ANYONE);
    }

    /// Credentials for a client, which verifies the server's certificate and host name, and
    /// presents its own certificate if it has one.
    public ChannelCredentials client() {
        return NettySslContextChannelCredentials.create(context(TlsMode.CLIENT));
    }

    /// Credentials for a node that serves other nodes over gRPC. The node accepts only a peer's
    /// certificate that names the address the connection comes from.
    public ServerCredentials peerServer() {
        return serverCredentials(TlsMode.PEER_SERVER);
    }

    /// Credentials for a node that calls other nodes over gRPC. The node accepts only a peer's
    /// certificate that names the host it has called.
    public ChannelCredentials peerClient() {
        return NettySslContextChannelCredentials.create(context(TlsMode.PEER_CLIENT));
    }

    /// The first handler of a connection that a node has accepted for a protocol other than gRPC,
    /// with the rules of [#peerServer()]. It resolves host names on `executor`.
    public ChannelHandler acceptPeer(Executor executor) {
        ReloadedSslContext context = context(TlsMode.RAW_PEER_SERVER);
        return new ServerHandshake(
                caller ->
                        context.newHandler(
                                ByteBufAllocator.DEFAULT,
                                caller.getAddress().getHostAddress(),
                                caller.getPort(),
                                executor),
                failures);
    }

    /// The first handler of a connection that a node has opened to `host` for a protocol other than
    /// gRPC, with the rules of [#peerClient()].
    public ChannelHandler callPeer(String host, int port) {
        return context(TlsMode.RAW_PEER_CLIENT).newHandler(ByteBufAllocator.DEFAULT, host, port);
    }

    /// The first handler of an accepted connection for a protocol other than gRPC, where a client's
    /// certificate is optional.
    public ChannelHandler acceptOperator() {
        return acceptOperator(Duration.ofSeconds(10));
    }

    /// The same, for a client that may take up to `timeout` for its handshake.
    public ChannelHandler acceptOperator(Duration timeout) {
        ReloadedSslContext context = context(TlsMode.SERVER_FOR_OPERATORS);
        return new ServerHandshake(
                caller -> {
                    SslHandler handler =
                            context.newHandler(
                                    ByteBufAllocator.DEFAULT,
                                    caller.getAddress().getHostAddress(),
                                    caller.getPort());
                    handler.setHandshakeTimeoutMillis(timeout.toMillis());
                    return handler;
                },
                failures);
    }

    private ServerCredentials serverCredentials(TlsMode mode) {
        return TlsNegotiator.credentials(context(mode), failures);
    }

    private ReloadedSslContext context(TlsMode mode) {
        contexts.current().of(mode); // fails now if there is no certificate for this mode
        return new ReloadedSslContext(() -> contexts.current().of(mode));
    }

    ReloadedFiles<TlsContexts> files() {
        return contexts;
    }

    /// Whether the current files are in effect; false after an invalid change.
    public boolean isNewest() {
        return contexts.isNewest();
    }

    /// The earliest expiry in the current certificate's chain; empty if there is no certificate.
    public Optional<Instant> expiry() {
        return contexts.current().material().identity().map(Identity::expiry);
    }

    /// Checks the files for changes now, and returns whether new files were loaded.
    public boolean check() {
        return contexts.check();
    }

    /// Stops checking the files.
    @Override
    public void close() {
        contexts.close();
    }
}
