package proglog.security;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import proglog.text.ShellCommand;
import proglog.text.VisibleText;

/// A file in PEM format with certificates, a private key, or both. Each exception names the file.
/// Immutable.
public record PemFile(Path path, String text) {

    public static PemFile in(FileContents contents, Path path) {
        return new PemFile(path, contents.text(path));
    }

    /// All certificates in the file, in their order; at least one.
    public List<X509Certificate> certificates() throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (PemPart part : PemPart.in(text).filter(PemPart::isCertificate).toList()) {
            certificates.add(parse(part::certificate));
        }
        if (certificates.isEmpty()) {
            throw new IOException(path + " holds no certificate" + hint());
        }
        return certificates;
    }

    /// Whether the file is in PEM format and holds something else, such as only a key.
    public boolean hasOnlyOtherParts() {
        return PemPart.in(text).findAny().isPresent()
                && PemPart.in(text).noneMatch(PemPart::isCertificate);
    }

    /// The first private key in the file: PKCS#8, or an older format of OpenSSL.
    PrivateKey privateKey() throws IOException {
        Optional<PemPart> key = PemPart.in(text).filter(PemPart::isPrivateKey).findFirst();
        if (key.isEmpty()) {
            throw new IOException(path + " holds no private key" + hint());
        }
        if (key.get().isEncrypted()) {
            throw new IOException(
                    path
                            + " is encrypted; a key without a passphrase is needed"
                            + ShellCommand.of("openssl pkey").option("-in", path).hint(": "));
        }
        return parse(key.get()::privateKey);
    }

    private interface Decoder<T> {

        T decode() throws GeneralSecurityException;
    }

    private <T> T parse(Decoder<T> decoder) throws IOException {
        try {
            return decoder.decode();
        } catch (GeneralSecurityException | IllegalArgumentException failure) {
            throw new IOException(
                    "%s cannot be parsed: %s".formatted(path, failure.getMessage()), failure);
        }
    }

    // What the file holds instead.
    private String hint() {
        List<PemPart> parts = PemPart.in(text).toList();
        if (parts.stream().anyMatch(part -> part.isCertificate() || part.isPrivateKey())) {
            return ", but a %s; are the certificate and the key swapped?"
                    .formatted(
                            parts.stream().anyMatch(PemPart::isCertificate)
                                    ? "certificate"
                                    : "private key");
        }
        return parts.isEmpty()
                ? ": it is not PEM, which has a line -----BEGIN; convert it to PEM with openssl"
                : ", but a part of the type '%s'"
                        .formatted(VisibleText.brief(parts.getFirst().type()));
    }

    public static String textOf(X509Certificate certificate) {
        try {
            return textOf("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException fault) {
            throw new IllegalStateException("a certificate cannot be encoded", fault);
        }
    }

    public static String textOf(PrivateKey key) {
        return textOf("PRIVATE KEY", key.getEncoded());
    }

    private static String textOf(String type, byte[] content) {
        String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(type, base64);
    }
}
