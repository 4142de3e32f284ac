package proglog.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.marcnuri.helm.LintResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import proglog.agent.AgentConfig;
import proglog.agent.Configuration;
import proglog.agent.Setting;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The chart, rendered by Helm.
final class ChartTest {

    private static final Map<String, Set<String>> SECRETS =
            Map.of(
                    "proglog-certs",
                    Set.of("ca.pem", "server.pem", "server-key.pem", "peer.pem", "peer-key.pem"),
                    "proglog-users",
                    Set.of("users.scram"));

    @TempDir private Path scratch;

    @ParameterizedTest
    @EnumSource
    void passesHelmLint(ChartValues values) {
        LintResult lint = values.in(scratch).lint();

        assertThat(lint.isFailed()).as("%s", lint.getMessages()).isFalse();
    }

    @Test
    void operatorsKnowEveryField() {
        List<ObjectNode> objects =
                ChartValues.EVERYTHING.in(scratch).render().stream().filter(Schema::knows).toList();

        assertThat(objects).isNotEmpty();
        assertThat(objects).extracting(Schema::complaint).containsOnly(Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({
        "Certificate, /spec, dnsName",
        "ServiceMonitor, /spec/endpoints/0, scrapeInterval",
    })
    void operatorsDoNotKnow(String kind, String place, String field) {
        JsonNode object =
                new ChartReferences(ChartValues.EVERYTHING.in(scratch).render(), SECRETS)
                        .all(kind)
                        .getFirst();

        ((ObjectNode) object.at(place)).put(field, "x");

        assertThat(Schema.complaint(object))
                .hasValueSatisfying(found -> assertThat(found).contains(field));
    }

    @ParameterizedTest
    @EnumSource
    void everySelectorPortAndMountMatchesSomething(ChartValues values) {
        List<ObjectNode> objects = values.in(scratch).render();

        assertThat(new ChartReferences(objects, SECRETS).problems()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aNodeUnderstandsItsSettings(ChartValues values) throws IOException {
        JsonNode files = config(values.in(scratch).render());
        Path users = Files.createFile(scratch.resolve("users.scram")); // stands for the Secret

        for (String file : List.of("proglog-0.yaml", "proglog-2.yaml")) {
            String text =
                    files.path(file)
                            .asString()
                            .replace("/etc/proglog/users/users.scram", users.toString());
            Path path = Files.writeString(scratch.resolve(file), text);
            AgentConfig settings =
                    AgentConfig.of(
                            Configuration.read(
                                    Map.of(Setting.CONFIG_FILE, path.toString()), Map.of()));

            assertThat(file).startsWith(settings.node().self().name());
            assertThat(settings.probeBind().isPresent())
                    .isEqualTo(values != ChartValues.EVERYTHING);
        }
    }

    @Test
    void isPackaged() {
        assertThat(ChartValues.DEFAULT.in(scratch).pack(scratch)).isNotEmptyFile();
    }

    @Test
    void everyNodeHasAServiceForClientsElsewhere() {
        List<ObjectNode> objects = ChartValues.GKE.in(scratch).render();

        assertThat(objects)
                .filteredOn(one -> one.at("/spec/type").asString("").equals("LoadBalancer"))
                .extracting(ChartReferences::name)
                .containsExactly("proglog-0", "proglog-1", "proglog-2");
        assertThat(setting(config(objects), "proglog-2", "advertise-rpc-addr"))
                .isEqualTo("proglog-2.proglog.example.com:8400");
    }

    @Test
    void consolesAdvertiseTheirForwardedPorts() {
        JsonNode files = config(ChartValues.DEFAULT.in(scratch).render());

        assertThat(setting(files, "proglog-0", "advertise-admin-addr")).isEqualTo("127.0.0.1:8403");
        assertThat(setting(files, "proglog-2", "advertise-admin-addr")).isEqualTo("127.0.0.1:8423");
    }

    @Test
    void metricsNeedATokenThatPrometheusSendsOverTls() {
        List<ObjectNode> objects = ChartValues.EVERYTHING.in(scratch).render();
        ChartReferences chart = new ChartReferences(objects, SECRETS);
        JsonNode scrape = chart.all("ServiceMonitor").getFirst().at("/spec/endpoints/0");
        JsonNode tokens = chart.all("Secret").getFirst();

        assertThat(config(ChartValues.DEFAULT.in(scratch.resolve("default")).render()).toString())
                .doesNotContain("admin-open", "admin-trust-local");
        assertThat(template(objects).at("/spec/containers/0/env").findValuesAsString("name"))
                .contains(
                        Setting.ADMIN_TOKEN_FILE.variable(), Setting.METRICS_TOKEN_FILE.variable());
        assertThat(scrape.path("scheme").asString()).isEqualTo("https");
        assertThat(Yaml.words(scrape.at("/authorization/credentials")))
                .isEqualTo(Map.of("name", ChartReferences.name(tokens), "key", "metrics-token"));
        assertThat(Yaml.words(tokens.path("data")).values()).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void oneZoneMayBeLost() {
        JsonNode spread =
                template(ChartValues.GKE.in(scratch).render())
                        .at("/spec/topologySpreadConstraints/0");

        assertThat(spread.path("topologyKey").asString()).isEqualTo("topology.kubernetes.io/zone");
        assertThat(spread.path("whenUnsatisfiable").asString()).isEqualTo("DoNotSchedule");
        assertThat(spread.path("maxSkew").asInt()).isEqualTo(1);
        assertThat(spread.path("minDomains").asInt()).isEqualTo(3);
        assertThat(Yaml.words(spread.at("/labelSelector/matchLabels")))
                .containsEntry("app.kubernetes.io/instance", Chart.RELEASE);
    }

    @Test
    void aNodeGetsTheZoneOfItsPod() {
        JsonNode zone =
                template(ChartValues.DEFAULT.in(scratch).render()).at("/spec/containers/0/env/2");

        assertThat(zone.path("name").asString()).isEqualTo(Setting.ZONE.variable());
        assertThat(zone.at("/valueFrom/fieldRef/fieldPath").asString())
                .isEqualTo("metadata.labels['topology.kubernetes.io/zone']");
    }

    @Test
    void listedZonesReplaceTheVariableThatWouldOverrideThem() {
        List<ObjectNode> objects = Chart.in(scratch).with("podZones: [a, b]").render();

        assertThat(setting(config(objects), "proglog-1", "zone")).isEqualTo("b");
        assertThat(config(objects).path("proglog-2.yaml").asString()).doesNotContain("zone");
        assertThat(template(objects).toString()).doesNotContain(Setting.ZONE.variable());
    }

    @Test
    void everyRuleAsksForTheJobThatTheMonitorGives() {
        ChartReferences objects =
                new ChartReferences(ChartValues.EVERYTHING.in(scratch).render(), SECRETS);

        String job =
                objects.all("ServiceMonitor")
                        .getFirst()
                        .at("/spec/endpoints/0/relabelings/0/replacement")
                        .asString();
        String rules = objects.all("PrometheusRule").getFirst().path("spec").toString();
        assertThat(Pattern.compile("job=\\\\\"([^\\\\]*)").matcher(rules).results())
                .isNotEmpty()
                .allSatisfy(found -> assertThat(found.group(1)).isEqualTo(job));
    }

    @Test
    void noVariableOfAServiceIsTakenForASetting() {
        JsonNode pod = template(ChartValues.DEFAULT.in(scratch).render()).path("spec");

        assertThat(pod.path("enableServiceLinks").asBoolean(true)).isFalse();
    }

    @Test
    void nothingRunsAsRootOrWritesToItsRoot() {
        JsonNode pod = template(ChartValues.DEFAULT.in(scratch).render()).path("spec");

        assertThat(pod.at("/securityContext/runAsNonRoot").asBoolean()).isTrue();
        JsonNode rights = pod.at("/containers/0/securityContext");
        assertThat(rights.path("readOnlyRootFilesystem").asBoolean()).isTrue();
        assertThat(rights.path("allowPrivilegeEscalation").asBoolean()).isFalse();
        assertThat(rights.at("/capabilities/drop/0").asString()).isEqualTo("ALL");
    }

    private static JsonNode template(List<ObjectNode> objects) {
        return new ChartReferences(objects, SECRETS)
                .all("StatefulSet")
                .getFirst()
                .at("/spec/template");
    }

    private static JsonNode config(List<ObjectNode> objects) {
        return new ChartReferences(objects, SECRETS).all("ConfigMap").getFirst().path("data");
    }

    private static String setting(JsonNode files, String pod, String key) {
        return Yaml.read(files.path(pod + ".yaml").asString()).path(key).asString();
    }
}
