package proglog.security;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/// Checks the certificate of the other end: first with the JDK's checks, then, between nodes, for
/// the role and the address of a peer. A rejection says why in plain words. Immutable.
final class CertificateCheck extends X509ExtendedTrustManager {

    private static final int DNS_NAME = 2;

    private final X509ExtendedTrustManager pkix;
    private final CertificateDiagnosis diagnosis;
    private final boolean onlyPeers;

    private CertificateCheck(
            X509ExtendedTrustManager pkix, CertificateDiagnosis diagnosis, boolean onlyPeers) {
        this.pkix = pkix;
        this.diagnosis = diagnosis;
        this.onlyPeers = onlyPeers;
    }

    static CertificateCheck of(TlsMaterial material, boolean onlyPeers) throws IOException {
        return new CertificateCheck(
                pkix(material.authorities()),
                new CertificateDiagnosis(material.authorities(), material.authorityFile()),
                onlyPeers);
    }

    private static X509ExtendedTrustManager pkix(List<X509Certificate> authorities)
            throws IOException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (X509Certificate authority : authorities) {
                store.setCertificateEntry(Integer.toString(store.size()), authority);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            for (TrustManager manager : factory.getTrustManagers()) {
                if (manager instanceof X509ExtendedTrustManager extended) {
                    return extended;
                }
            }
            throw new IllegalStateException("the JDK has no extended trust manager");
        } catch (GeneralSecurityException failure) {
            throw new IOException("the CA cannot be used: " + failure.getMessage(), failure);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        try {
            pkix.checkClientTrusted(chain, authType, engine);
        } catch (CertificateException rejection) {
            throw diagnosis.explain(chain, Role.CLIENT, engine, rejection);
        }
        if (onlyPeers) {
            requirePeer(chain[0]);
            PeerAddressCheck.require(chain[0], engine.getPeerHost());
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        try {
            checkServer(chain, authType, engine);
        } catch (CertificateException rejection) {
            throw diagnosis.explain(chain, Role.SERVER, engine, rejection);
        }
        if (onlyPeers) {
            requirePeer(chain[0]);
        }
    }

    // The JDK matches no certificate to a host name with an underscore, as Docker uses them. So the
    // names are compared here.
    private void checkServer(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        String host = engine.getPeerHost();
        if (host == null || !host.contains("_")) {
            pkix.checkServerTrusted(chain, authType, engine); // checks the host name, too
            return;
        }
        pkix.checkServerTrusted(chain, authType);
        Collection<List<?>> names = chain[0].getSubjectAlternativeNames();
        if (names == null || names.stream().noneMatch(name -> isName(host, name))) {
            throw new CertificateException("no name in the certificate is " + host);
        }
    }

    private static boolean isName(String host, List<?> name) {
        return name.getFirst().equals(DNS_NAME)
                && host.equalsIgnoreCase(String.valueOf(name.get(1)));
    }

    private static void requirePeer(X509Certificate certificate) throws CertificateException {
        if (!Role.isPeer(certificate)) {
            throw new CertificateRejectedException(
                    "certificate %s is not a peer's: it lacks the name %s"
                            .formatted(CertificateDiagnosis.name(certificate), Role.PEER_URI));
        }
    }

    /// Empty, so that a client presents its certificate from any CA, and learns why it is rejected.
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        throw onlyEngines();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        throw onlyEngines();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        throw onlyEngines();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        throw onlyEngines();
    }

    private static CertificateException onlyEngines() {
        return new CertificateException("the host name cannot be checked without an SSLEngine");
    }
}
