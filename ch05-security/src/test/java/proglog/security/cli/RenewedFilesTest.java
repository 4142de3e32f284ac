package proglog.security.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.security.MutualTls;
import proglog.security.PemFile;
import proglog.security.Role;
import proglog.security.TlsFiles;
import proglog.security.cli.CertificateAuthority.Request;

/// `certs renew` and `certs list` in folders that people have arranged their own way.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "owners, modes and symbolic links")
final class RenewedFilesTest {

    @TempDir private Path root;
    private Path folder;
    private Path billing;
    private String printed = "";

    @BeforeEach
    void makeAClient() {
        folder = root.resolve("certs");
        billing = folder.resolve("billing.pem");
        assertThat(run("authority")).isZero();
        assertThat(run("client", "billing")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-------", "r--r-----", "rw-rw-rw-"})
    void keepsAKeyInTheFileAndItsMode(String mode) throws IOException {
        String certificate = Files.readString(billing);
        String key = Files.readString(folder.resolve("billing-key.pem"));
        Files.writeString(billing, key + certificate);
        Files.setPosixFilePermissions(billing, PosixFilePermissions.fromString(mode));

        assertThat(run("renew")).isZero();

        assertThat(billing).content().startsWith(key).doesNotContain(certificate);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(billing)))
                .isEqualTo(mode);
        MutualTls.openClient(new TlsFiles(billing, billing, folder.resolve("ca.pem"))).close();
    }

    @Test
    void keepsOwnerAndGroup() throws IOException {
        assumeTrue(Files.getAttribute(billing, "unix:uid").equals(0), "only root gives files away");
        Files.setAttribute(billing, "unix:uid", 1234);
        Files.setAttribute(billing, "unix:gid", 4321);

        assertThat(run("renew", "billing")).isZero();

        assertThat(Files.readAttributes(billing, "unix:uid,gid"))
                .isEqualTo(Map.of("uid", 1234, "gid", 4321));
    }

    @Test
    void takesNoOtherFileForItsDraftAndLeavesNone() throws IOException {
        Path notes = Files.writeString(folder.resolve("billing.pem.part"), "mine");

        assertThat(run("renew")).isZero();

        assertThat(notes).hasContent("mine");
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).hasSize(5);
        }
    }

    @Test
    void followsLinksToTheFolderToANodeAndToAFile() throws IOException {
        run("node", "a");
        List<Path> links = List.of(billing, folder.resolve("a"), folder);
        for (Path link : links) {
            Files.createSymbolicLink(
                    link, Files.move(link, root.resolve("real-" + link.getFileName())));
        }
        Files.createSymbolicLink(folder.resolve("same.pem"), billing);
        String client = Files.readString(billing);
        String node = Files.readString(folder.resolve("a/peer.pem"));

        assertThat(run("list")).isZero();
        assertThat(printed).contains("billing.pem", "same.pem", "a/peer.pem");
        assertThat(run("renew", "same", "a")).isZero();

        assertThat(links).allMatch(Files::isSymbolicLink);
        assertThat(billing).content().isNotEqualTo(client);
        assertThat(folder.resolve("a/peer.pem")).content().isNotEqualTo(node);
    }

    @Test
    void passesOverAKeyOfAnotherNameAndHiddenFiles() throws IOException {
        Files.move(folder.resolve("billing-key.pem"), folder.resolve("privkey.pem"));
        Files.writeString(folder.resolve("._billing.pem"), "of macOS");

        assertThat(run("list")).isZero();

        assertThat(printed.lines()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"list", "renew"})
    void findingNothingIsNoSuccess(String command) throws IOException {
        folder = Files.createDirectory(root.resolve("empty"));

        assertThat(run(command)).isOne();

        assertThat(printed).startsWith("proglog certs: no certificate (*.pem) in " + folder);
    }

    @Test
    void saysThatItCannotRenewWhatAnotherAuthorityHasSigned() throws IOException {
        String foreign = foreign("stranger");
        Path file = Files.writeString(folder.resolve("stranger.pem"), foreign);

        assertThat(run("renew", "stranger")).isOne();
        assertThat(printed).contains("stranger is signed by another CA");
        assertThat(run("renew")).isZero();
        assertThat(printed).contains("stranger.pem is unchanged");
        assertThat(file).hasContent(foreign);
    }

    @Test
    void escapesSubjectsAndFileNames() throws IOException {
        Files.writeString(folder.resolve("a\u001b[2J\n.pem"), foreign("b\u001b[2J"));

        assertThat(run("list", "--within", "4000")).isOne();
        assertThat(printed).contains("a\\u{1b}[2J\\u{a}.pem").doesNotContain("\u001b");
        assertThat(run("renew")).isZero();
        assertThat(printed).contains("a\\u{1b}[2J").doesNotContain("\u001b");
    }

    private static String foreign(String name) {
        Request request = new Request(name, Role.CLIENT, List.of(), Pki.NOW.validity());
        return PemFile.textOf(
                CertificateAuthority.create("other", Pki.NOW.validity())
                        .issue(request)
                        .certificate());
    }

    private int run(String... arguments) {
        StringWriter written = new StringWriter();
        PrintWriter both = new PrintWriter(written, true);
        String[] all =
                Stream.concat(Stream.of("--dir", folder.toString()), Stream.of(arguments))
                        .toArray(String[]::new);
        int exitCode = CertsCommand.commandLine().setOut(both).setErr(both).execute(all);
        printed = written.toString();
        return exitCode;
    }
}
