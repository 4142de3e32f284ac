package proglog.security.cli;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import proglog.security.Role;
import proglog.security.cli.CertificateAuthority.Request;

/// The contents of a certificate, which a CA has yet to sign. Not thread-safe.
final class UnsignedCertificate {

    /// A serial number is positive and has at most 20 bytes (RFC 5280, 4.1.2.2).
    private static final int SERIAL_BITS = 159;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final X509v3CertificateBuilder contents;

    private UnsignedCertificate(X509v3CertificateBuilder contents) {
        this.contents = contents;
    }

    /// The contents of a CA's self-signed certificate.
    static UnsignedCertificate ofAuthority(String name, Validity validity, PublicKey key)
            throws GeneralSecurityException, CertIOException {
        X509v3CertificateBuilder contents =
                builder(distinguishedName(name), name, validity, key)
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                        .addExtension(
                                Extension.keyUsage,
                                true,
                                new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign))
                        .addExtension(
                                Extension.subjectKeyIdentifier,
                                false,
                                new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
        return new UnsignedCertificate(contents);
    }

    /// The one that was requested from `authority`.
    static UnsignedCertificate of(
            Request request, Validity validity, PublicKey key, X509Certificate authority)
            throws GeneralSecurityException, CertIOException {
        X500Name issuer = X500Name.getInstance(authority.getSubjectX500Principal().getEncoded());
        X509v3CertificateBuilder contents =
                builder(issuer, request.name(), validity, key)
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                        .addExtension(
                                Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                        .addExtension(Extension.extendedKeyUsage, false, usages(request.role()))
                        .addExtension(Extension.authorityKeyIdentifier, false, keyOf(authority));
        List<GeneralName> names = new ArrayList<>();
        request.hosts().forEach(host -> names.add(host.toGeneralName()));
        if (request.role() == Role.PEER) {
            names.add(new GeneralName(GeneralName.uniformResourceIdentifier, Role.PEER_URI));
        }
        if (!names.isEmpty()) {
            contents.addExtension(
                    Extension.subjectAlternativeName,
                    false,
                    new GeneralNames(names.toArray(GeneralName[]::new)));
        }
        return new UnsignedCertificate(contents);
    }

    /// That of `old`, signed by `authority`, with another validity period.
    static UnsignedCertificate like(
            X509Certificate old, Validity validity, X509Certificate authority)
            throws GeneralSecurityException, CertIOException {
        X509v3CertificateBuilder contents =
                new JcaX509v3CertificateBuilder(old)
                        .setSerialNumber(newSerialNumber())
                        .setNotBefore(Date.from(validity.from()))
                        .setNotAfter(Date.from(validity.until()));
        if (contents.hasExtension(Extension.authorityKeyIdentifier)) {
            contents.replaceExtension(Extension.authorityKeyIdentifier, false, keyOf(authority));
        }
        return new UnsignedCertificate(contents);
    }

    // Without the CA's serial number, which changes when the CA is renewed.
    private static AuthorityKeyIdentifier keyOf(X509Certificate authority)
            throws GeneralSecurityException {
        return new AuthorityKeyIdentifier(
                new JcaX509ExtensionUtils()
                        .createAuthorityKeyIdentifier(authority)
                        .getKeyIdentifierOctets());
    }

    private static ExtendedKeyUsage usages(Role role) {
        List<KeyPurposeId> usages = new ArrayList<>();
        if (role.serves()) {
            usages.add(KeyPurposeId.id_kp_serverAuth);
        }
        if (role.calls()) {
            usages.add(KeyPurposeId.id_kp_clientAuth);
        }
        return new ExtendedKeyUsage(usages.toArray(KeyPurposeId[]::new));
    }

    private static X509v3CertificateBuilder builder(
            X500Name issuer, String name, Validity validity, PublicKey key) {
        return new JcaX509v3CertificateBuilder(
                issuer,
                newSerialNumber(),
                Date.from(validity.from()),
                Date.from(validity.until()),
                distinguishedName(name),
                key);
    }

    // Browsers reject a certificate whose serial number they know from another one of its CA.
    private static BigInteger newSerialNumber() {
        return new BigInteger(SERIAL_BITS, RANDOM).setBit(0);
    }

    private static X500Name distinguishedName(String name) {
        return new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, name).build();
    }

    /// The certificate, signed with the CA's `key`.
    X509Certificate sign(PrivateKey key)
            throws OperatorCreationException, GeneralSecurityException {
        String algorithm = key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA";
        return new JcaX509CertificateConverter()
                .getCertificate(contents.build(new JcaContentSignerBuilder(algorithm).build(key)));
    }
}
