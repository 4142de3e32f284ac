package proglog.security.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import proglog.security.HealthClient;
import proglog.security.HealthServer;
import proglog.security.MutualTls;
import proglog.security.PemFile;
import proglog.security.TlsFiles;

/// The commands below `proglog certs`: certificates for a cluster that lives for years.
final class ClusterCertsTest {

    private static final String HERE = "127.0.0.1";

    @TempDir private Path folder;
    private Instant now = Instant.now();
    private String out = "";
    private String err = "";

    @BeforeEach
    void makeAnAuthority() {
        assertThat(run("authority")).isZero();
    }

    @Test
    void givesANodeAllItNeedsWithoutTheAuthoritysKey()
            throws IOException, CertificateParsingException {
        assertThat(run("node", "b", "--host", "b.example", "--host", "10.0.0.8")).isZero();

        Path node = folder.resolve("b");
        try (Stream<Path> made = Files.list(node)) {
            assertThat(made.map(path -> path.getFileName().toString()))
                    .containsExactlyInAnyOrder(
                            "ca.pem", "server.pem", "server-key.pem", "peer.pem", "peer-key.pem");
        }
        assertThat(permissions(node.resolve("peer-key.pem"))).isEqualTo("rw-------");
        assertThat(permissions(folder.resolve("ca-key.pem"))).isEqualTo("rw-------");
        assertThat(certificate("b/peer.pem").getSubjectAlternativeNames())
                .containsExactly(
                        List.of(2, "b.example"),
                        List.of(7, "10.0.0.8"),
                        List.of(6, "proglog:peer"));
        assertThat(certificate("b/server.pem").getSubjectAlternativeNames())
                .contains(List.of(2, "localhost"), List.of(2, "b.example"));
        assertThat(out).contains("next: copy " + node);
    }

    @Test
    void advisesNoSecondAuthority() throws IOException {
        Files.delete(folder.resolve("ca-key.pem"));
        assertThat(run("client", "billing")).isOne();
        assertThat(err).contains("where the key of this CA is kept").doesNotContain("authority");

        Files.delete(folder.resolve("ca.pem"));
        assertThat(run("client", "billing")).isOne();
        assertThat(err).contains("your cluster's CA with --dir", "Only a new cluster needs");
    }

    @Test
    void anOldAndARenewedEndUnderstandEachOther(@TempDir Path old) throws IOException {
        run("node", "a", "--host", HERE);
        run("client", "billing");
        for (String file : List.of("ca.pem", "billing.pem", "billing-key.pem")) {
            Files.copy(folder.resolve(file), old.resolve(file));
        }

        now = now.plusSeconds(10);
        assertThat(run("renew")).isZero();

        assertThat(certificate("ca.pem")).isNotEqualTo(read(old.resolve("ca.pem")));
        assertThat(certificate("a/ca.pem")).isEqualTo(certificate("ca.pem"));
        try (MutualTls node = MutualTls.open(TlsFiles.in(folder.resolve("a"), "server"));
                HealthServer server = HealthServer.start(node.server())) {
            for (Path of : List.of(old, folder)) {
                try (MutualTls billing = MutualTls.openClient(TlsFiles.in(of, "billing"));
                        HealthClient client =
                                HealthClient.connect(server.port(), billing.client())) {
                    assertThat(client.failure()).isEmpty();
                }
            }
        }
    }

    @Test
    void renewsWhatIsNamed() throws IOException, CertificateParsingException {
        run("node", "a", "--host", HERE);
        run("client", "billing", "--days", "100");
        X509Certificate authority = certificate("ca.pem");
        X509Certificate node = certificate("a/peer.pem");
        X509Certificate before = certificate("billing.pem");

        now = now.plus(Duration.ofDays(90));
        assertThat(run("renew", "billing")).isZero();

        X509Certificate after = certificate("billing.pem");
        assertThat(after.getPublicKey()).isEqualTo(before.getPublicKey());
        assertThat(after.getSubjectX500Principal()).isEqualTo(before.getSubjectX500Principal());
        assertThat(after.getExtendedKeyUsage()).isEqualTo(before.getExtendedKeyUsage());
        assertThat(
                        Duration.between(
                                before.getNotAfter().toInstant(), after.getNotAfter().toInstant()))
                .as("as long as before")
                .isBetween(Duration.ofDays(90).minusSeconds(1), Duration.ofDays(90).plusSeconds(1));
        assertThat(certificate("ca.pem")).isEqualTo(authority);
        assertThat(certificate("a/peer.pem")).isEqualTo(node);
        assertThat(permissions(folder.resolve("billing.pem"))).isEqualTo("rw-r--r--");
        assertThat(run("renew", "biling")).isOne();
        assertThat(err).startsWith("proglog certs: no certificate biling in ");
    }

