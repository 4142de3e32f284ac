package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.Bytes;
import proglog.http.Caller;
import proglog.http.Request;
import proglog.http.Response;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.Retention;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;

/// By default the ACL holds for the users of a node's machine, too: they need a certificate or a
/// token.
@Tag("seconds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class LocalUsersTest {

    private static final String TOKEN = "0123456789abcdef0123456789abcdef";
    private static final String OF_METRICS = "fedcba9876543210fedcba9876543210";
    private static final String RECORD = "{\"record\":{\"value\":\"Zm9yZ2Vk\"}}";

    private final HttpClient client = HttpClient.newHttpClient();
    private TestAgents agents;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        agents = TestAgents.in(folder);
        Path tokenFile = Files.writeString(folder.resolve("token"), TOKEN + "\n");
        Path metrics = Files.writeString(folder.resolve("metrics"), OF_METRICS);
        Path policy =
                Files.writeString(
                        folder.resolve("policy.csv"),
                        Files.readString(Path.of("../broker/topics/acl/policy.csv"))
                                + "p, ann, *, consume\np, ann, logs/news, consume\n");
        Map<Setting, String> settings = agents.settings("a");
        settings.remove(Setting.ADMIN_TRUST_LOCAL);
        settings.put(Setting.ACL_POLICY_FILE, policy.toString());
        settings.put(Setting.ADMIN_TOKEN_FILE, tokenFile.toString());
        settings.put(Setting.ADMIN_TOKEN_PRINCIPAL, "User:ann");
        settings.put(Setting.METRICS_TOKEN_FILE, metrics.toString());
        int port = agents.start("a").adminAddress().getPort();
        Background.until(() -> HealthProbe.isReady(port));
        try (Proglog root = agents.connect("root")) {
            for (String topic : List.of("pay", "news")) {
                root.logs().create(topic, Retention.getDefaultInstance(), 1);
                root.log(topic).append(Message.of("card 4111"));
            }
        }
    }

    @AfterAll
    void stop() {
        client.close();
        agents.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/logs/pay/records/0",
                "/logs/absent/records/0",
                "/?offset=0",
                "/metrics",
                "/traces",
                "/console/state",
                "/console/events",
                "/console/topics",
                "/console/groups",
                "/console/topics/pay.js",
                "/console/settings"
            })
    void aRequestWithoutAValidTokenLearnsNothing(String path) throws Exception {
        for (HttpRequest.Builder request : List.of(to(path), with(TOKEN + "0", path))) {
            HttpResponse<String> response = send(request);

            assertThat(response.statusCode()).isEqualTo(401);
            assertThat(response.body()).contains("console-token").doesNotContain("pay", TOKEN);
        }
    }

    @Test
    void aRequestWithoutACredentialAppendsNothing() throws Exception {
        for (String path : List.of("/", "/logs/pay", "/console/records", "/console")) {
            assertThat(send(to(path).POST(BodyPublishers.ofString(RECORD))).statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void anyoneGetsThePageAndItsFiles() throws Exception {
        assertThat(send(to("/")).headers().firstValue("location")).hasValue("/console");
        assertThat(send(to("/console")).body()).contains("./proglog up");
        assertThat(send(to("/console/token.js")).statusCode()).isEqualTo(200);
    }

    @Test
    void theTokenHasThePermissionsOfItsPrincipal() throws Exception {
        assertThat(send(with(TOKEN, "/logs/news/records/0")).statusCode()).isEqualTo(200);
        assertThat(send(with(TOKEN, "/logs/pay/records/0")).body())
                .isEqualTo("{\"error\":\"ann is not permitted to consume\"}");
        assertThat(send(with(TOKEN, "/logs/news").POST(BodyPublishers.ofString(RECORD))).body())
                .isEqualTo("{\"error\":\"ann is not permitted to produce\"}");
        assertThat(send(with(TOKEN, "/console/topics")).body())
                .contains("news")
                .doesNotContain("pay");
        assertThat(send(with(TOKEN, "/metrics")).statusCode()).isEqualTo(403);
        assertThat(send(with(TOKEN, "/health/live")).statusCode()).isEqualTo(200);
    }

    @Test
    void theTokenOfTheMetricsReadsNothingElse() throws Exception {
        assertThat(send(with(OF_METRICS, "/metrics")).body()).contains("proglog_raft_term");
        assertThat(send(with(OF_METRICS, "/console/state")).statusCode()).isEqualTo(401);
        assertThat(send(with(OF_METRICS, "/logs/news/records/0")).statusCode()).isEqualTo(401);
    }

    @Test
    void aNewTokenEndsTheOldOne(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("token"), TOKEN);
        TokenFile token = new TokenFile(Setting.ADMIN_TOKEN_FILE, file);
        Request request = inMemory("/console/state", "localhost", "bearer " + TOKEN);
        assertThat(token.isIn(request)).isTrue();

        Files.writeString(file, OF_METRICS);
        assertThat(token.isIn(request)).isFalse();
        Files.delete(file);
        assertThat(token.isIn(request)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1:8403, 204", "localhost:8413, 204", "192.0.2.1:8403, 403"})
    void theTokenWorksThroughAForwardedPortButNotAcrossANetwork(String host, int status)
            throws IOException {
        var gate =
                new CredentialGate(agents.config("a").admin(), new LogGate(new Everyone(), false));

        Request request = inMemory("/console/state", host, "Bearer " + TOKEN);

        assertThat(gate.apply(request, _ -> Response.empty(204)).status()).isEqualTo(status);
    }

    @Test
    void onlyACredentialShowsWhyAHealthCheckFails() throws IOException {
        var gate =
                new CredentialGate(agents.config("a").admin(), new LogGate(new Everyone(), false));
        String report =
                """
                {"status":"failing","checks":[{"name":"logs","status":"failing"%s}]}\
                """;
        String whole = report.formatted(",\"problem\":\"pay lags\",\"note\":\"pay has no leader\"");
        Response failing = Response.json(503, Bytes.utf8(whole));

        assertThat(gate.apply(inMemory("/health/ready", "node", ""), _ -> failing))
                .isEqualTo(Response.json(503, Bytes.utf8(report.formatted(""))));
        assertThat(
                        gate.apply(
                                inMemory("/health/ready", "node", "Bearer " + OF_METRICS),
                                _ -> failing))
                .isEqualTo(failing);
    }

    @ParameterizedTest
    @ValueSource(strings = {"state", "topics", "topics/pay", "groups", "group", "logs", "notes"})
    void aPageOfTheClusterMaySendItsTokenToThisNode(String route) throws Exception {
        String page = "http://localhost:" + agents.agent("a").adminAddress().getPort();

        HttpResponse<String> preflight =
                send(
                        to("/console/" + route)
                                .header("origin", page)
                                .method("OPTIONS", BodyPublishers.noBody()));

        assertThat(preflight.headers().firstValue("access-control-allow-headers"))
                .hasValue("authorization, content-type");
    }

    @Test
    void aBrowserGetsARejectionAsAPage() throws Exception {
        HttpResponse<String> page = send(to("/metrics").header("accept", "text/html,*/*"));

        assertThat(page.statusCode()).isEqualTo(401);
        assertThat(page.headers().firstValue("content-type")).hasValue("text/html; charset=utf-8");
        assertThat(page.body()).contains("console-token", "./proglog up");
    }

    @ParameterizedTest
    @CsvSource({"root, 200", "nobody, 403"})
    void aCertificateNeedsNoToken(String name, int status) throws Exception {
        int port = agents.agent("a").adminAddress().getPort();
        URI state = URI.create("https://127.0.0.1:%s/console/state".formatted(port));
        try (HttpClient https = PemClient.in(agents.certificates(), Optional.of(name))) {
            assertThat(
                            https.send(
                                            HttpRequest.newBuilder(state).build(),
                                            BodyHandlers.discarding())
                                    .statusCode())
                    .isEqualTo(status);
        }
    }

    @Test
    void aNodeDoesNotStartWithAMissingOrGuessableToken(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("token");
        try (TestAgents other = TestAgents.in(folder)) {
            other.settings("b").put(Setting.ADMIN_TOKEN_FILE, file.toString());

            assertThatThrownBy(() -> other.launch("b")).hasMessageContaining("is no file");
            Files.writeString(file, "secret");
            assertThatThrownBy(() -> other.launch("b"))
                    .hasMessageContaining("admin-token-file " + file + " must have")
                    .hasMessageNotContaining("secret");
        }
    }

    private HttpRequest.Builder to(String path) {
        int port = agents.agent("a").adminAddress().getPort();
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    }

    private HttpRequest.Builder with(String token, String path) {
        return to(path).header("Authorization", "Bearer " + token);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    // As from a container's published port. Nothing is sent to that address.
    private static Request inMemory(String path, String host, String authorization) {
        var from = new InetSocketAddress(InetAddress.ofLiteral("192.0.2.7"), 50_000);
        return new Request(
                "GET",
                path,
                Map.of(),
                Map.of("host", List.of(host), "authorization", List.of(authorization)),
                Bytes.EMPTY,
                new Caller(from, Optional.empty()));
    }

    private record Everyone() implements Authorizer {

        @Override
        public boolean permits(Subject subject, String object, Action action) {
            return true;
        }

        @Override
        public long generation() {
            return 0;
        }
    }
}
