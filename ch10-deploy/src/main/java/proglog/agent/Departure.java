package proglog.agent;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import proglog.HostPort;
import proglog.topics.TopicServer;

/// Decides whether a stopping node gives up its replicas. Kubernetes sends the same signal for a
/// restart and for a scale-down, so a pod asks it for the size of its StatefulSet. Immutable.
record Departure(AgentConfig config) {

    private static final Logger logger = LoggerFactory.getLogger(Departure.class);
    private static final Pattern POD = Pattern.compile("(.+)-(\\d{1,6})");
    private static final int FEWEST_PODS = 3; // a smaller size may be meant to pause the cluster
    private static final int TIMEOUT_MILLIS = 1_500;

    /// Hands over the replicas in `logs` if the node will not come back, and returns whether it
    /// has.
    boolean leave(TopicServer logs) {
        String name = config.node().consensus().self().name();
        boolean isForGood =
                config.node().leavesOnStop()
                        || config.serviceAccount()
                                .filter(account -> isScaledAway(name, account, System.getenv()))
                                .isPresent();
        if (isForGood) {
            logs.leave();
        }
        return isForGood;
    }

    /// Whether the StatefulSet of the pod `name` has become too small for it. In doubt, it has not.
    ///
    /// @param account the directory with `token`, `ca.crt` and `namespace`
    static boolean isScaledAway(String name, Path account, Map<String, String> environment) {
        Matcher pod = POD.matcher(name);
        try {
            if (!pod.matches()) {
                throw new IOException("the node-name is not that of a pod of a StatefulSet");
            }
            int size = size(pod.group(1), account, environment);
            boolean isSurplus = size >= FEWEST_PODS && Integer.parseInt(pod.group(2)) >= size;
            if (isSurplus) {
                logger.info(
                        "the StatefulSet has {} pods now: this node gives up its replicas", size);
            }
            return isSurplus;
        } catch (IOException
                | GeneralSecurityException
                | YamlEngineException
                | IllegalArgumentException failure) {
            logger.warn(
                    "this node keeps its replicas, because Kubernetes does not say whether it is"
                            + " scaled away: {}",
                    failure.toString());
            return false;
        }
    }

    private static int size(String set, Path account, Map<String, String> environment)
            throws IOException, GeneralSecurityException {
        String host = environment.get("KUBERNETES_SERVICE_HOST");
        String port = environment.get("KUBERNETES_SERVICE_PORT");
        if (host == null || port == null) {
            throw new IOException("KUBERNETES_SERVICE_HOST or KUBERNETES_SERVICE_PORT is not set");
        }
        URI scale =
                URI.create(
                        "https://%s/apis/apps/v1/namespaces/%s/statefulsets/%s/scale"
                                .formatted(
                                        new HostPort(host, Integer.parseInt(port)),
                                        Files.readString(account.resolve("namespace")).strip(),
                                        set));
        URLConnection call = scale.toURL().openConnection();
        ((HttpsURLConnection) call)
                .setSSLSocketFactory(trusting(account.resolve("ca.crt")).getSocketFactory());
        call.setConnectTimeout(TIMEOUT_MILLIS);
        call.setReadTimeout(TIMEOUT_MILLIS);
        call.setRequestProperty("Accept", "application/json");
        call.setRequestProperty(
                "Authorization", "Bearer " + Files.readString(account.resolve("token")).strip());
        try (InputStream body = call.getInputStream()) {
            // JSON is YAML.
            Object scaled = new Load(LoadSettings.builder().build()).loadFromInputStream(body);
            return scaled instanceof Map<?, ?> all
                            && all.get("spec") instanceof Map<?, ?> spec
                            && spec.get("replicas") instanceof Integer size
                    ? size
                    : 0;
        }
    }

    private static SSLContext trusting(Path authorities)
            throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream pem = Files.newInputStream(authorities)) {
            for (Certificate one :
                    CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                trusted.setCertificateEntry("ca-" + trusted.size(), one);
            }
        }
        var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        return context;
    }
}
