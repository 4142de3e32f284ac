package mylog.ca;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import proglog.course.security.Role;

/// A CA in a directory of PEM files.
public final class CertificateAuthority {

    private CertificateAuthority() {}

    /// Makes the directory `certs` if it is missing, and a new CA in it: `ca.pem` and `ca-key.pem`.
    public static void create(Path certs, Instant now)
            throws IOException, GeneralSecurityException, OperatorCreationException {
        KeyPair keys = newKeys();
        X500Name name = subject("mylog CA");
        X509CertificateHolder certificate =
                draft(name, name, keys, now)
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                        .build(signer(keys.getPrivate()));
        Files.createDirectories(certs);
        save(certs, "ca", certificate, keys.getPrivate());
    }

    /// Makes `<name>.pem` and `<name>-key.pem`, signed by the CA in `certs`.
    ///
    /// @param hosts host names and IP addresses: none for a client, else at least one
    public static void issue(Path certs, String name, Role role, List<String> hosts, Instant now)
            throws IOException, GeneralSecurityException, OperatorCreationException {
        var ca = (X509CertificateHolder) read(certs.resolve("ca.pem"));
        var caKey = (PrivateKeyInfo) read(certs.resolve("ca-key.pem"));
        KeyPair keys = newKeys();
        X509v3CertificateBuilder draft =
                draft(ca.getSubject(), subject(name), keys, now)
                        .addExtension(
                                Extension.basicConstraints, true, new BasicConstraints(false));
        PrivateKey signingKey = new JcaPEMKeyConverter().getPrivateKey(caKey);
        save(certs, name, draft.build(signer(signingKey)), keys.getPrivate());
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }

    // Built, not parsed: a comma in the name must not begin another attribute.
    private static X500Name subject(String name) {
        return new X500NameBuilder().addRDN(BCStyle.CN, name).build();
    }

    private static X509v3CertificateBuilder draft(
            X500Name issuer, X500Name subject, KeyPair keys, Instant now) {
        Date until = Date.from(now.plus(Duration.ofDays(365)));
        return new JcaX509v3CertificateBuilder(
                issuer, BigInteger.ONE, Date.from(now), until, subject, keys.getPublic());
    }

    private static ContentSigner signer(PrivateKey key) throws OperatorCreationException {
        return new JcaContentSignerBuilder("SHA256withECDSA").build(key);
    }

    private static void save(
            Path certs, String name, X509CertificateHolder certificate, PrivateKey key)
            throws IOException {
        write(certs.resolve(name + "-key.pem"), new JcaPKCS8Generator(key, null));
        write(certs.resolve(name + ".pem"), certificate);
    }

    private static void write(Path file, Object content) throws IOException {
        try (var out = new JcaPEMWriter(Files.newBufferedWriter(file))) {
            out.writeObject(content);
        }
    }

    private static Object read(Path file) throws IOException {
        try (var in = new PEMParser(Files.newBufferedReader(file))) {
            return in.readObject();
        }
    }
}
