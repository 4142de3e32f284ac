package proglog.cli.node;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import proglog.storage.PortableFiles;

/// The certificates that a local cluster's own CA has signed, with their keys. Immutable.
record IssuedFiles(X509Certificate authority) {

    private static final String NAME = "CN=Proglog development authority";
    private static final String AUTHORITY = "ca";
    private static final String PEM = ".pem";

    /// Deletes them from `folder`, and then the CA. A CA that a user has put there stays, with all
    /// that it has signed.
    static void delete(Path folder) throws IOException {
        Optional<X509Certificate> authority =
                read(folder.resolve(AUTHORITY + PEM))
                        .filter(one -> one.getSubjectX500Principal().getName().equals(NAME));
        if (authority.isPresent() && Files.isDirectory(folder, NOFOLLOW_LINKS)) {
            new IssuedFiles(authority.get()).deleteIn(folder);
        }
    }

    private void deleteIn(Path folder) throws IOException {
        for (String name : PortableFiles.names(folder)) {
            if (Files.isDirectory(folder.resolve(name), NOFOLLOW_LINKS)) { // of `certs node`
                deleteIn(folder.resolve(name));
            } else if (name.endsWith(PEM) && !name.equals(AUTHORITY + PEM)) {
                deleteIfIssued(folder, name.substring(0, name.length() - PEM.length()));
            }
        }
        deleteIfIssued(folder, AUTHORITY);
        ClusterFiles.deleteIfEmpty(folder);
    }

    // The certificate is the proof for the other files, so it goes last.
    private void deleteIfIssued(Path folder, String name) throws IOException {
        if (read(folder.resolve(name + PEM)).filter(this::isIssued).isPresent()) {
            for (String ending :
                    List.of("-key.pem", "-keystore.pem", ".p12", ".p12.password", PEM)) {
                Files.deleteIfExists(folder.resolve(name + ending));
            }
        }
    }

    private boolean isIssued(X509Certificate certificate) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private static Optional<X509Certificate> read(Path file) throws IOException {
        if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        try (InputStream text = Files.newInputStream(file)) {
            return Optional.of(
                    (X509Certificate)
                            CertificateFactory.getInstance("X.509").generateCertificate(text));
        } catch (CertificateException _) { // such as a key
            return Optional.empty();
        }
    }
}
