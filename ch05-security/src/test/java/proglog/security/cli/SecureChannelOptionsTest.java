package proglog.security.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.InsecureChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import proglog.security.Role;

/// The options for certificates of a command.
final class SecureChannelOptionsTest {

    private final Path folder;

    SecureChannelOptionsTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void haveNoNameInPlaintext() throws IOException {
        assertThat(options().credentials()).isInstanceOf(InsecureChannelCredentials.class);

        assertThatThrownBy(() -> options("--as", "bob").credentials())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("--as needs --certs: a plaintext client has no identity");
    }

    @Test
    void nameRootByDefault() throws IOException {
        String certificates = folder.toString();
        assertThatThrownBy(() -> options("--certs", certificates).credentials())
                .isInstanceOf(IOException.class)
                .hasMessage("%s does not exist", folder.resolve("root.pem"));
        Pki.in(folder).issue("bob", Role.CLIENT);

        assertThat(options("--certs", certificates, "--as", "bob").credentials())
                .isNotInstanceOf(InsecureChannelCredentials.class);
    }

    @Test
    void needAFolderOfCertificates() {
        Path none = folder.resolve("none");

        assertThatThrownBy(() -> options("--certs", none.toString()).credentials())
                .isInstanceOf(IOException.class)
                .hasMessage(
                        "no directory %s with certificates: create it with ./proglog certs", none);
    }

    private static SecureChannelOptions options(String... arguments) {
        return CommandLine.populateCommand(new SecureChannelOptions(), arguments);
    }
}
