package proglog.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.consensus.TestCertificates;

/// A pod asks a fake Kubernetes, whose StatefulSets are named after their sizes.
@TestInstance(Lifecycle.PER_CLASS)
final class DepartureTest {

    private static final String SETS = "/apis/apps/v1/namespaces/logs/statefulsets/";
    private static final Map<String, String> SCALES =
            Map.of(
                    SETS + "of-three/scale", "{\"spec\": {\"replicas\": 3}}",
                    SETS + "of-two/scale", "{\"spec\": {\"replicas\": 2}}",
                    SETS + "paused/scale", "{\"spec\": {}}",
                    SETS + "garbled/scale", "<html>");

    private Path account;
    private HttpsServer kubernetes;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException, GeneralSecurityException {
        account = TestCertificates.make(directory.resolve("account")).folder();
        Files.copy(account.resolve("ca.pem"), account.resolve("ca.crt"));
        Files.writeString(account.resolve("token"), "secret\n");
        Files.writeString(account.resolve("namespace"), "logs");
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys(), null, null);
        kubernetes =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        kubernetes.setHttpsConfigurator(new HttpsConfigurator(tls));
        kubernetes.createContext("/", DepartureTest::respond);
        kubernetes.start();
    }

    private KeyManager[] keys() throws IOException, GeneralSecurityException {
        Certificate certificate;
        try (InputStream pem = Files.newInputStream(account.resolve("server.pem"))) {
            certificate = CertificateFactory.getInstance("X.509").generateCertificate(pem);
        }
        String text = Files.readString(account.resolve("server-key.pem")).replaceAll("-----.*", "");
        PrivateKey key =
                KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm())
                        .generatePrivate(
                                new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(text)));
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("server", key, new char[0], new Certificate[] {certificate});
        var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        return managers.getKeyManagers();
    }

    private static void respond(HttpExchange call) throws IOException {
        try (call) {
            String scale = SCALES.get(call.getRequestURI().getPath());
            if (scale == null
                    || !"Bearer secret"
                            .equals(call.getRequestHeaders().getFirst("Authorization"))) {
                call.sendResponseHeaders(403, -1);
            } else {
                call.sendResponseHeaders(200, 0);
                call.getResponseBody().write(scale.getBytes(UTF_8));
            }
        }
    }

    @AfterAll
    void stop() {
        kubernetes.stop(0);
    }

    @ParameterizedTest
    @CsvSource({
        "of-three-3, true",
        "of-three-12, true",
        "of-three-2, false",
        "of-two-2, false",
        "paused-0, false",
        "garbled-3, false",
        "forbidden-3, false",
        "localhost, false"
    })
    void onlyAPodBeyondTheSizeOfItsSetIsScaledAway(String pod, boolean isScaledAway) {
        Map<String, String> environment =
                Map.of(
                        "KUBERNETES_SERVICE_HOST",
                        "127.0.0.1",
                        "KUBERNETES_SERVICE_PORT",
                        String.valueOf(kubernetes.getAddress().getPort()));

        assertThat(Departure.isScaledAway(pod, account, environment)).isEqualTo(isScaledAway);
    }

    @Test
    void keepsItsReplicasOutsideKubernetes() {
        assertThat(Departure.isScaledAway("of-three-3", account, Map.of())).isFalse();
    }
}
