package proglog.security;

import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What is between a `BEGIN` and its `END` in a PEM file (RFC 7468). Immutable.
///
/// @param type such as `CERTIFICATE`
/// @param body text in Base64; that of an encrypted key may begin with headers
public record PemPart(String type, String body) {

    // A file that was cut off has no last END.
    private static final Pattern FORM =
            Pattern.compile(
                    "-----BEGIN ([^-]+)-----(.*?)(?:-----END \\1-----|\\z)", Pattern.DOTALL);
    private static final String RSA_KEY = "RSA PRIVATE KEY"; // OpenSSL's older formats: PKCS#1
    private static final String EC_KEY = "EC PRIVATE KEY"; // and SEC 1
    private static final List<String> KEYS = List.of("PRIVATE KEY", RSA_KEY, EC_KEY);
    private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA");

    /// All parts of `text`, in their order.
    static Stream<PemPart> in(String text) {
        return FORM.matcher(text).results().map(PemPart::of);
    }

    /// `text` with `certificates` in the places of its own. All else stays as it is.
    public static String withCertificates(String text, List<X509Certificate> certificates) {
        Iterator<X509Certificate> next = certificates.iterator();
        return FORM.matcher(text)
                .replaceAll(found ->
                        of(found).isCertificate()
                                ? PemFile.textOf(next.next()).strip()
                                : Matcher.quoteReplacement(found.group()));
    }

    private static PemPart of(MatchResult found) {
        return new PemPart(found.group(1), found.group(2));
    }

    boolean isCertificate() {
        return type.equals("CERTIFICATE") || type.equals("X509 CERTIFICATE");
    }

    boolean isPrivateKey() {
        return KEYS.contains(type) || isEncrypted();
    }

    /// Whether it is a key with a passphrase.
    boolean isEncrypted() {
        return type.equals("ENCRYPTED PRIVATE KEY") || body.contains("Proc-Type: 4,ENCRYPTED");
    }

    X509Certificate certificate() throws CertificateException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(bytes()));
    }

    PrivateKey privateKey() throws GeneralSecurityException {
        PKCS8EncodedKeySpec key =
                new PKCS8EncodedKeySpec(
                        switch (type) {
                            case RSA_KEY -> Pkcs8.ofRsa(bytes());
                            case EC_KEY -> Pkcs8.ofEc(bytes());
                            default -> bytes();
                        });
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(key);
            } catch (InvalidKeySpecException other) {
                // a key of another algorithm
            }
        }
        throw new InvalidKeySpecException("it is not a key of " + ALGORITHMS);
    }

    private byte[] bytes() {
        return Base64.getMimeDecoder().decode(body);
    }
}