    @Test
    void noCertificateOutlivesTheAuthority() throws IOException {
        now = now.plus(Duration.ofDays(3600));
        run("client", "late");

        assertThat(certificate("late.pem").getNotAfter())
                .isEqualTo(certificate("ca.pem").getNotAfter());

        now = now.plus(Duration.ofDays(100));
        assertThat(run("client", "later")).isOne();
        assertThat(err).contains("the CA expired at ", "renew it first");
        assertThat(run("renew")).isZero();
        assertThat(run("client", "later")).isZero();
    }

    @Test
    void listsWhatEndsSoonForCron() {
        run("node", "a", "--host", HERE);
        run("client", "billing", "--days", "60");

        assertThat(run("list")).isZero();
        assertThat(err).isEmpty();
        assertThat(out.lines())
                .hasSize(6)
                .anyMatch(line -> line.matches("billing\\.pem +\\S+ +60  the client billing"))
                .anyMatch(line ->
                        line.matches("a/peer\\.pem +\\S+ +365  nodes that call 127\\.0\\.0\\.1"));

        now = now.plus(Duration.ofDays(40));
        assertThat(run("list")).isOne();
        assertThat(err)
                .isEqualTo(
                        "proglog certs: %s expires in 20 days; renew it with ./proglog certs"
                                + " renew%n",
                        folder.resolve("billing.pem"));
        assertThat(run("list", "--within", "10")).isZero();

        now = now.plus(Duration.ofDays(30));
        assertThat(run("list", "--within", "10")).isOne();
        assertThat(err).contains("billing.pem expired on ");
    }

    @Test
    void makesAFileForABrowser() throws Exception {
        run("client", "billing");

        String iterations = "org.bouncycastle.pkcs12.store_it_count"; // the default takes seconds
        System.setProperty(iterations, "2048");
        try {
            assertThat(run("browser", "billing")).isZero();
        } finally {
            System.clearProperty(iterations);
        }

        Path secret = folder.resolve("billing.p12.password");
        String password = Files.readString(secret).strip();
        assertThat(out).doesNotContain(password);
        assertThat(permissions(secret)).isEqualTo("rw-------");
        assertThat(password).hasSize(20);
        assertThat(permissions(folder.resolve("billing.p12"))).isEqualTo("rw-------");
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream file = Files.newInputStream(folder.resolve("billing.p12"))) {
            store.load(file, password.toCharArray());
        }
        assertThat(store.getCertificateChain("proglog billing"))
                .containsExactly(certificate("billing.pem"), certificate("ca.pem"));
        assertThat(store.getKey("proglog billing", password.toCharArray())).isNotNull();
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "client ca, 'ca' cannot be a name",
                "client ../x, '../x' cannot be a name",
                "client x-key, 'x-key' cannot be a name",
                "node a --host a/b, --host 'a/b' is neither",
                "node a --days 0, --days 0 is outside [1",
                "--host a node a, --host must come after 'node'"
            })
    void refusesWrongUsage(String arguments, String reason) throws IOException {
        assertThat(run(arguments.split(" "))).isEqualTo(2);

        assertThat(err).contains(reason);
        try (Stream<Path> made = Files.list(folder)) {
            assertThat(made).hasSize(2);
        }
    }

    @Test
    void overwritesNothing() throws IOException {
        run("client", "billing");
        X509Certificate before = certificate("billing.pem");

        assertThat(run("client", "billing")).isOne();
        assertThat(run("authority")).isOne();

        assertThat(err).contains("nothing was changed; these files exist");
        assertThat(certificate("billing.pem")).isEqualTo(before);
    }

    private int run(String... arguments) {
        StringWriter written = new StringWriter();
        StringWriter complaint = new StringWriter();
        CommandLine command =
                CertsCommand.commandLine(() -> now)
                        .setOut(new PrintWriter(written))
                        .setErr(new PrintWriter(complaint));
        String[] all =
                Stream.concat(Stream.of("--dir", folder.toString()), Stream.of(arguments))
                        .toArray(String[]::new);
        int exitCode = command.execute(all);
        out = written.toString();
        err = complaint.toString();
        return exitCode;
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private X509Certificate certificate(String name) throws IOException {
        return read(folder.resolve(name));
    }

    private static X509Certificate read(Path file) throws IOException {
        return new PemFile(file, Files.readString(file)).certificates().getFirst();
    }
}
