package mylog.ca;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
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
import org.bouncycastle.util.IPAddress;
import proglog.course.security.Role;

/// A CA in a directory of PEM files.
public final class CertificateAuthority {

    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);
    private static final SecureRandom RANDOM = new SecureRandom();

    private CertificateAuthority() {}

    /// Makes the directory `certs` if it is missing, and a new CA in it: `ca.pem` and `ca-key.pem`.
    public static void create(Path certs, Instant now)
            throws IOException, GeneralSecurityException, OperatorCreationException {
        KeyPair keys = newKeys();
        X500Name name = subject("mylog CA");
        X509CertificateHolder certificate =
                draft(name, name, keys, now, 3650)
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
                draft(ca.getSubject(), subject(name), keys, now, 90)
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                        .addExtension(Extension.extendedKeyUsage, false, usage(role));
        if (role != Role.CLIENT) { // an empty list of names is not valid
            draft.addExtension(Extension.subjectAlternativeName, false, names(role, hosts));
        }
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
            X500Name issuer, X500Name subject, KeyPair keys, Instant now, int days) {
        BigInteger serial = new BigInteger(128, RANDOM).setBit(128); // the set bit rules out 0
        Date from = Date.from(now.minus(CLOCK_SKEW));
        Date until = Date.from(now.plus(Duration.ofDays(days)));
        return new JcaX509v3CertificateBuilder(
                issuer, serial, from, until, subject, keys.getPublic());
    }

    private static ExtendedKeyUsage usage(Role role) {
        KeyPurposeId serves = KeyPurposeId.id_kp_serverAuth;
        KeyPurposeId calls = KeyPurposeId.id_kp_clientAuth;
        return switch (role) {
            case SERVER -> new ExtendedKeyUsage(serves);
            case CLIENT -> new ExtendedKeyUsage(calls);
            case PEER -> new ExtendedKeyUsage(new KeyPurposeId[] {serves, calls});
        };
    }

    private static GeneralNames names(Role role, List<String> hosts) {
        List<GeneralName> names = new ArrayList<>();
        for (String host : hosts) {
            int type = IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName;
            names.add(new GeneralName(type, host));
        }
        if (role == Role.PEER) {
            names.add(new GeneralName(GeneralName.uniformResourceIdentifier, "proglog:peer"));
        }
        return new GeneralNames(names.toArray(GeneralName[]::new));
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
