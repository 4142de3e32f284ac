package mylog.ca;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNamesBuilder;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import proglog.course.security.Role;

/// A CA that leaves names and files to the JDK. It takes P-384 keys, adds a key usage and a path
/// length, and goes to the lesson's limits: serial numbers of 64 bits, and an hour for clock skew.
public final class CertificateAuthority {

    private CertificateAuthority() {}

    public static void create(Path certs, Instant now) throws Exception {
        var name = new X500Principal("CN=Another CA,O=Shop");
        KeyPair keys = newKeys();
        var draft = draft(name, name, keys, now, Duration.ofDays(3650));
        draft.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
        draft.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
        store(Files.createDirectories(certs), "ca", sign(draft, keys.getPrivate()), keys);
    }

    public static void issue(Path certs, String name, Role role, List<String> hosts, Instant now)
            throws Exception {
        var caBytes = new ByteArrayInputStream(read(certs.resolve("ca.pem")));
        var ca =
                (X509Certificate)
                        CertificateFactory.getInstance("X.509").generateCertificate(caBytes);
        var keyBytes = new PKCS8EncodedKeySpec(read(certs.resolve("ca-key.pem")));
        PrivateKey caKey = KeyFactory.getInstance("EC").generatePrivate(keyBytes);

        KeyPair keys = newKeys();
        var subject = new X500Principal("CN=" + Rdn.escapeValue(name) + ",O=Shop");
        var draft = draft(ca.getSubjectX500Principal(), subject, keys, now, Duration.ofDays(90));
        draft.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        draft.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        addRole(draft, role, hosts);
        store(certs, name, sign(draft, caKey), keys);
    }

    private static void addRole(X509v3CertificateBuilder draft, Role role, List<String> hosts)
            throws IOException {
        var names = new GeneralNamesBuilder();
        if (role == Role.PEER) {
            names.addName(new GeneralName(GeneralName.uniformResourceIdentifier, "proglog:peer"));
        }
        for (String host : hosts.reversed()) {
            int type = IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName;
            names.addName(new GeneralName(type, host));
        }
        List<KeyPurposeId> purposes = new ArrayList<>();
        if (role != Role.SERVER) {
            purposes.add(KeyPurposeId.id_kp_clientAuth);
        }
        if (role != Role.CLIENT) {
            purposes.add(KeyPurposeId.id_kp_serverAuth);
            draft.addExtension(Extension.subjectAlternativeName, false, names.build());
        }
        var usage = new ExtendedKeyUsage(purposes.toArray(KeyPurposeId[]::new));
        draft.addExtension(Extension.extendedKeyUsage, true, usage);
    }

    private static KeyPair newKeys() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(384);
        return generator.generateKeyPair();
    }

    private static X509v3CertificateBuilder draft(
            X500Principal issuer, X500Principal subject, KeyPair keys, Instant now, Duration life) {
        BigInteger serial = new BigInteger(64, new SecureRandom()).add(BigInteger.ONE);
        Date from = Date.from(now.minus(Duration.ofHours(1)));
        return new JcaX509v3CertificateBuilder(
                issuer, serial, from, Date.from(now.plus(life)), subject, keys.getPublic());
    }

    private static byte[] sign(X509v3CertificateBuilder draft, PrivateKey key) throws Exception {
        return draft.build(new JcaContentSignerBuilder("SHA384withECDSA").build(key)).getEncoded();
    }

    private static void store(Path certs, String name, byte[] certificate, KeyPair keys)
            throws IOException {
        Path file = Files.createFile(certs.resolve(name + ".pem"));
        Path keyFile = certs.resolve(name + "-key.pem");
        try {
            if (certs.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                var ownerOnly = PosixFilePermissions.fromString("rw-------");
                Files.createFile(keyFile, PosixFilePermissions.asFileAttribute(ownerOnly));
            } else {
                Files.createFile(keyFile);
            }
        } catch (FileAlreadyExistsException e) {
            Files.delete(file);
            throw e;
        }
        write(keyFile, "PRIVATE KEY", keys.getPrivate().getEncoded());
        write(file, "CERTIFICATE", certificate);
    }

    private static void write(Path file, String label, byte[] bytes) throws IOException {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        Files.write(
                file,
                List.of("-----BEGIN " + label + "-----", body, "-----END " + label + "-----"));
    }

    private static byte[] read(Path file) throws IOException {
        return Base64.getMimeDecoder().decode(Files.readString(file).replaceAll("-----.*", ""));
    }
}
