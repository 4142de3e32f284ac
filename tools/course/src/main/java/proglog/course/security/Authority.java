package proglog.course.security;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.TlsServerCredentials.ClientAuth;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import proglog.security.CertsCommand;

/// A folder of `./proglog certs`, and credentials from it that are known to be right.
record Authority(Path folder) {

    /// Makes a new authority, with certificates for `server`, `root` and `nobody`.
    static Authority in(Path folder) throws IOException {
        var command = CertsCommand.commandLine().setOut(new PrintWriter(Writer.nullWriter()));
        if (command.execute("--dir", folder.toString()) != 0) {
            throw new IOException("no certificates could be made in " + folder);
        }
        return new Authority(folder);
    }

    /// A server that asks for a client's certificate, and also serves a client without one.
    ServerCredentials server() throws IOException {
        return TlsServerCredentials.newBuilder()
                .keyManager(pem("server"), pem("server-key"))
                .trustManager(pem("ca"))
                .clientAuth(ClientAuth.OPTIONAL)
                .build();
    }

    /// A server that asks for no certificate, so only the client can refuse the handshake.
    ServerCredentials serverForAnyone() throws IOException {
        return TlsServerCredentials.create(pem("server"), pem("server-key"));
    }

    /// A client that trusts this authority, and has no certificate.
    ChannelCredentials stranger() throws IOException {
        return TlsChannelCredentials.newBuilder().trustManager(pem("ca")).build();
    }

    /// A client that shows `<name>.pem`.
    ChannelCredentials client(String name) throws IOException {
        return clientOf(this, name);
    }

    /// A client that trusts this authority, and shows `<name>.pem` of `signer`.
    ChannelCredentials clientOf(Authority signer, String name) throws IOException {
        return TlsChannelCredentials.newBuilder()
                .keyManager(signer.pem(name), signer.pem(name + "-key"))
                .trustManager(pem("ca"))
                .build();
    }

    /// A client whose certificate has any `subject`, such as `CN=alice,O=Example`.
    ChannelCredentials clientWithSubject(String subject) throws IOException {
        var model = (X509CertificateHolder) read("nobody");
        X509CertificateHolder certificate =
                new X509v3CertificateBuilder(
                                model.getIssuer(),
                                BigInteger.ONE,
                                model.getNotBefore(),
                                model.getNotAfter(),
                                X500Name.getInstance(new X500Principal(subject).getEncoded()),
                                model.getSubjectPublicKeyInfo())
                        .build(signer());
        Path file = Files.createTempFile(folder, "client", ".pem");
        try (var out = new JcaPEMWriter(Files.newBufferedWriter(file))) {
            out.writeObject(certificate);
        }
        return TlsChannelCredentials.newBuilder()
                .keyManager(file.toFile(), pem("nobody-key"))
                .trustManager(pem("ca"))
                .build();
    }

    private ContentSigner signer() throws IOException {
        try {
            return new JcaContentSignerBuilder("SHA256withECDSA")
                    .build(new JcaPEMKeyConverter().getPrivateKey((PrivateKeyInfo) read("ca-key")));
        } catch (OperatorCreationException failure) {
            throw new IOException("this JDK cannot sign a certificate", failure);
        }
    }

    private Object read(String name) throws IOException {
        try (Reader text = Files.newBufferedReader(pem(name).toPath());
                var parser = new PEMParser(text)) {
            return parser.readObject();
        }
    }

    private File pem(String name) {
        return folder.resolve(name + ".pem").toFile();
    }
}
