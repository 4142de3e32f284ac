package proglog.security.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.operator.OperatorCreationException;
import proglog.security.CertificateDiagnosis;
import proglog.security.FileContents;
import proglog.security.Identity;
import proglog.security.Role;
import proglog.security.TlsFiles;
import proglog.security.TlsMaterial;

/// A certificate authority for a small cluster. The keys that it makes are ECDSA on P-256.
/// Thread-safe.
final class CertificateAuthority {

    /// The name of its files: `ca.pem` and `ca-key.pem`.
    static final String FILE = "ca";

    private static final SecureRandom RANDOM = new SecureRandom();

    private final Identity identity;

    private CertificateAuthority(Identity identity) {
        this.identity = identity;
    }

    /// The contents of a certificate.
    record Request(String name, Role role, List<HostName> hosts, Validity validity) {}

    @FunctionalInterface
    private interface Contents {
        UnsignedCertificate make() throws GeneralSecurityException, CertIOException;
    }

    /// A new CA with a self-signed certificate.
    static CertificateAuthority create(String name, Validity validity) {
        KeyPair keys = newKeys();
        X509Certificate certificate =
                sign(
                        () -> UnsignedCertificate.ofAuthority(name, validity, keys.getPublic()),
                        keys.getPrivate());
        return new CertificateAuthority(new Identity(List.of(certificate), keys.getPrivate()));
    }

    /// The CA whose files are in `directory`.
    static CertificateAuthority open(Path directory) throws IOException {
        TlsFiles files = TlsFiles.in(directory, FILE);
        if (Files.notExists(files.key())) {
            // The nodes of an existing cluster would reject whatever a new CA signs.
            String advice =
                    Files.exists(directory.resolve(FILE + ".pem"))
                            ? "run this command where the key of this CA is kept, and name that"
                                    + " directory with --dir"
                            : "name the directory of your cluster's CA with --dir, which is"
                                    + " local-cluster/certs after ./proglog up. Only a new cluster"
                                    + " needs a new CA, from ./proglog certs authority";
            throw new IOException("%s does not exist; %s".formatted(files.key(), advice));
        }
        TlsMaterial found = TlsMaterial.parse(files, FileContents.read(files.all()));
        return new CertificateAuthority(found.identity().orElseThrow());
    }

    /// A new key, and its certificate signed by this CA. It expires with the CA at the latest.
    Identity issue(Request request) {
        KeyPair keys = newKeys();
        X509Certificate certificate =
                sign(
                        () ->
                                UnsignedCertificate.of(
                                        request,
                                        request.validity().endingBy(expiry()),
                                        keys.getPublic(),
                                        identity.certificate()),
                        identity.key());
        return new Identity(List.of(certificate), keys.getPrivate());
    }

    /// A certificate like `old`, which this CA has signed, for the same key. It expires with the CA
    /// at the latest.
    X509Certificate renew(X509Certificate old, Validity validity) {
        return sign(
                () ->
                        UnsignedCertificate.like(
                                old, validity.endingBy(expiry()), identity.certificate()),
                identity.key());
    }

    /// The same CA with another validity period. What it has signed remains valid, because its name
    /// and its key stay the same.
    CertificateAuthority renew(Validity validity) {
        X509Certificate own = identity.certificate();
        X509Certificate next =
                sign(() -> UnsignedCertificate.like(own, validity, own), identity.key());
        return new CertificateAuthority(new Identity(List.of(next), identity.key()));
    }

    /// Whether this CA has signed `certificate`, which may be its own.
    boolean hasSigned(X509Certificate certificate) {
        return CertificateDiagnosis.isSignedBy(identity.certificate(), certificate);
    }

    /// Whether `certificate` is one of this CA's own.
    boolean isSelf(X509Certificate certificate) {
        return certificate.getPublicKey().equals(identity.certificate().getPublicKey());
    }

    Identity identity() {
        return identity;
    }

    private Instant expiry() {
        return identity.certificate().getNotAfter().toInstant();
    }

    private static X509Certificate sign(Contents contents, PrivateKey key) {
        try {
            return contents.make().sign(key);
        } catch (GeneralSecurityException | OperatorCreationException | CertIOException fault) {
            throw new IllegalStateException("a certificate cannot be made on this JDK", fault);
        }
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException fault) {
            throw new IllegalStateException("a key cannot be made on this JDK", fault);
        }
    }
}
