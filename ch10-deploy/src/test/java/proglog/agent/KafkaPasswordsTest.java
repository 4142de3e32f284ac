package proglog.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.LoggedLines;
import proglog.consensus.TestCertificates;
import proglog.kafka.network.UsersFile;
import proglog.storage.DurableFiles;

/// Passwords beside certificates, on a node that gets its users file while it runs. The ACL knows
/// only `root`.
@Tag("seconds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class KafkaPasswordsTest {

    private static final String PASSWORD = "correct-horse";
    private static final UsersFile USERS =
            UsersFile.create().with("root", PASSWORD).with("ann", PASSWORD);
    private static final Optional<String> NO_CERTIFICATE = Optional.empty();
    private static final Optional<String> ROOT = Optional.of("root");
    private static final ApiMessage DESCRIBE_ACLS =
            new DescribeAclsRequest.Builder(AclBindingFilter.ANY).build().data();

    private Path folder;
    private Path file;
    private TestAgents agents;
    private TestKafka kafka;

    @BeforeAll
    void start(@TempDir Path scratch) throws Exception {
        folder = scratch;
        file = folder.resolve(UsersFile.NAME); // beside the policy, where it may appear later
        Path policy =
                Files.copy(
                        Path.of("../broker/topics/acl/policy.csv"), folder.resolve("policy.csv"));
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, List.of("a"));
        agents.settings("a").put(Setting.ACL_POLICY_FILE, policy.toString());
        agents.start("a");
        Background.until(() -> agents.isReady("a"));

        try (RawKafka certified = kafka.raw("a", ROOT);
                RawKafka anonymous = kafka.raw("a", NO_CERTIFICATE)) {
            assertThat(offersSasl(certified)).isFalse();
            assertThatIOException().isThrownBy(() -> offersSasl(anonymous));
            write(USERS);
            assertThat(inspect(certified)).isEqualTo(Errors.NONE);
        }
    }

    @AfterAll
    void stop() {
        agents.close();
    }

    private void write(UsersFile users) throws IOException {
        DurableFiles.replace(file, users.text());
        Background.until(() -> metric("proglog_kafka_users_checksum") == users.checksum());
    }

    private long metric(String series) {
        return agents.admin("a", "/metrics")
                .body()
                .lines()
                .filter(line -> line.matches(series + ".*"))
                .mapToLong(line -> (long) Double.parseDouble(line.replaceFirst(".* ", "")))
                .findAny()
                .orElse(-1);
    }

    private static boolean offersSasl(RawKafka client) throws IOException {
        var versions =
                (ApiVersionsResponseData) client.call(new ApiVersionsRequestData(), 0).data();
        return versions.apiKeys().find(ApiKeys.SASL_AUTHENTICATE.id) != null;
    }

    private static Errors call(RawKafka client, ApiMessage request) throws IOException {
        return client.call(request, 1).errorCounts().keySet().iterator().next();
    }

    private static Errors inspect(RawKafka client) throws IOException {
        return call(client, DESCRIBE_ACLS);
    }

    private static Errors logIn(RawKafka client, String name, String password) throws IOException {
        assertThat(call(client, new SaslHandshakeRequestData().setMechanism("PLAIN")))
                .isEqualTo(Errors.NONE);
        byte[] token = "\0%s\0%s".formatted(name, password).getBytes(UTF_8);
        return call(client, new SaslAuthenticateRequestData().setAuthBytes(token));
    }

    private RawKafka loggedIn(Optional<String> certificate, String name) throws Exception {
        RawKafka client = kafka.raw("a", certificate);
        assertThat(logIn(client, name, PASSWORD)).isEqualTo(Errors.NONE);
        return client;
    }

    @Test
    void theUsersNameIsThePrincipalEvenWithACertificate() throws Exception {
        try (RawKafka root = loggedIn(NO_CERTIFICATE, "root");
                RawKafka ann = loggedIn(ROOT, "ann")) {
            assertThat(inspect(root)).isEqualTo(Errors.NONE);
            assertThat(inspect(ann)).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED);
            assertThat(offersSasl(ann)).isTrue();
            assertThat(call(ann, new SaslHandshakeRequestData().setMechanism("PLAIN")))
                    .isEqualTo(Errors.ILLEGAL_SASL_STATE);
        }
    }

    @Test
    void aCertificateAloneStillWorks() throws Exception {
        try (RawKafka client = kafka.raw("a", ROOT)) {
            for (int i = 0; i < 5; i++) {
                assertThat(offersSasl(client)).isTrue();
            }
            assertThat(inspect(client)).isEqualTo(Errors.NONE);
        }
    }

    @Test
    @Order(Integer.MAX_VALUE) // it would slow down the log-ins of the other tests
    void aCertificateDoesNotMakeUpForAWrongPassword() throws Exception {
        String failures = "proglog_kafka_logins_total.*failure";
        long before = metric(failures);
        try (LoggedLines log = LoggedLines.of("ROOT");
                RawKafka client = kafka.raw("a", ROOT)) {
            assertThat(logIn(client, "root", PASSWORD + "s"))
                    .isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);
            assertThat(client.isEnded()).isTrue();
            assertThat(log.lines())
                    .anyMatch(line -> line.contains("subject=\"root\" reason=\"wrong password\""))
                    .noneMatch(line -> line.contains(PASSWORD));
        }
        assertThat(metric(failures)).isGreaterThan(before);
    }

    @Test
    void aPasswordDoesNotMakeUpForAForeignCertificate() throws Exception {
        Path foreign = TestCertificates.foreign(folder.resolve("foreign")).folder();
        Files.copy(
                agents.certificates().resolve("ca.pem"),
                foreign.resolve("ca.pem"),
                StandardCopyOption.REPLACE_EXISTING);

        try (RawKafka client =
                new RawKafka(
                        PemClient.context(foreign, ROOT)
                                .getSocketFactory()
                                .createSocket(InetAddress.getLoopbackAddress(), kafka.port("a")))) {
            assertThatIOException().isThrownBy(() -> logIn(client, "root", PASSWORD));
        }
    }

    @Test
    void aClientWithNeitherIsDisconnected() throws Exception {
        try (RawKafka client = kafka.raw("a", NO_CERTIFICATE)) {
            assertThat(offersSasl(client)).isTrue();
            client.send(DESCRIBE_ACLS, 1);
            assertThat(client.isEnded()).isTrue();
        }
    }

    @Test
    void passwordsAreNotAcceptedOutsideTls() throws Exception {
        try (RawKafka client =
                new RawKafka(new Socket(InetAddress.getLoopbackAddress(), kafka.port("a")))) {
            assertThatIOException().isThrownBy(() -> logIn(client, "root", PASSWORD));
        }
    }

    // With shared slots, the principal with the most connections would lose one at the limit.
    @Test
    void connectionsWithoutALogInEvictOnlyEachOther() throws Exception {
        List<Socket> silent = new ArrayList<>();
        try (LoggedLines log = LoggedLines.of("proglog.kafka.KafkaPort");
                RawKafka root = loggedIn(NO_CERTIFICATE, "root")) {
            while (log.lines().stream().noneMatch(line -> line.contains("500 from one address"))) {
                assertThat(silent).hasSizeLessThan(900);
                silent.add(new Socket(InetAddress.getLoopbackAddress(), kafka.port("a")));
                if (silent.size() % 50 == 0) { // lets the node catch up
                    loggedIn(NO_CERTIFICATE, "ann").close();
                }
            }
            assertThat(inspect(root)).isEqualTo(Errors.NONE);
            loggedIn(NO_CERTIFICATE, "ann").close();
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    @Test
    void deletingAUserSparesTheCertificateOfThatName() throws Exception {
        try (RawKafka user = loggedIn(NO_CERTIFICATE, "root");
                RawKafka certified = kafka.raw("a", ROOT)) {
            assertThat(inspect(certified)).isEqualTo(Errors.NONE);
            write(USERS.without("root"));

            assertThat(user.isEnded()).isTrue();
            assertThat(inspect(certified)).isEqualTo(Errors.NONE);
        } finally {
            write(USERS);
        }
    }

    @Test
    void reportsAnInvalidFile() throws Exception {
        String isNewest = "proglog_files_newest.*users file";
        try (LoggedLines log = LoggedLines.of("proglog.kafka.network.Users")) {
            DurableFiles.replace(file, "ann " + PASSWORD);
            Background.until(() -> metric(isNewest) == 0);

            assertThat(log.lines())
                    .anyMatch(line -> line.contains("stay in force: " + file + " line 1"))
                    .noneMatch(line -> line.contains(PASSWORD));
        } finally {
            write(USERS);
        }
        Background.until(() -> metric(isNewest) == 1);
    }
}
