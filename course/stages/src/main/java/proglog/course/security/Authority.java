package proglog.course.security;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.TlsServerCredentials.ClientAuth;
import io.grpc.util.CertificateUtils;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import proglog.course.Engines;
import proglog.course.Story;

/// A folder like that of `./proglog certs`, and credentials from it that are known to be right.
record Authority(Path folder) {

    /// Makes a new authority, with certificates for `server`, `root` and `nobody`.
    static Authority in(Path folder) throws IOException {
        return new Authority(Engines.certificates(folder));
    }

    /// A server that asks for a client's certificate, and also serves a client without one.
    ServerCredentials server() throws IOException {
        return server("server");
    }

    /// The same, but it shows `<name>.pem`.
    ServerCredentials server(String name) throws IOException {
        return TlsServerCredentials.newBuilder()
                .keyManager(pem(name), pem(name + "-key"))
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
        return client(copy("nobody", subject, "ca", Duration.ofDays(1)));
    }

    /// Makes a certificate with the key and the extensions of `<model>.pem`, and returns its name.
    /// Its file has the signer's certificate, too.
    ///
    /// @param left the time until it expires; negative if it has expired
    String copy(String model, String subject, String signer, Duration left) throws IOException {
        String name = "copy" + texts().size();
        Files.copy(pem(model + "-key").toPath(), pem(name + "-key").toPath());
        try (var out = new JcaPEMWriter(Files.newBufferedWriter(pem(name).toPath()));
                InputStream keyFile = Files.newInputStream(pem(signer + "-key").toPath())) {
            X509v3CertificateBuilder draft =
                    new JcaX509v3CertificateBuilder(
                            certificate(signer),
                            BigInteger.ONE,
                            Date.from(Instant.EPOCH),
                            Date.from(Instant.now().plus(left)),
                            new X500Principal(subject),
                            certificate(model).getPublicKey());
            var original = new JcaX509CertificateHolder(certificate(model));
            for (Object id : original.getExtensionOIDs()) {
                draft.addExtension(original.getExtension((ASN1ObjectIdentifier) id));
            }
            PrivateKey key = CertificateUtils.getPrivateKey(keyFile);
            String algorithm =
                    key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA";
            out.writeObject(draft.build(new JcaContentSignerBuilder(algorithm).build(key)));
            out.writeObject(certificate(signer));
        } catch (GeneralSecurityException | OperatorCreationException failure) {
            throw new IOException(signer + "-key.pem cannot sign; is it an EC key?", failure);
        }
        return name;
    }

    X509Certificate certificate(String name) throws IOException {
        try (InputStream file = Files.newInputStream(pem(name).toPath())) {
            return CertificateUtils.getX509Certificates(file)[0];
        } catch (GeneralSecurityException failure) {
            throw new IOException(name + ".pem is not a certificate", failure);
        }
    }

    /// Makes credentials from the files in a folder.
    interface Loader<T> {
        T load(Path certs) throws IOException;
    }

    /// What `readers` makes of the only files that the machine of `name` would have.
    <T> T onMachineOf(String name, Loader<T> readers) throws IOException {
        Path machine = Files.createTempDirectory(folder, name);
        List<String> files = List.of("ca.pem", name + ".pem", name + "-key.pem");
        for (String file : files) {
            Files.copy(folder.resolve(file), machine.resolve(file));
        }
        try {
            return readers.load(machine);
        } catch (FileNotFoundException | NoSuchFileException missing) {
            throw new Story(
                    "Your code reads a file that its machine does not have.",
                    List.of(
                            "The machine of %s has %s.".formatted(name, files),
                            "Your code throws " + missing),
                    "Each end presents its own certificate, and trusts ca.pem, not server.pem.");
        }
    }

    /// The contents of all files.
    List<String> texts() throws IOException {
        List<String> texts = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                texts.add(Files.readString(file));
            }
        }
        return texts;
    }

    private File pem(String name) {
        return folder.resolve(name + ".pem").toFile();
    }
}
