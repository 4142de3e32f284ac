package proglog.security.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.security.FileContents;
import proglog.security.Identity;
import proglog.security.PemFile;
import proglog.security.PrivateKeys;
import proglog.security.Role;
import proglog.security.Saving;

final class CertificateFileTest {

    @TempDir private Path folder;

    @ParameterizedTest
    @MethodSource({"proglog.security.Saving#editors", "proglog.security.Saving#keepers"})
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
        assertThat(PrivateKeys.in(file)).isEqualTo(old.key());
        assertThat(file)
                .content(StandardCharsets.ISO_8859_1)
                .startsWith(before.split("B\0?E\0?G", 2)[0])
                .endsWith(before.substring(before.lastIndexOf('#')));
    }
}
