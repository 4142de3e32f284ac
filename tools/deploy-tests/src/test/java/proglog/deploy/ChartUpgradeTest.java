package proglog.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// From one revision of a release to another, and back.
final class ChartUpgradeTest {

    @TempDir private Path scratch;

    /// So an upgrade repairs a failed installation, and a rollback to it gives no node the right to
    /// bootstrap again.
    @Test
    void anInstallationSaysNothingThatAnUpgradeDoesNot() {
        String tokens = "tokensSecretName: tokens"; // without a cluster, the chart's are random
        List<ObjectNode> installed = Chart.in(scratch.resolve("a")).with(tokens).render();

        assertThat(Chart.in(scratch.resolve("b")).with(tokens).asUpgrade().render())
                .isEqualTo(installed);
    }

    @Test
    void nodeZeroMayBeginAClusterWhenAllAreThere() {
        List<ObjectNode> objects = rendered("replicaCount: 5");

        assertThat(settings(objects, 0).path("bootstrap").asBoolean()).isTrue();
        assertThat(settings(objects, 0).path("bootstrap-expect").asInt()).isEqualTo(5);
        assertThat(settings(objects, 1).has("bootstrap")).isFalse();
    }

    @Test
    void nodeZeroBootstrapsOnlyIfAllowed() {
        JsonNode settings = settings(rendered("bootstrap: false"), 0);

        assertThat(settings.path("bootstrap").asBoolean(true)).isFalse();
    }

    /// It has to be ready before the others are started, so it cannot wait for them.
    @Test
    void inOrderNodeZeroMayBeginAClusterInTheFirstInstallationOnly() {
        String inOrder = "podManagementPolicy: OrderedReady";
        Chart upgrade = Chart.in(scratch.resolve("upgrade")).asUpgrade().with(inOrder);

        JsonNode first = settings(rendered(inOrder), 0);

        assertThat(first.path("bootstrap").asBoolean()).isTrue();
        assertThat(first.path("bootstrap-expect").asInt()).isOne();
        assertThat(settings(upgrade.render(), 0).path("bootstrap").asBoolean(true)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "replicaCount: 5",
                "bootstrap: false",
                "acl: {policy: 'p, root, *, consume'}",
                "serviceMonitor: {enabled: true}"
            })
    void startsNoPodAgainThatReadsNothingElseThan(String change) {
        String before = "acl: {policy: 'p, root, *, produce'}";

        assertThat(template(rendered(before, change))).isEqualTo(template(rendered(before)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "config: {election-timeout: 2s}",
                "clusterId: another",
                "podZones: [a, b, c]",
                "clusterDomain: example.org",
                "console: {host: ''}",
                "perPodService: {enabled: true, domain: example.org}"
            })
    void startsPodsAgainWhenTheyWouldReadSomethingElse(String change) {
        assertThat(template(rendered(change))).isNotEqualTo(template(rendered()));
    }

    @Test
    void startsNoPodAgainForTheZonesOfNewPods() {
        assertThat(template(rendered("replicaCount: 4", "podZones: [a, b, c, a]")))
                .isEqualTo(template(rendered("podZones: [a, b, c]")));
    }

    /// The fields of a StatefulSet that Kubernetes does not allow to change.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "replicaCount: 5",
                "config: {election-timeout: 2s}",
                "image: {tag: '2'}",
                "podLabels: {a: b}",
                "zones: 3"
            })
    void changesNothingThatCannotBeChanged(String change) {
        JsonNode before = spec(rendered());
        JsonNode after = spec(rendered(change));

        assertThat(
                        List.of(
                                "serviceName",
                                "podManagementPolicy",
                                "selector",
                                "volumeClaimTemplates"))
                .allSatisfy(field -> assertThat(after.path(field)).isEqualTo(before.path(field)));
    }

    private int renderings;

    private List<ObjectNode> rendered(String... values) {
        Chart chart = Chart.in(scratch.resolve("rendering-" + renderings++));
        for (String some : values) {
            chart.with(some);
        }
        return chart.render();
    }

    private static JsonNode spec(List<ObjectNode> objects) {
        return new ChartReferences(objects, Map.of()).all("StatefulSet").getFirst().path("spec");
    }

    private static JsonNode template(List<ObjectNode> objects) {
        return spec(objects).path("template");
    }

    private static JsonNode settings(List<ObjectNode> objects, int ordinal) {
        JsonNode files =
                new ChartReferences(objects, Map.of()).all("ConfigMap").getFirst().path("data");
        return Yaml.read(files.path("proglog-%s.yaml".formatted(ordinal)).asString());
    }
}
