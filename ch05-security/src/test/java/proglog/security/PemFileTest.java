package proglog.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.HexFormat;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.security.cli.Pki;

/// PEM files with unusual contents.
final class PemFileTest {

    private static final Path FILE = Path.of("file.pem");

    private final Identity server;

    PemFileTest(@TempDir Path folder) {
        server = Pki.in(folder).identity("server", Role.SERVER, Pki.NOW, "127.0.0.1");
    }

    @Test
    void mayHoldAKeyAndItsCertificates() throws IOException {
        String key = PemFile.textOf(server.key());
        String certificate = PemFile.textOf(server.certificate());
        PemFile file = new PemFile(FILE, certificate + key + certificate);

        assertThat(file.certificates()).containsExactly(server.certificate(), server.certificate());
        assertThat(file.privateKey()).isEqualTo(server.key());
    }

    @Test
    void reportsAMissingPart() {
        PemFile onlyAKey = new PemFile(FILE, PemFile.textOf(server.key()));
        PemFile onlyACertificate = new PemFile(FILE, PemFile.textOf(server.certificate()));

        assertThatThrownBy(onlyAKey::certificates)
                .isInstanceOf(IOException.class)
                .hasMessage(
                        "file.pem holds no certificate, but a private key; are the certificate and"
                                + " the key swapped?");
        assertThatThrownBy(onlyACertificate::privateKey)
                .isInstanceOf(IOException.class)
                .hasMessage(
                        "file.pem holds no private key, but a certificate; are the certificate and"
                                + " the key swapped?");
    }

    @Test
    void namesTheTypeOfAnotherPart() {
        assertThatThrownBy(file("PKCS7", new byte[3])::certificates)
                .hasMessage("file.pem holds no certificate, but a part of the type 'PKCS7'");
    }

    @Test
    void reportsAFileThatWasCutOff() {
        String text = PemFile.textOf(server.certificate());

        assertThatThrownBy(() -> new PemFile(FILE, text.substring(0, 200)).certificates())
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("file.pem cannot be parsed: ");
    }

    @ParameterizedTest
    @CsvSource({"EC,256", "RSA,1024", "Ed25519,255"})
    void readsAKey(String algorithm, int bits) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        KeyPair pair = generator.generateKeyPair();
        PemFile file = new PemFile(FILE, "a key:\n" + PemFile.textOf(pair.getPrivate()));

        assertThat(file.privateKey()).isEqualTo(pair.getPrivate());
    }

    @ParameterizedTest
    @ValueSource(ints = {1024, 2048})
    void readsAnRsaKeyInTheOlderFormatOfOpenSsl(int bits) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(bits);
        KeyPair pair = generator.generateKeyPair();
        var key = PrivateKeyInfo.getInstance(pair.getPrivate().getEncoded()).parsePrivateKey();

        PemFile file = file("RSA PRIVATE KEY", key.toASN1Primitive().getEncoded());

        assertThat(file.privateKey()).isEqualTo(pair.getPrivate());
    }

    @ParameterizedTest
    @CsvSource({"secp256r1,256", "secp384r1,384", "secp521r1,521"})
    void readsAnEcKeyInTheOlderFormatOfOpenSsl(String curve, int bits) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(curve));
        KeyPair pair = generator.generateKeyPair();
        var key =
                new org.bouncycastle.asn1.sec.ECPrivateKey(
                        bits,
                        ((ECPrivateKey) pair.getPrivate()).getS(),
                        SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded())
                                .getPublicKeyData(),
                        PrivateKeyInfo.getInstance(pair.getPrivate().getEncoded())
                                .getPrivateKeyAlgorithm()
                                .getParameters());

        ECPrivateKey read = (ECPrivateKey) file("EC PRIVATE KEY", key.getEncoded()).privateKey();

        assertThat(read.getS()).isEqualTo(((ECPrivateKey) pair.getPrivate()).getS());
        assertThat(read.getParams()).isEqualTo(((ECPrivateKey) pair.getPrivate()).getParams());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "30", "3000", "3003020101", "30048002ffff", "3006a084ffffffff"})
    void reportsAnInvalidKey(String hex) {
        byte[] content = HexFormat.of().parseHex(hex);

        for (String type : new String[] {"PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY"}) {
            assertThatThrownBy(() -> file(type, content).privateKey())
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("file.pem cannot be parsed: ");
        }
    }

    private static PemFile file(String type, byte[] content) {
        return new PemFile(
                FILE,
                "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                        .formatted(type, Base64.getMimeEncoder().encodeToString(content)));
    }
}
