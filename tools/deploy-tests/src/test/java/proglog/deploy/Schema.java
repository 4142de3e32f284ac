package proglog.deploy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The fields of two operators' objects that we use. Kubernetes itself checks the other objects, in
/// `KubernetesTest`.
final class Schema {

    private static final JsonMapper STRICT =
            JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

    private Schema() {}

    /// Whether `object` is for an operator.
    static boolean knows(JsonNode object) {
        return type(object).isPresent();
    }

    private static Optional<Class<?>> type(JsonNode object) {
        return switch (object.path("apiVersion").asString()
                + " "
                + object.path("kind").asString()) {
            case "monitoring.coreos.com/v1 ServiceMonitor" -> Optional.of(ServiceMonitor.class);
            case "monitoring.coreos.com/v1 PrometheusRule" -> Optional.of(PrometheusRule.class);
            case "cert-manager.io/v1 Certificate" -> Optional.of(Certificate.class);
            default -> Optional.empty();
        };
    }

    /// What is wrong with `object`, which is for an operator, if anything.
    static Optional<String> complaint(JsonNode object) {
        try {
            STRICT.readValue(object.toString(), type(object).orElseThrow());
            return Optional.empty();
        } catch (JacksonException mistake) {
            return Optional.of(String.valueOf(mistake.getMessage()));
        }
    }

    record Metadata(String name, Map<String, String> labels) {}

    record Selector(Map<String, String> matchLabels) {}

    record Relabeling(String targetLabel, String replacement) {}

    record SecretKey(String name, String key) {}

    record Authorization(SecretKey credentials) {}

    record InSecret(SecretKey secret) {}

    record Tls(String serverName, InSecret ca) {}

    record Endpoint(
            String port,
            String path,
            String scheme,
            Authorization authorization,
            Tls tlsConfig,
            String interval,
            List<Relabeling> relabelings) {}

    record ServiceMonitor(String apiVersion, String kind, Metadata metadata, Monitored spec) {}

    record Monitored(Selector selector, List<Endpoint> endpoints) {}

    record PrometheusRule(String apiVersion, String kind, Metadata metadata, Groups spec) {}

    record Groups(List<Group> groups) {}

    record Group(String name, List<Map<String, Object>> rules) {}

    record Certificate(String apiVersion, String kind, Metadata metadata, Issued spec) {}

    record PrivateKey(String algorithm, int size, String encoding, String rotationPolicy) {}

    record IssuerRef(String name, String kind, String group) {}

    record Issued(
            String secretName,
            String commonName,
            String duration,
            String renewBefore,
            PrivateKey privateKey,
            List<String> usages,
            List<String> dnsNames,
            List<String> ipAddresses,
            List<String> uris,
            IssuerRef issuerRef) {}
}
