package proglog.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.security.cli.Pki;

/// Files mean the same, whatever editor or spreadsheet has saved them.
final class SavedFilesTest {

    private static final String POLICY =
            """
            # p, subject, object, action. A subject without a line may do nothing.
            p, root, *, produce
            p, bob, *, consume
            """;

    @TempDir private Path folder;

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
    @MethodSource({"proglog.security.Saving#editors", "spreadsheets"})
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
    @MethodSource("proglog.security.Saving#editors")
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

    @ParameterizedTest
    @MethodSource({"proglog.security.Saving#editors", "proglog.security.Saving#keepers"})
    void aCertificateAndItsKeyMeanTheSame(Saving saving) throws IOException {
        Pki ours = Pki.in(folder);
        TlsFiles files = ours.issue("server", Role.SERVER, "127.0.0.1");
        for (Path file : files.all()) {
            saving.save(file, Files.readString(file));
        }

        assertWorks(files);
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
