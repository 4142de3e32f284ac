package proglog.security;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import proglog.HostPort;
import proglog.text.VisibleText;

/// Explains in plain words why the JDK has rejected a certificate. Immutable.
public record CertificateDiagnosis(List<X509Certificate> authorities, Path authorityFile) {

    /// The rejection with a better message. It keeps the cause, by which the JDK chooses the TLS
    /// alert.
    CertificateException explain(
            X509Certificate[] chain, Role role, SSLEngine engine, CertificateException rejection) {
        String of = engine.getUseClientMode() ? " of " + remote(engine) : "";
        return new CertificateRejectedException(
                "certificate %s%s %s"
                        .formatted(name(chain[0]), of, reason(chain, role, engine, rejection)),
                Stream.iterate((Throwable) rejection, cause -> cause != null, Throwable::getCause)
                        .filter(CertPathValidatorException.class::isInstance)
                        .findFirst()
                        .orElse(rejection));
    }

    /// The certificate's subject, escaped for the log.
    public static String name(X509Certificate certificate) {
        return VisibleText.brief(certificate.getSubjectX500Principal().getName());
    }

    private static String remote(SSLEngine engine) {
        String host = String.valueOf(engine.getPeerHost());
        int port = engine.getPeerPort(); // -1 if unknown
        return VisibleText.brief(port < 0 ? host : new HostPort(host, port).toString());
    }

    private String reason(
            X509Certificate[] chain, Role role, SSLEngine engine, CertificateException rejection) {
        X509Certificate certificate = chain[0];
        if (!isSignedByAuthority(chain[chain.length - 1])) {
            return "is not signed by " + VisibleText.brief(authorityFile.toString());
        }
        try {
            certificate.checkValidity();
        } catch (CertificateExpiredException expired) {
            return "expired at " + certificate.getNotAfter().toInstant();
        } catch (CertificateNotYetValidException early) {
            return "is not valid before " + certificate.getNotBefore().toInstant();
        }
        if (!isMadeFor(role, certificate)) {
            return role == Role.SERVER ? "is not made for servers" : "is not made for clients";
        }
        return role == Role.SERVER && isAboutHostName(rejection)
                ? "is not for the host name " + VisibleText.brief(engine.getPeerHost())
                : "is rejected: " + VisibleText.brief(String.valueOf(rejection.getMessage()));
    }

    private boolean isSignedByAuthority(X509Certificate last) {
        return authorities.stream().anyMatch(authority -> isSignedBy(authority, last));
    }

    public static boolean isSignedBy(X509Certificate authority, X509Certificate certificate) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException other) {
            return false;
        }
    }

    static boolean isMadeFor(Role role, X509Certificate certificate) {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            return usages == null
                    || usages.contains(role == Role.SERVER ? Role.SERVER_USAGE : Role.CLIENT_USAGE);
        } catch (CertificateParsingException invalid) {
            return false;
        }
    }

    // The JDK has no type for it: it throws a plain CertificateException without a cause.
    private static boolean isAboutHostName(CertificateException rejection) {
        return rejection.getClass() == CertificateException.class && rejection.getCause() == null;
    }
}
