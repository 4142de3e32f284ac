package proglog.security;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;

/// What a certificate may be used for: a peer is a node of the cluster.
///
/// ```
/// role     extended key usage        subject alternative names
/// SERVER   serverAuth                its hosts
/// CLIENT   clientAuth                none
/// PEER     serverAuth, clientAuth    its hosts, and the URI proglog:peer
/// ```
public enum Role {
    SERVER(true, false),
    CLIENT(false, true),
    PEER(true, true);

    /// The URI by which a certificate is a peer's.
    public static final String PEER_URI = "proglog:peer";

    static final String SERVER_USAGE = "1.3.6.1.5.5.7.3.1";
    static final String CLIENT_USAGE = "1.3.6.1.5.5.7.3.2";
    private static final int URI_NAME = 6;

    private final boolean serves;
    private final boolean calls;

    Role(boolean serves, boolean calls) {
        this.serves = serves;
        this.calls = calls;
    }

    /// Whether it accepts connections.
    public boolean serves() {
        return serves;
    }

    /// Whether it opens connections.
    public boolean calls() {
        return calls;
    }

    /// Whether `certificate` belongs to a node of the cluster.
    public static boolean isPeer(X509Certificate certificate) throws CertificateParsingException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        return names != null && names.contains(List.of(URI_NAME, PEER_URI));
    }
}
