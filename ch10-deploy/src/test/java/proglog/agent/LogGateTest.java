package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Bytes;
import proglog.consensus.TestCertificates;
import proglog.http.Caller;
import proglog.http.Filter;
import proglog.http.Request;
import proglog.http.Response;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;

/// The permissions for partitions on the admin port, and the gate for users of this machine.
final class LogGateTest {

    private static final Authorizer ONLY_ORDERS =
            new Authorizer() {
                @Override
                public boolean permits(Subject subject, String object, Action action) {
                    return object.equals("logs/orders") || object.startsWith("groups/");
                }

                @Override
                public long generation() {
                    return 0;
                }
            };

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource({
        "GET, /logs/orders:1/records/0, 204",
        "POST, /console/topics/orders/records, 204",
        "GET, /logs/other, 403",
        "GET, /records/0, 403",
        "GET, /logs/kafka:groups, 204",
        "POST, /logs/kafka:groups, 403"
    })
    void aPathNeedsThePermissionOnItsTopic(String method, String path, int status)
            throws Exception {
        assertThat(status(new LogGate(ONLY_ORDERS, false), method, path, "192.0.2.7", true))
                .isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({
        "false, 127.0.0.1, false, 401",
        "false, 127.0.0.1, true, 204",
        "true, 127.0.0.1, false, 204",
        "true, 192.0.2.7, false, 401"
    })
    void anAddressIsACredentialOnlyIfTheNodeTrustsItsMachine(
            boolean trusts, String from, boolean hasCertificate, int status) throws Exception {
        var none = new AdminTokens(Optional.empty(), new Subject("admin"), Optional.empty());
        var place = new AdminPlace(new InetSocketAddress(0), false, Optional.empty(), trusts, none);
        Filter gate = new CredentialGate(place, (request, next) -> next.handle(request));

        assertThat(status(gate, "GET", "/console/state", from, hasCertificate)).isEqualTo(status);
    }

    /// Hands the gate a request in memory: nothing is sent to `from`.
    private int status(Filter gate, String method, String path, String from, boolean hasCertificate)
            throws Exception {
        Caller caller =
                new Caller(
                        new InetSocketAddress(InetAddress.ofLiteral(from), 50_000),
                        hasCertificate ? Optional.of(root()) : Optional.empty());
        Request request = new Request(method, path, Map.of(), Map.of(), Bytes.EMPTY, caller);
        return gate.apply(request, _ -> Response.empty(204)).status();
    }

    private X509Certificate root() throws Exception {
        Path file = TestCertificates.make(folder).folder().resolve("root.pem");
        try (InputStream pem = Files.newInputStream(file)) {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(pem);
        }
    }
}
