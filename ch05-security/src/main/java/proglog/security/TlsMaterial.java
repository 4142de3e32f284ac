package proglog.security;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.text.VisibleText;

/// The contents of the TLS files, checked: our identity, if we have one, and the CAs we trust.
public record TlsMaterial(
        Optional<Identity> identity, List<X509Certificate> authorities, Path authorityFile) {

    private static final Logger logger = LoggerFactory.getLogger(TlsMaterial.class);
    private static final byte[] PROBE =
            "does the key match the certificate?".getBytes(StandardCharsets.UTF_8);

    public TlsMaterial {
        authorities = List.copyOf(authorities);
    }

    public static TlsMaterial parse(TlsFiles files, FileContents contents) throws IOException {
        List<X509Certificate> found = PemFile.in(contents, files.certificate()).certificates();
        PrivateKey key = PemFile.in(contents, files.key()).privateKey();
        List<X509Certificate> chain = chain(key, found);
        if (chain.isEmpty()) {
            throw new IOException(
                    "%s does not match %s".formatted(files.key(), files.certificate()));
        }
        warnIfOthersCanRead(files.key());
        return new TlsMaterial(
                Optional.of(new Identity(chain, key)),
                PemFile.in(contents, files.authority()).certificates(),
                files.authority());
    }

    static TlsMaterial parse(Path authority, FileContents contents) throws IOException {
        return new TlsMaterial(
                Optional.empty(), PemFile.in(contents, authority).certificates(), authority);
    }

    /// Sorts `certificates` into the order that TLS demands: first the one of `key`, then its
    /// issuer, and so on. Empty if `key` matches none.
    private static List<X509Certificate> chain(PrivateKey key, List<X509Certificate> certificates) {
        List<X509Certificate> left = new ArrayList<>(certificates);
        List<X509Certificate> chain = new ArrayList<>();
        Optional<X509Certificate> next = left.stream().filter(one -> matches(key, one)).findFirst();
        while (next.isPresent()) {
            X509Certificate last = next.get();
            chain.add(last);
            left.remove(last);
            next =
                    left.stream()
                            .filter(one -> CertificateDiagnosis.isSignedBy(one, last))
                            .findFirst();
        }
        return chain;
    }

    // Signs and verifies a text, which works for every algorithm.
    private static boolean matches(PrivateKey key, X509Certificate certificate) {
        try {
            Signature signature = Signature.getInstance(algorithm(key));
            signature.initSign(key);
            signature.update(PROBE);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(PROBE);
            return signature.verify(signed);
        } catch (GeneralSecurityException other) {
            return false; // keys of different algorithms
        }
    }

    private static String algorithm(PrivateKey key) {
        return switch (key.getAlgorithm()) {
            case "EC", "ECDSA" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> key.getAlgorithm(); // such as Ed25519
        };
    }

    // Only a warning: secrets mounted into a container are often readable by all its users.
    private static void warnIfOthersCanRead(Path key) throws IOException {
        if (key.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(key);
            if (permissions.contains(PosixFilePermission.OTHERS_READ)) {
                logger.warn(
                        "{} can be read by everyone on this machine; chmod 600 it",
                        VisibleText.brief(key.toString()));
            }
        }
    }
}
