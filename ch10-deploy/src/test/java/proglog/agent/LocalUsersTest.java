package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;

/// With `admin-trust-local` off, the access list holds for the users of a node's machine, too.
@Tag("seconds")
final class LocalUsersTest {

    @Test
    void getOnlyHealthAndMetricsWithoutACertificate(@TempDir Path folder) throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            agents.settings("a").put(Setting.ADMIN_TRUST_LOCAL, "false");
            int port = agents.start("a").adminAddress().getPort();

            Background.until(() -> HealthProbe.isReady(port));
            assertThat(agents.admin("a", "/metrics").statusCode()).isEqualTo(200);
            for (String path :
                    List.of("/console", "/console/state", "/console/records", "/traces")) {
                assertThat(agents.admin("a", path).body()).contains("admin-trust-local is off");
            }
            assertThat(status(agents, Optional.empty(), "POST", "/console/records")).isEqualTo(403);
            assertThat(status(agents, Optional.of("nobody"), "GET", "/console/state"))
                    .isEqualTo(403);
            assertThat(status(agents, Optional.of("root"), "GET", "/console")).isEqualTo(200);
            assertThat(status(agents, Optional.of("root"), "GET", "/console/state")).isEqualTo(200);
        }
    }

    private static int status(TestAgents agents, Optional<String> name, String method, String path)
            throws Exception {
        URI uri =
                URI.create(
                        "https://127.0.0.1:" + agents.agent("a").adminAddress().getPort() + path);
        HttpRequest request =
                HttpRequest.newBuilder(uri).method(method, BodyPublishers.noBody()).build();
        try (HttpClient client = PemClient.in(agents.certificates(), name)) {
            return client.send(request, BodyHandlers.discarding()).statusCode();
        }
    }
}
