package proglog.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.agent.AgentConfig;
import proglog.agent.Configuration;
import proglog.agent.Setting;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The chart's listener without TLS: who is told what, and who can reach it.
final class ChartListenersTest {

    private static final String POD = "proglog-1.proglog-nodes.logs.svc.cluster.local";
    private static final String PLAIN = "kafka: {plain: {enabled: true}}";
    private static final String TLS = "kafka: {enabled: true}";

    @TempDir private Path scratch;

    private ChartReferences render(String... values) {
        Chart chart = Chart.in(scratch);
        List.of(values).forEach(chart::with);
        return new ChartReferences(chart.render(), Map.of());
    }

    // As the node of the second pod reads them: protocol, port, and what clients are told.
    private List<String> listeners(ChartReferences chart) throws IOException {
        String settings = chart.all("ConfigMap").getFirst().at("/data/proglog-1.yaml").asString();
        Path file = Files.writeString(scratch.resolve("node.yaml"), settings);
        return AgentConfig.of(
                        Configuration.read(Map.of(Setting.CONFIG_FILE, file.toString()), Map.of()))
                .kafka()
                .orElseThrow()
                .listeners()
                .stream()
                .map(one ->
                        "%s %s %s"
                                .formatted(one.protocol(), one.bind().getPort(), one.advertised()))
                .toList();
    }

    private static List<String> kafkaPorts(ChartReferences chart, String service) {
        return chart.all("Service").stream()
                .filter(one -> ChartReferences.name(one).equals(service))
                .flatMap(one -> ChartReferences.items(one.at("/spec/ports")))
                .filter(port -> port.path("name").asString().startsWith("kafka"))
                .map(port -> port.path("port") + " " + port.path("targetPort").asString())
                .toList();
    }

    @Test
    void oneValueOpensItInsideTheCluster() throws IOException {
        ChartReferences chart = render(PLAIN);

        assertThat(listeners(chart)).containsExactly("PLAINTEXT 9092 " + POD + ":9092");
        assertThat(kafkaPorts(chart, "proglog")).containsExactly("9092 kafka-plain");
    }

    @Test
    void clientsOutsideKeepTheirPortAndGetNoneWithoutTls() throws IOException {
        ChartReferences chart =
                render(PLAIN, TLS, "perPodService: {enabled: true, domain: example.com}");

        assertThat(listeners(chart))
                .containsExactly(
                        "SSL_OR_SASL_SSL 9093 proglog-1.example.com:9092",
                        "PLAINTEXT 9092 " + POD + ":9092");
        assertThat(kafkaPorts(chart, "proglog-1")).containsExactly("9092 kafka");
        assertThat(kafkaPorts(chart, "proglog")).containsExactly("9093 kafka", "9092 kafka-plain");
    }

    @Test
    void aLoadBalancerNeverHasIt() throws IOException {
        ChartReferences chart =
                render(
                        TLS,
                        "{kafka: {plain: {enabled: true, port: 9094, protocol: SASL_PLAINTEXT}},"
                                + " service: {type: LoadBalancer}}");

        assertThat(listeners(chart))
                .containsExactly(
                        "SSL_OR_SASL_SSL 9092 " + POD + ":9092",
                        "SASL_PLAINTEXT 9094 " + POD + ":9094");
        assertThat(kafkaPorts(chart, "proglog")).containsExactly("9092 kafka");
        assertThat(kafkaPorts(chart, "proglog-nodes"))
                .containsExactly("9092 kafka", "9094 kafka-plain");
    }

    @Test
    void theValuesOfAnEarlierReleaseOpenNothingWithoutTls() throws IOException {
        Chart reused = Chart.in(scratch).with(TLS);
        Path file = reused.directory().resolve("values.yaml");
        ObjectNode values = Yaml.read(file);
        values.withObjectProperty("kafka").remove("plain");
        values.withObjectProperty("networkPolicy").remove("plainClients");
        Yaml.write(file, values);

        ChartReferences chart = new ChartReferences(reused.render(), Map.of());

        assertThat(listeners(chart)).containsExactly("SSL_OR_SASL_SSL 9092 " + POD + ":9092");
        assertThat(kafkaPorts(chart, "proglog")).containsExactly("9092 kafka");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{} | namespaceSelector",
                "{clients: [{ipBlock: {cidr: 10.0.0.0/8}}]} | ipBlock",
                "{clients: [{namespaceSelector: {}}], plainClients: [{podSelector: {}}]} |"
                        + " podSelector"
            })
    void theNetworkPolicyAlwaysNamesItsPeers(String policy, String peer) {
        JsonNode rules =
                render(PLAIN, "networkPolicy: " + policy)
                        .all("NetworkPolicy")
                        .getFirst()
                        .at("/spec/ingress");

        assertThat(
                        ChartReferences.items(rules)
                                .filter(rule ->
                                        rule.path("ports").toString().contains("kafka-plain"))
                                .flatMap(rule -> ChartReferences.items(rule.path("from")))
                                .flatMap(one -> one.propertyNames().stream()))
                .containsExactly(peer);
    }
}
