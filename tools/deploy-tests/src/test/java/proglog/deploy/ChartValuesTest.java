package proglog.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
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

/// Validation and effect of the chart's values.
final class ChartValuesTest {

    @TempDir private Path scratch;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "replicaCount: 0 | replicaCount",
                "replicaCount: three | replicaCount",
                "replicaCont: 5 | replicaCont",
                "image: {repository: 'proglog:1'} | repository",
                "image: {digest: sha256} | digest",
                "image: {pullPolicy: Sometimes} | pullPolicy",
                "persistence: {size: large} | size",
                "resources: {limits: {memory: 1 GB}} | memory",
                "probes: {kind: tcp} | kind",
                "probes: {readiness: {period: 3}} | period",
                "perPodService: {enabled: true} | domain",
                "certificates: {secretName: ''} | secretName",
                "certificates: {certManager: {enabled: true}} | name",
                "config: {node-name: a} | node-name",
                "config: {electionTimeout: 3} | electionTimeout",
                "config: {election-timout: 3s} | election-timout",
                "extraEnv: [{name: A, value: 1}] | extraEnv",
                "terminationGracePeriodSeconds: 3 | terminationGracePeriodSeconds",
                "kafka: {usersSecretName: users} | kafka.enabled",
                "kafka: {usersSecretName: users, plain: {enabled: true}} | SASL_PLAINTEXT",
                "kafka: {plain: {enabled: true, protocol: SSL}} | protocol",
            })
    void refuses(String mistake, String named) {
        Chart chart = Chart.in(scratch).with(mistake);

        assertThatThrownBy(chart::render).hasMessageContaining(named);
    }

    /// The chart sets the remaining ones itself.
    @Test
    void theSettingsThatMayBeMadeAreThoseThatTheChartDoesNotMake() {
        JsonNode names =
                Yaml.read(Repository.CHART.resolve("values.schema.json"))
                        .at("/properties/config/propertyNames/enum");
        List<String> known =
                new ArrayList<>(
                        Yaml.read(
                                        config(
                                                Chart.in(scratch)
                                                        .with(
                                                                "kafka: {enabled: true,"
                                                                    + " usersSecretName: u, plain:"
                                                                    + " {enabled: true}}")
                                                        .render(),
                                                "proglog-0.yaml"))
                                .propertyNames());
        ChartReferences.items(names).map(JsonNode::asString).forEach(known::add);

        assertThat(known)
                .containsAll(
                        Arrays.stream(Setting.values())
                                .filter(setting -> setting != Setting.CONFIG_FILE)
                                .filter(setting -> setting != Setting.ADVERTISE_RPC_ADDR)
                                .filter(setting -> setting != Setting.ADVERTISE_KAFKA_ADDR)
                                .filter(setting -> setting != Setting.KAFKA_PLAINTEXT)
                                .filter(setting -> setting != Setting.KAFKA_PROTOCOL_MAP)
                                .filter(setting -> setting != Setting.ZONE)
                                .filter(setting -> setting != Setting.SERVICE_ACCOUNT_DIR)
                                .filter(setting -> setting != Setting.ADMIN_TOKEN_FILE)
                                .filter(setting -> setting != Setting.METRICS_TOKEN_FILE)
                                .map(Setting::key)
                                .toList());
    }

    @Test
    void onlyAPodThatLeavesOnAScaleDownHasATokenAndARole() {
        assertThat(Chart.in(scratch.resolve("on")).render().toString())
                .contains(
                        "PROGLOG_SERVICE_ACCOUNT_DIR", "serviceAccountToken", "statefulsets/scale");
        assertThat(
                        Chart.in(scratch.resolve("off"))
                                .with("leaveOnScaleDown: false")
                                .render()
                                .toString())
                .doesNotContain(
                        "PROGLOG_SERVICE_ACCOUNT_DIR", "serviceAccountToken", "RoleBinding");
    }

    // `helm upgrade --reuse-values` of an earlier release does not have the value.
    @ParameterizedTest
    @CsvSource({"platformAssignsUser: false, 10001", "{}, 10001", "platformAssignsUser: true, ''"})
    void thePlatformMayAssignTheUser(String value, String id) {
        Chart chart = Chart.in(scratch);
        Path values = chart.directory().resolve("values.yaml");
        Yaml.write(values, Yaml.read(values).without("platformAssignsUser"));
        List<ObjectNode> objects = chart.with(value).render();

        JsonNode set = new ChartReferences(objects, Map.of()).all("StatefulSet").getFirst();
        JsonNode context = set.at("/spec/template/spec/securityContext");
        assertThat(List.of("runAsUser", "runAsGroup", "fsGroup"))
                .allSatisfy(field -> assertThat(context.path(field)).hasToString(id));
        assertThat(context.path("runAsNonRoot").asBoolean()).isTrue();
    }

    @Test
    void numbersMayBeGivenAsKubernetesTakesThem() {
        List<ObjectNode> objects = ChartValues.NUMBERS.in(scratch).render();

        JsonNode set = new ChartReferences(objects, Map.of()).all("StatefulSet").getFirst();
        JsonNode container = set.at("/spec/template/spec/containers/0");
        assertThat(set.at("/spec/replicas").asInt()).isEqualTo(5);
        assertThat(set.at("/spec/volumeClaimTemplates/0/spec/resources/requests/storage"))
                .hasToString("107374182400");
        assertThat(container.at("/resources/requests/memory")).hasToString("4294967296");
        assertThat(container.at("/resources/limits/cpu")).hasToString("2.5");
        assertThat(container.at("/startupProbe/failureThreshold")).hasToString("9");
    }

    @Test
    void aNodeReadsLargeNumbersAsTheyWereMeant() {
        String settings =
                config(
                        Chart.in(scratch)
                                .with("config: {retain-bytes: 107374182400, trace-ratio: 0.25}")
                                .render(),
                        "proglog-1.yaml");

        assertThat(settings)
                .contains(
                        "retain-bytes: 107374182400\n", "trace-ratio: 0.25", "drain-delay: \"3s\"");
    }

    @Test
    void kafkasClientsAreToldTheWayFromOutside() throws IOException {
        List<ObjectNode> objects =
                Chart.in(scratch)
                        .with(
                                "{kafka: {enabled: true}, perPodService: {enabled: true, domain:"
                                        + " example.com}}")
                        .render();
        Path file =
                Files.writeString(scratch.resolve("node.yaml"), config(objects, "proglog-1.yaml"));
        AgentConfig node =
                AgentConfig.of(
                        Configuration.read(Map.of(Setting.CONFIG_FILE, file.toString()), Map.of()));

        assertThat(node.kafka().orElseThrow().listeners().getFirst().advertised())
                .hasToString("proglog-1.example.com:9092");
        assertThat(new ChartReferences(objects, Map.of()).all("Service"))
                .hasSize(5)
                .allMatch(service ->
                        service.at("/spec/ports")
                                .toString()
                                .contains("\"port\":9092,\"targetPort\":\"kafka\""));
    }

    private static String config(List<ObjectNode> objects, String file) {
        return new ChartReferences(objects, Map.of())
                .all("ConfigMap")
                .getFirst()
                .path("data")
                .path(file)
                .asString();
    }
}
