package proglog.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import proglog.grpc.NodeClient;

/// JavaScript clients over TLS, which use OpenSSL, with certificates of `proglog certs`.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "npm is a script of another kind there")
@Tag("external")
@Timeout(value = 180, unit = TimeUnit.SECONDS)
final class NodeOverTlsTest {

    private static NodeClient client;

    @TempDir private Path folder;

    @BeforeAll
    static void install() throws IOException, InterruptedException {
        client = NodeClient.install(Path.of("../ch05-security/target/node"));
    }

    @Test
    void canCallEveryMethod() throws IOException, InterruptedException {
        assertThat(failures("root")).isEmpty();
    }

    @Test
    void isDeniedWithoutARight() throws IOException, InterruptedException {
        assertThat(failures("nobody"))
                .first()
                .asString()
                .contains("7 PERMISSION_DENIED: nobody is not permitted to produce to *");
    }

    private List<String> failures(String name) throws IOException, InterruptedException {
        try (ShippedServer server = ShippedServer.start(folder)) {
            TlsFiles files = TlsFiles.in(folder, name);
            return client.failures(
                    server.address(), files.authority(), files.certificate(), files.key());
        }
    }
}
