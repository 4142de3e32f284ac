package proglog.security.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.security.AccessListFiles;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.CasbinAuthorizer;
import proglog.security.FileContents;
import proglog.security.HealthClient;
import proglog.security.HealthServer;
import proglog.security.Identity;
import proglog.security.MutualTls;
import proglog.security.PemFile;
import proglog.security.Role;
import proglog.security.Subject;
import proglog.security.TlsFiles;

/// Files mean the same, whatever editor or spreadsheet has saved them.
final class SavedFilesTest {

    private static final String POLICY =
            """
            # p, subject, object, action. A subject without a line may do nothing.
            p, root, *, produce
            p, bob, *, consume
            """;

    @TempDir private Path folder;

    /// How a program saves a text.
    record Saving(String name, UnaryOperator<String> change, Charset charset) {

        Saving(String name, UnaryOperator<String> change) {
            this(name, change, StandardCharsets.UTF_8);
        }

        void save(Path file, String text) throws IOException {
            Files.write(file, change.apply(text).getBytes(charset));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static List<Saving> editors() {
        return List.of(
                new Saving("as it is", text -> text),
                new Saving("with a mark", text -> "\uFEFF" + text),
                new Saving("on Windows", text -> "\uFEFF" + text.replace("\n", "\r\n")),
                new Saving("with empty lines", text -> "\n\n" + text.replace("\n", "\n\n")),
                new Saving("with lines of spaces", text -> " \n" + text + "  \n\t\n"),
                new Saving("indented", text -> "  " + text.replace("\n", " \n\t")),
                new Saving("on an old Mac", text -> text.replace("\n", "\r")),
                new Saving("in Latin-1", text -> "# Jörg's\n" + text, StandardCharsets.ISO_8859_1),
                new Saving("without its last end", String::stripTrailing),
                new Saving("in UTF-16", text -> "\uFEFF" + text, StandardCharsets.UTF_16LE),
                new Saving("in the other UTF-16", text -> text, StandardCharsets.UTF_16));
    }

    static List<Saving> spreadsheets() {
        return List.of(
                new Saving("with commas", text -> text.replace(", ", ",")),
                new Saving("with equally many", text -> text.replace("\n", ",,\r\n") + ",,,,,\r\n"),
                new Saving("with semicolons", text -> rows(text, ";", "")),
                new Saving("with a line for Excel", text -> "sep=;\r\n" + rows(text, ";", "")),
                new Saving("with all in quotes", text -> rows(text, ",", "\"")),
                new Saving(
                        "as Unicode text",
                        text -> "\uFEFF" + rows(text, "\t", ""),
                        StandardCharsets.UTF_16LE),
                new Saving("from a web page", text -> text.replace(", ", ",\u00A0")));
    }

    // The comment is one cell.
    private static String rows(String text, String separator, String quote) {
        String cells = text.replaceAll("(?m)^p, ", "p,").replaceAll("\\* *, *", "*,");
        StringBuilder rows = new StringBuilder();
        cells.lines()
                .forEach(line ->
                        rows.append(quote)
                                .append(
                                        line.startsWith("#")
                                                ? line
                                                : String.join(
                                                        quote + separator + quote,
                                                        line.split(" *, *")))
                                .append(quote)
                                .append("\r\n"));
        return rows.toString();
    }

    @ParameterizedTest
    @MethodSource({"editors", "spreadsheets"})
    void anAccessListMeansTheSame(Saving saving) throws IOException {
        AccessListFiles files =
                AccessListFiles.in(folder, AccessListFiles.PLAIN, "p, eve, *, consume");
        try (CasbinAuthorizer rules = files.open()) {
            saving.save(files.policy(), POLICY);
            rules.reload();

            assertThat(rules.isNewest()).isTrue();
            assertThat(permits(rules, "root", Action.PRODUCE)).isTrue();
            assertThat(permits(rules, "bob", Action.CONSUME)).isTrue();
            assertThat(permits(rules, "bob", Action.PRODUCE)).isFalse();
            assertThat(permits(rules, "eve", Action.CONSUME)).isFalse();
        }
    }

    private static boolean permits(CasbinAuthorizer rules, String subject, Action action) {
        return rules.permits(new Subject(subject), Authorizer.EVERYTHING, action);
    }

    @ParameterizedTest
    @MethodSource("editors")
    void aModelMeansTheSame(Saving saving) throws IOException {
        AccessListFiles files = AccessListFiles.in(folder, "", "p, root, *, produce");
        saving.save(files.model(), AccessListFiles.PLAIN);

        try (CasbinAuthorizer rules = files.open()) {
            assertThat(permits(rules, "root", Action.PRODUCE)).isTrue();
            assertThat(permits(rules, "root", Action.CONSUME)).isFalse();
        }
    }

    @Test
    void anInvalidListIsNotTheNewest() throws IOException {
        AccessListFiles files =
                AccessListFiles.in(folder, AccessListFiles.PLAIN, "p, eve, *, consume");
        try (CasbinAuthorizer rules = files.open()) {
            files.write("p, eve, *, nothing");
            rules.reload();
            rules.reload();
            assertThat(rules.isNewest()).isFalse();

            files.write("p, eve, *, produce");
            rules.reload();
            assertThat(rules.isNewest()).isTrue();

            Files.delete(files.policy());
            rules.reload();
            assertThat(rules.isNewest()).isFalse();
        }
    }

    static List<Saving> keepers() {
        return List.of(
                new Saving("with what it is", text -> "Bag Attributes\n  name: a\n" + text),
                new Saving("in a list", text -> "- " + text.replace("\n", "\n  ")));
    }

    @ParameterizedTest
    @MethodSource({"editors", "keepers"})
    void aCertificateAndItsKeyMeanTheSame(Saving saving) throws IOException {
        Pki ours = Pki.in(folder);
        TlsFiles files = ours.issue("server", Role.SERVER, "127.0.0.1");
        for (Path file : files.all()) {
            saving.save(file, Files.readString(file));
        }

        assertWorks(files);
    }

    @ParameterizedTest
    @MethodSource({"editors", "keepers"})
    void aRenewedFileKeepsItsOtherContent(Saving saving) throws IOException {
        Pki ours = Pki.in(folder);
        Identity old = ours.identity("server", Role.SERVER, Pki.NOW);
        X509Certificate next = ours.identity("another", Role.SERVER, Pki.NOW).certificate();
        String rest = "# its key\n" + PemFile.textOf(old.key());
        Path file = Files.createDirectory(folder.resolve("saved")).resolve("server.pem");
        saving.save(file, PemFile.textOf(old.certificate()) + rest);
        String before = Files.readString(file, StandardCharsets.ISO_8859_1);

        CertificateFile.in(folder.resolve("saved")).getFirst().replaceBy(List.of(next));

        PemFile renewed = PemFile.in(FileContents.read(List.of(file)), file);
        assertThat(renewed.certificates()).containsExactly(next);
        assertThat(renewed.privateKey()).isEqualTo(old.key());
        assertThat(file)
                .content(StandardCharsets.ISO_8859_1)
                .startsWith(before.split("B\0?E\0?G", 2)[0])
                .endsWith(before.substring(before.lastIndexOf('#')));
    }

    @Test
    void aChainMayBeginWithItsAuthority() throws IOException {
        Pki ours = Pki.in(folder);
        TlsFiles files = ours.issue("server", Role.SERVER, "127.0.0.1");
        String chain = // pasted together
                Files.readString(files.authority()).stripTrailing()
                        + Files.readString(files.certificate());
        Pki.write(files.certificate(), chain);

        assertWorks(files);
    }

    private static void assertWorks(TlsFiles files) throws IOException {
        try (MutualTls tls = MutualTls.open(files);
                MutualTls client = MutualTls.openAnonymous(files.authority());
                HealthServer server = HealthServer.start(tls.serverForAnyone());
                HealthClient caller = HealthClient.connect(server.port(), client.client())) {
            caller.call();
        }
    }

    @Test
    void aBinaryCertificateIsNotPem() throws Exception {
        Pki ours = Pki.in(folder);
        TlsFiles files = ours.issue("server", Role.SERVER, "127.0.0.1");
        Files.write(
                files.certificate(),
                ours.identity("server", Role.SERVER, Pki.NOW).certificate().getEncoded());

        assertThatThrownBy(() -> MutualTls.open(files))
                .hasMessageStartingWith(
                        "%s holds no certificate: it is not PEM", files.certificate());
    }
}
