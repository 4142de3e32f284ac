package proglog.security;

import com.google.common.base.Suppliers;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CertificateParsingException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import proglog.text.VisibleText;

/// A node's own certificate, as those who call the node judge it at one moment. Immutable.
///
/// The node cannot know the CAs that its clients trust. It assumes those of its own CA file, the
/// public ones, and a root that the operator has put into the certificate's file. Other nodes trust
/// only the CA file.
///
/// @param role [Role#SERVER] or [Role#PEER]
record OwnCertificate(TlsMaterial material, Role role, Instant now) {

    private static final Supplier<List<X509Certificate>> PUBLIC_AUTHORITIES =
            Suppliers.memoize(OwnCertificate::publicAuthorities);

    List<X509Certificate> chain() {
        return material.identity().orElseThrow().chain();
    }

    /// Why one who calls `host` would reject it, and what to do. Empty if it would be accepted.
    Optional<String> fault(String host) {
        return outsideValidity(chain().getFirst())
                .or(this::wrongRole)
                .or(() -> otherHost(host))
                .or(this::untrusted)
                .map(fault ->
                        "the %s certificate %s".formatted(isPeer() ? "peer" : "server", fault));
    }

    private boolean isPeer() {
        return role == Role.PEER;
    }

    private Optional<String> outsideValidity(X509Certificate certificate) {
        Instant from = certificate.getNotBefore().toInstant();
        Instant until = certificate.getNotAfter().toInstant();
        if (now.isBefore(from)) {
            return Optional.of(
                    "is not valid before %s: wait, or correct the clock".formatted(from));
        }
        return now.isAfter(until)
                ? Optional.of("expired at %s: renew it".formatted(until))
                : Optional.empty();
    }

    private Optional<String> wrongRole() {
        X509Certificate own = chain().getFirst();
        if (!CertificateDiagnosis.isMadeFor(Role.SERVER, own)) {
            return Optional.of("is not made for servers: issue one with the usage serverAuth");
        }
        return isPeer() && !isMadeForPeers(own)
                ? Optional.of(
                        "is not made for nodes: issue one with the usage clientAuth, and the URI "
                                + Role.PEER_URI)
                : Optional.empty();
    }

    private static boolean isMadeForPeers(X509Certificate certificate) {
        try {
            return CertificateDiagnosis.isMadeFor(Role.CLIENT, certificate)
                    && Role.isPeer(certificate);
        } catch (CertificateParsingException _) {
            return false;
        }
    }

    private Optional<String> otherHost(String host) {
        return new ServedHosts(chain().getFirst()).include(host)
                ? Optional.empty()
                : Optional.of(
                        "is not for the advertised host %s: issue one that names this host"
                                .formatted(VisibleText.brief(host)));
    }

    private Optional<String> untrusted() {
        if (leadsTo(configuredAuthorities()) || (!isPeer() && leadsTo(PUBLIC_AUTHORITIES.get()))) {
            return Optional.empty();
        }
        for (X509Certificate issuer : chain()) {
            Optional<String> fault = outsideValidity(issuer);
            if (fault.isPresent()) {
                return Optional.of(
                        "depends on %s, which %s"
                                .formatted(CertificateDiagnosis.name(issuer), fault.get()));
            }
        }
        String remedy =
                isPeer()
                        ? "add that CA to the CA file of all nodes"
                        : "if the clients trust that CA, append its certificates up to the root to"
                                + " the certificate's file";
        return Optional.of(
                "has no valid chain from its issuer %s to a CA that the node knows: %s"
                        .formatted(
                                VisibleText.brief(
                                        chain().getLast().getIssuerX500Principal().getName()),
                                remedy));
    }

    private List<X509Certificate> configuredAuthorities() {
        List<X509Certificate> all = new ArrayList<>(material.authorities());
        X509Certificate last = chain().getLast();
        if (!isPeer() && chain().size() > 1 && CertificateDiagnosis.isSignedBy(last, last)) {
            all.add(last);
        }
        return all;
    }

    private boolean leadsTo(List<X509Certificate> authorities) {
        Set<TrustAnchor> anchors =
                authorities.stream()
                        .map(one -> new TrustAnchor(one, null))
                        .collect(Collectors.toSet());
        X509CertSelector own = new X509CertSelector();
        own.setCertificate(chain().getFirst());
        try {
            var search = new PKIXBuilderParameters(anchors, own);
            search.setRevocationEnabled(false);
            search.setDate(Date.from(now));
            search.addCertStore(
                    CertStore.getInstance(
                            "Collection", new CollectionCertStoreParameters(chain())));
            var _ = CertPathBuilder.getInstance("PKIX").build(search);
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private static List<X509Certificate> publicAuthorities() {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init((KeyStore) null);
            return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
        } catch (GeneralSecurityException _) { // this runtime has no trust store
            return List.of();
        }
    }
}
