package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.kafka.network.UsersFile;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.ListLogsRequest;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.NodeNote;
import proglog.storage.DurableFiles;

/// A node joins without the files and settings of the first one.
final class DifferingNodeTest {

    @Test
    @Tag("cluster")
    @Tag("long")
    void isNamedByAllNodesUntilItHasTheSameFiles(@TempDir Path folder) throws IOException {
        try (TestAgents agents = TestAgents.in(folder)) {
            var _ = new TestKafka(agents, List.of("old", "new"));
            String supplied =
                    Files.readString(Path.of(agents.settings("old").get(Setting.ACL_POLICY_FILE)));
            String policy = supplied + "p, app, logs/orders, produce\n";
            String users = UsersFile.create().with("app", "secret").text();
            Path acl = acl(agents, "new", folder, supplied);
            DurableFiles.replace(acl(agents, "old", folder, policy).resolve(UsersFile.NAME), users);
            agents.settings("new").put(Setting.RETAIN_AGE, "1h");
            agents.settings("old").put(Setting.ZONE, "east");
            agents.start("old");
            agents.start("new");

            for (String node : List.of("old", "new")) {
                Background.until(() ->
                        agents.admin(node, "/console/notes")
                                .body()
                                .contains("users file is missing on new"));
            }
            assertThat(agents.admin("new", "/metrics").body().lines())
                    .filteredOn(line -> line.matches("proglog_config_differs.* 1.0"))
                    .map(line -> line.split("\"", 3)[1])
                    .containsExactlyInAnyOrder("ACL policy file", "users file", "retain-age");

            DurableFiles.replace(acl.resolve("policy.csv"), "# a copy\n" + policy);
            DurableFiles.replace(acl.resolve(UsersFile.NAME), users);
            try (Proglog root = agents.connect("root")) {
                Background.until(() -> differences(root).size() == 1);
                assertThat(differences(root).getFirst())
                        .startsWith("retain-age is 1h on new, but 0s on old");
            }
            Background.until(
                    () -> agents.admin("old", "/console/notes").body().contains("zone_missing"));
            assertThat(agents.admin("old", "/metrics").body()).contains("\"zone_missing\"} 0.0");
        }
    }

    private static Path acl(TestAgents agents, String node, Path folder, String policy)
            throws IOException {
        Path acl = Files.createDirectory(folder.resolve("acl-" + node));
        Path file = Files.writeString(acl.resolve("policy.csv"), policy);
        agents.settings(node).put(Setting.ACL_POLICY_FILE, file.toString());
        return acl;
    }

    private static List<String> differences(Proglog client) {
        return LogsGrpc.newBlockingStub(client.channel())
                .listLogs(ListLogsRequest.newBuilder().setOnlyFormats(true).build())
                .getNotesList()
                .stream()
                .map(NodeNote::getDifferencesList)
                .flatMap(List::stream)
                .toList();
    }

    @Test
    void theSpellingOfAValueDoesNotCount() {
        assertThat(common(Map.of(Setting.RETAIN_AGE, "60m", Setting.RETAIN_BYTES, "1048576")))
                .isEqualTo(common(Map.of(Setting.RETAIN_AGE, "1h", Setting.RETAIN_BYTES, "1MiB")))
                .containsEntry("retain-bytes", "1MiB");
    }

    @Test
    void theOrderOfTheSettingsUnderKafkasNamesDoesNotCount() {
        assertThat(
                        common(
                                Map.of(
                                        Setting.KAFKA_SETTINGS,
                                        "num.partitions=3, log.cleanup.policy=compact,delete")))
                .containsEntry(
                        "kafka-settings", "log.cleanup.policy=compact,delete,num.partitions=3");
    }

    @Test
    void onlyThePresenceOfKafkasPortCounts() {
        assertThat(common(Map.of(Setting.KAFKA_PORT, "9092")))
                .isEqualTo(common(Map.of(Setting.KAFKA_PORT, "9093")))
                .containsEntry("kafka-plaintext", "false");
        assertThat(common(Map.of())).containsEntry("kafka-port", "not set");
    }

    @Test
    void theLongestTransactionTimeoutCounts() {
        assertThat(
                        common(
                                Map.of(
                                        Setting.KAFKA_PORT,
                                        "9092",
                                        Setting.TRANSACTION_MAX_TIMEOUT,
                                        "900s")))
                .containsEntry("transaction-max-timeout", "15m");
    }

    @Test
    void theRetentionOfOffsetsCountsButIsNotComparedWithTheDefaultOfEarlierVersions() {
        assertThat(common(Map.of(Setting.KAFKA_PORT, "9092", Setting.OFFSETS_RETENTION, "1h")))
                .containsEntry("offsets-retention in minutes", "60");
        assertThat(common(Map.of(Setting.KAFKA_PORT, "9092")))
                .containsEntry("offsets-retention in minutes", "not set")
                .doesNotContainKey("offsets-retention");
    }

    private static Map<String, String> common(Map<Setting, String> flags) {
        return CommonSettings.of(AgentConfig.of(Configuration.withoutFile(flags, Map.of())));
    }
}
