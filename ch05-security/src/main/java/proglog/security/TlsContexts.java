package proglog.security;

import io.grpc.netty.GrpcSslContexts;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/// The TLS configuration of each mode, made from one version of the files. Immutable.
final class TlsContexts {

    private static final String VERSION = "TLSv1.3";
    private static final List<String> CIPHERS = // RFC 8446, 9.1
            List.of(
                    "TLS_AES_128_GCM_SHA256",
                    "TLS_AES_256_GCM_SHA384",
                    "TLS_CHACHA20_POLY1305_SHA256");
    private static final ApplicationProtocolConfig HTTP_2 = // as in GrpcSslContexts
            new ApplicationProtocolConfig(
                    ApplicationProtocolConfig.Protocol.ALPN,
                    ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                    ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                    ApplicationProtocolNames.HTTP_2);

    // Turns session resumption off, so that each connection presents its certificates. A server
    // sends no tickets if they would be valid for more than seven days (RFC 8446, 4.6.1).
    private static final int NO_TICKETS_SECONDS = 7 * 24 * 60 * 60 + 1;

    private final Map<TlsMode, SslContext> byMode;
    private final TlsMaterial material;

    private TlsContexts(Map<TlsMode, SslContext> byMode, TlsMaterial material) {
        this.byMode = byMode;
        this.material = material;
    }

    static TlsContexts of(TlsMaterial material) throws IOException {
        return of(material, EnumSet.allOf(TlsMode.class));
    }

    /// The configurations of `modes`. Without a certificate of our own, only clients are
    /// configured.
    static TlsContexts of(TlsMaterial material, Set<TlsMode> modes) throws IOException {
        Map<TlsMode, SslContext> byMode = new EnumMap<>(TlsMode.class);
        for (TlsMode mode : modes) {
            if (material.identity().isPresent() || mode == TlsMode.CLIENT) {
                byMode.put(mode, context(mode, material));
            }
        }
        return new TlsContexts(byMode, material);
    }

    SslContext of(TlsMode mode) {
        SslContext context = byMode.get(mode);
        if (context == null) {
            throw new IllegalStateException("%s needs a certificate of its own".formatted(mode));
        }
        return context;
    }

    TlsMaterial material() {
        return material;
    }

    private static SslContext context(TlsMode mode, TlsMaterial material) throws IOException {
        try {
            return mode.accepts() ? forServer(mode, material) : forClient(mode, material);
        } catch (GeneralSecurityException | SSLException failure) {
            throw new IOException(
                    "%s and its certificates cannot be used: %s"
                            .formatted(material.authorityFile(), failure.getMessage()),
                    failure);
        }
    }

    private static SslContext forServer(TlsMode mode, TlsMaterial material)
            throws IOException, GeneralSecurityException {
        SSLContext jdk = SSLContext.getInstance(VERSION);
        TrustManager check = CertificateCheck.of(material, mode.onlyPeers());
        jdk.init(new KeyManager[] {keys(material)}, new TrustManager[] {check}, null);
        jdk.getServerSessionContext().setSessionTimeout(NO_TICKETS_SECONDS);
        return forNetty(jdk, mode);
    }

    private static SslContext forClient(TlsMode mode, TlsMaterial material) throws IOException {
        SslContextBuilder builder =
                SslContextBuilder.forClient()
                        .sslProvider(SslProvider.JDK)
                        .protocols(VERSION)
                        .trustManager(CertificateCheck.of(material, mode.onlyPeers()))
                        .endpointIdentificationAlgorithm("HTTPS");
        if (material.identity().isPresent()) {
            builder.keyManager(keys(material));
        }
        if (mode.speaksGrpc()) {
            GrpcSslContexts.configure(builder, SslProvider.JDK);
        }
        return builder.build();
    }

    // `SslContextBuilder` would delay a server's start: its `JdkSslServerContext` first tries out a
    // key of its own, and loads hundreds of classes of Bouncy Castle for that.
    private static SslContext forNetty(SSLContext server, TlsMode mode) {
        return new JdkSslContext(
                server,
                /* isClient= */ false,
                CIPHERS,
                SupportedCipherSuiteFilter.INSTANCE,
                mode.speaksGrpc() ? HTTP_2 : ApplicationProtocolConfig.DISABLED,
                mode.clientAuth(),
                new String[] {VERSION},
                /* startTls= */ false);
    }

    /// Always presents our certificate, even if the peer does not list our CA, so that the peer can
    /// report why it rejects the certificate.
    static KeyManager keys(TlsMaterial material) {
        Identity identity = material.identity().orElseThrow();
        var keys = new AdvancedTlsX509KeyManager();
        keys.updateIdentityCredentials(
                identity.chain().toArray(X509Certificate[]::new), identity.key());
        return keys;
    }
}
