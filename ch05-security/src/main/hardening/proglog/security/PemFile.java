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
import java.util.regex.Pattern;
import proglog.ShellCommand;

/// A file in PEM format with certificates, a private key, or both. Each exception names the file.
/// Immutable.
record PemFile(Path path, String text) {

    // In the decoded text, only the ASCII bytes of a binary file are left. PKCS#12 is a sequence
    // that begins with the integer 3, and JKS has its version after four other bytes.
    private static final Pattern PKCS_12 = Pattern.compile("(?s)0.{1,4}\\x02\\x01\\x03");
    private static final Pattern JKS = Pattern.compile("\\uFFFD{2,4}\\x00{3}[\\x01\\x02]");

    static PemFile in(FileContents contents, Path path) {
        return new PemFile(path, contents.text(path));
    }

    /// All certificates in the file, in their order; at least one.
    List<X509Certificate> certificates() throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (PemPart part : PemPart.in(text).filter(PemPart::isCertificate).toList()) {
            certificates.add(parse(part::certificate));
        }
        if (certificates.isEmpty()) {
            throw new IOException(path + " holds no certificate" + hint("x509"));
        }
        return certificates;
    }

    /// Whether the file is in PEM format and holds something else, such as only a key.
    boolean hasOnlyOtherParts() {
        return PemPart.in(text).findAny().isPresent()
                && PemPart.in(text).noneMatch(PemPart::isCertificate);
    }

    /// The first private key in the file: PKCS#8, or an older format of OpenSSL.
    PrivateKey privateKey() throws IOException {
        Optional<PemPart> key = PemPart.in(text).filter(PemPart::isPrivateKey).findFirst();
        if (key.isEmpty()) {
            throw new IOException(path + " holds no private key" + hint("pkey"));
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

    // What the file holds instead. `tool` is the command of OpenSSL for what was expected.
    private String hint(String tool) {
        List<PemPart> parts = PemPart.in(text).toList();
        if (parts.stream().anyMatch(part -> part.isCertificate() || part.isPrivateKey())) {
            return ", but a %s; are the certificate and the key swapped?"
                    .formatted(
                            parts.stream().anyMatch(PemPart::isCertificate)
                                    ? "certificate"
                                    : "private key");
        }
        if (!parts.isEmpty()) {
            String type = parts.getFirst().type();
            return type.equals("PKCS7")
                    ? ": it is PKCS#7; convert it with "
                            + ShellCommand.of("openssl pkcs7 -print_certs").option("-in", path)
                    : ", but a part of the type '%s'".formatted(LogText.of(type));
        }
        if (PKCS_12.matcher(text).lookingAt()) {
            return ": it is a PKCS#12 key store; convert it to PEM with "
                    + ShellCommand.of("openssl pkcs12 -nodes").option("-in", path);
        }
        if (JKS.matcher(text).lookingAt()) {
            return ": it is a Java key store; convert it to PKCS#12 with keytool -importkeystore,"
                    + " and that to PEM with openssl pkcs12 -nodes";
        }
        // Windows exports certificates in this format by default.
        return text.startsWith("0") && text.contains(FileContents.UNREADABLE)
                ? ": it is binary (DER); convert it to PEM with "
                        + ShellCommand.of("openssl")
                                .argument(tool)
                                .option("-inform", "DER")
                                .option("-in", path)
                : "";
    }

    static String textOf(X509Certificate certificate) {
        return textOf("CERTIFICATE", encoded(certificate));
    }

    static byte[] encoded(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException fault) {
            throw new IllegalStateException("a certificate cannot be encoded", fault);
        }
    }

    static String textOf(PrivateKey key) {
        return textOf("PRIVATE KEY", key.getEncoded());
    }

    private static String textOf(String type, byte[] content) {
        String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(type, base64);
    }
}
