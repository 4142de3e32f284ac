package proglog.security;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import proglog.HostPort;

/// Starts each handshake with the newest certificates. Thread-safe.
class ReloadedSslContext extends SslContext {

    private final Supplier<SslContext> current;

    ReloadedSslContext(Supplier<SslContext> current) {
        this.current = current;
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator) {
        return current.get().newEngine(allocator);
    }

    // gRPC passes all of `node_1:8400` as the host: a Java URI finds no port after an underscore.
    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
        Optional<HostPort> all = port < 0 ? HostPort.find(host) : Optional.empty();
        return current.get()
                .newEngine(
                        allocator,
                        all.map(HostPort::host).orElse(host),
                        all.map(HostPort::port).orElse(port));
    }

    @Override
    public boolean isClient() {
        return current.get().isClient();
    }

    @Override
    public List<String> cipherSuites() {
        return current.get().cipherSuites();
    }

    @Override
    @SuppressWarnings("deprecation") // SslContext declares it as abstract
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return current.get().applicationProtocolNegotiator();
    }

    @Override
    public SSLSessionContext sessionContext() {
        return current.get().sessionContext();
    }

    /// A context for one connection, whose engine gets the address of the other end.
    SslContext towards(String host, int port) {
        return new ReloadedSslContext(current) {
            @Override
            public SSLEngine newEngine(ByteBufAllocator allocator) {
                return newEngine(allocator, host, port);
            }
        };
    }
}
