package proglog.agent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import javax.security.auth.x500.X500Principal;
import proglog.storage.DurableFiles;

/// Certificates that `proglog certs` would not make, signed by the CA in `folder`.
record OtherCertificates(Path folder) {

    private static final int SEQUENCE = 0x30;
    private static final int BIT_STRING = 0x03;
    private static final byte[] ECDSA_WITH_SHA_256 =
            HexFormat.of().parseHex("300a06082a8648ce3d040302");

    /// Writes the files of the client `file`, whose certificate has `distinguishedName`.
    void client(String file, String distinguishedName) throws Exception {
        X509Certificate model = read("nobody");
        byte[] name = new X500Principal(distinguishedName).getEncoded();
        Files.copy(folder.resolve("nobody-key.pem"), folder.resolve(file + "-key.pem"));
        write(file, model, model.getSubjectX500Principal().getEncoded(), name);
    }

    /// Replaces the server's certificate by one that lacks the address 127.0.0.1.
    void renewServerForAnotherHost() throws Exception {
        HexFormat hex = HexFormat.of();
        write("server", read("server"), hex.parseHex("87047f000001"), hex.parseHex("8704c0000201"));
    }

    private X509Certificate read(String file) throws Exception {
        return (X509Certificate) PemClient.certificate(folder.resolve(file + ".pem"));
    }

    private void write(String file, X509Certificate model, byte[] old, byte[] next)
            throws Exception {
        byte[] whole = model.getTBSCertificate();
        int header = 2 + (whole[1] & 0x7f);
        String fields = new String(Arrays.copyOfRange(whole, header, whole.length), ISO_8859_1);
        assertThat(fields).containsOnlyOnce(new String(old, ISO_8859_1));
        String changed = fields.replace(new String(old, ISO_8859_1), new String(next, ISO_8859_1));
        byte[] contents = der(SEQUENCE, changed.getBytes(ISO_8859_1));
        Signature signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(PemClient.key(folder.resolve("ca-key.pem")));
        signer.update(contents);
        byte[] signature = der(BIT_STRING, Bytes.concat(new byte[1], signer.sign()));
        byte[] signed = der(SEQUENCE, Bytes.concat(contents, ECDSA_WITH_SHA_256, signature));
        DurableFiles.replace(
                folder.resolve(file + ".pem"),
                "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                        .formatted(Base64.getMimeEncoder().encodeToString(signed)));
    }

    private static byte[] der(int tag, byte[] value) {
        int size = value.length;
        byte[] length =
                size < 0x80
                        ? new byte[] {(byte) size}
                        : size < 0x100
                                ? new byte[] {(byte) 0x81, (byte) size}
                                : new byte[] {(byte) 0x82, (byte) (size >> 8), (byte) size};
        return Bytes.concat(new byte[] {(byte) tag}, length, value);
    }
}
