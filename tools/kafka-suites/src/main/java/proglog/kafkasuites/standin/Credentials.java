package proglog.kafkasuites.standin;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import proglog.security.TlsFiles;
import proglog.security.cli.CertsCommand;

/// The certificates and the ACL files of the nodes, in a directory as a node expects them.
record Credentials(Path directory) {

    /// The principal that takes the place of Kafka's super users.
    static final String ROOT = "root";

    static Credentials create(Path directory, Path suppliedAcl) throws IOException {
        Path acl = Files.createDirectories(directory.resolve("acl"));
        Files.copy(suppliedAcl.resolve("model.conf"), acl.resolve("model.conf"));
        Files.writeString(
                acl.resolve("policy.csv"),
                Files.readString(suppliedAcl.resolve("policy.csv"))
                        + "p, root, transactions/*, produce\n");
        certs("--dir", directory.resolve("certs").toString());
        return new Credentials(directory);
    }

    /// The settings of a client of Kafka that is `principal`. Makes its certificate if need be.
    synchronized Map<String, Object> of(String principal) {
        Path certs = directory.resolve("certs");
        TlsFiles files = TlsFiles.in(certs, principal);
        try {
            if (!Files.exists(files.certificate())) {
                certs("client", principal, "--dir", certs.toString());
            }
            return Map.of(
                    "security.protocol",
                    "SSL",
                    "ssl.truststore.type",
                    "PEM",
                    "ssl.truststore.certificates",
                    Files.readString(files.authority()),
                    "ssl.keystore.type",
                    "PEM",
                    "ssl.keystore.certificate.chain",
                    Files.readString(files.certificate()),
                    "ssl.keystore.key",
                    Files.readString(files.key()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    SSLContext tls(String principal) {
        var factory = new DefaultSslEngineFactory();
        factory.configure(new AdminClientConfig(of(principal)).values());
        return factory.sslContext();
    }

    private static void certs(String... arguments) throws IOException {
        StringWriter said = new StringWriter();
        PrintWriter writer = new PrintWriter(said, true);
        if (CertsCommand.commandLine().setOut(writer).setErr(writer).execute(arguments) != 0) {
            throw new IOException("cannot create certificates: " + said);
        }
    }
}
