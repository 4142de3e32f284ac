package proglog.security;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// The TLS of a listener for other people's clients, which may lack TLS 1.3 or a certificate. It
/// has the files of a [MutualTls], and resumes no session either. Thread-safe.
///
/// TLS 1.2 gets what TLS 1.3 has built in: forward secrecy, authenticated encryption, and no second
/// handshake with another certificate.
public final class ListenerTls {

    private static final Pattern CIPHERS =
            Pattern.compile(
                    "TLS_(ECDHE_(ECDSA|RSA)_WITH_)?(AES_\\d+_GCM|CHACHA20_POLY1305)_SHA\\d+");

    private final MutualTls tls;
    private final List<String> protocols;
    private final Duration timeout;
    private final HandshakeFailures failures;
    private volatile @Nullable Managers managers; // of the files that were used last

    private record Managers(TlsMaterial material, KeyManager keys, TrustManager trust) {}

    /// @param protocols `TLSv1.2`, `TLSv1.3`, or both
    /// @param timeout of a handshake
    /// @param advice adds a remedy to the reason that the server log gives for a failed handshake
    public ListenerTls(
            MutualTls tls, List<String> protocols, Duration timeout, UnaryOperator<String> advice) {
        this.tls = tls;
        this.protocols = List.copyOf(protocols);
        this.timeout = timeout;
        this.failures = new HandshakeFailures(protocols, advice);
    }

    /// The first handler of an accepted connection. It adds an `SslHandler` behind itself.
    public ChannelHandler accept(ClientAuth certificates) {
        return new ServerHandshake(caller -> handler(caller, certificates), failures);
    }

    private SslHandler handler(InetSocketAddress caller, ClientAuth certificates) {
        SSLEngine engine = engine(caller.getAddress().getHostAddress(), caller.getPort());
        if (certificates == ClientAuth.REQUIRE) {
            engine.setNeedClientAuth(true);
        } else {
            engine.setWantClientAuth(certificates == ClientAuth.OPTIONAL);
        }
        SslHandler handler = new SslHandler(engine);
        handler.setHandshakeTimeoutMillis(timeout.toMillis());
        handler.handshakeFuture().addListener(_ -> forbidRenegotiation(engine));
        return handler;
    }

    private static void forbidRenegotiation(SSLEngine engine) {
        if (engine.getSession().getProtocol().equals("TLSv1.2")) {
            engine.setEnabledProtocols(new String[0]);
        }
    }

    private SSLEngine engine(String host, int port) {
        TlsContexts current = tls.files().current();
        if (!protocols.contains("TLSv1.2")) {
            return current.of(TlsMode.SERVER_FOR_OPERATORS)
                    .newEngine(ByteBufAllocator.DEFAULT, host, port);
        }
        SSLEngine engine = ownContext(current.material()).createSSLEngine(host, port);
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(protocols.toArray(String[]::new));
        engine.setEnabledCipherSuites(
                Stream.of(engine.getEnabledCipherSuites())
                        .filter(CIPHERS.asMatchPredicate())
                        .toArray(String[]::new));
        return engine;
    }

    // The long session timeout by which TlsContexts avoids tickets would let TLS 1.2 resume for a
    // week. A context that serves one connection knows no earlier session, and no ticket's key.
    private SSLContext ownContext(TlsMaterial material) {
        try {
            Managers used = managers;
            if (used == null || !used.material().equals(material)) {
                used =
                        new Managers(
                                material,
                                TlsContexts.keys(material),
                                CertificateCheck.of(material, false));
                managers = used;
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {used.keys()}, new TrustManager[] {used.trust()}, null);
            return context;
        } catch (GeneralSecurityException | IOException failure) {
            throw new IllegalStateException("the files in force cannot be used", failure);
        }
    }
}
