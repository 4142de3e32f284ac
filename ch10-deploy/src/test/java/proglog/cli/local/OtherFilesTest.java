package proglog.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.cli.TestCli;
import proglog.cli.node.ClusterPlan;
import proglog.cli.node.LocalClusters;

/// What `up` and `down --delete` do with files that Proglog has not made.
final class OtherFilesTest {

    private final Path scratch;
    private final TestCli cli;
    private final Path cluster;

    OtherFilesTest(@TempDir Path scratch) throws IOException {
        this.scratch = scratch;
        this.cli = TestCli.withQuickNodes(scratch);
        this.cluster = cli.directory().path();
    }

    @AfterEach
    void stop() {
        cli.close();
    }

    private void put(String... names) throws IOException {
        for (String name : names) {
            Files.createDirectories(cluster.resolve(name).resolveSibling(""));
            Files.writeString(cluster.resolve(name), "text");
        }
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(cluster)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> cluster.relativize(file).toString().replace('\\', '/'))
                    .toList();
        }
    }

    private String succeed(String... words) {
        TestCli.Result result = cli.run(words);
        assertThat(result.exitCode()).as(result.printed()).isZero();
        return result.printed();
    }

    private void makeStoppedCluster() throws IOException {
        ClusterPlan plan = LocalClusters.plan(2, cli.port());
        cli.directory().write(plan);
        cli.directory().writeSettings(plan);
        succeed("certs", "--dir", cli.directory().certificates().toString());
        new KafkaClientFiles(cli.directory(), plan).write();
        put("node-0/data/log/0.store", "node-1/log", "acl/policy.csv", "console-token");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "project/thesis.txt",
                ".git/HEAD",
                "cluster.properties",
                "certs/ca.pem",
                "node-0/data/table",
                "node-0/pid",
                "lock"
            })
    void aDirectoryWithoutAClusterIsNeitherDeletedNorTaken(String name) throws IOException {
        put(name);

        assertThat(succeed("down", "--delete")).isEqualTo("no cluster in %s\n".formatted(cluster));
        TestCli.Result up = cli.run("up", "1");

        assertThat(up.exitCode()).isOne();
        assertThat(up.printed()).contains("other files", "PROGLOG_CLUSTER_DIR");
        assertThat(files()).containsExactly(name);
        assertThat(cluster.resolve(name)).hasContent("text");
    }

    @Test
    void onlyTheLockOutlastsACluster() throws IOException {
        makeStoppedCluster();
        String certs = "--dir=" + cli.directory().certificates();
        succeed("certs", "client", "billing", certs);
        succeed("certs", "browser", "billing", certs);
        succeed("certs", "node", "a", certs);

        assertThat(succeed("down", "--delete")).endsWith("; deleted %s\n".formatted(cluster));

        assertThat(cluster.toFile().list()).containsExactly("lock");
    }

    @Test
    void otherFilesOutlastAClusterWhereverTheyLie() throws IOException {
        makeStoppedCluster();
        succeed("certs", "--dir", scratch.resolve("other").toString());
        Files.copy(scratch.resolve("other/root.pem"), cluster.resolve("certs/kafka.pem"));
        put("notes.txt", "node-0/heap.hprof", "acl/draft.csv", "certs/kafka-key.pem", "kcat.conf");

        assertThat(succeed("down", "--delete"))
                .endsWith("has not made: acl, certs, kcat.conf, node-0, notes.txt\n");

        assertThat(files())
                .containsExactlyInAnyOrder(
                        "notes.txt",
                        "node-0/heap.hprof",
                        "acl/draft.csv",
                        "certs/kafka.pem",
                        "certs/kafka-key.pem",
                        "kcat.conf",
                        "lock",
                        ".proglog-cluster");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS) // a link needs a privilege there
    void certificatesBehindALinkStay() throws IOException {
        cli.directory().write(LocalClusters.plan(1, cli.port()));
        Path own = scratch.resolve("own");
        succeed("certs", "--dir", own.toString());
        Files.createSymbolicLink(cli.directory().certificates(), own);

        succeed("down", "--delete");

        assertThat(own.resolve("ca-key.pem")).exists();
    }

    @Test
    void aClusterWithoutAMarkerIsKnownByItsNodesEvenIfItsPlanIsCorrupt() throws IOException {
        makeStoppedCluster();
        Files.delete(cluster.resolve(".proglog-cluster"));
        put("cluster.properties");

        succeed("down", "--delete");

        assertThat(files()).containsExactly("lock");
    }

    @Test
    @Tag("long")
    void aBackupBesideTheNodesOutlastsThemAndIsRestoredThere() {
        String backup = cluster.resolve("monday.backup.gz").toString();
        succeed("up", "1");
        var pencils = new ByteArrayInputStream("pencils\n".getBytes(StandardCharsets.UTF_8));
        assertThat(cli.run(pencils, "produce").exitCode()).isZero();
        succeed("backup", "--to", backup);

        assertThat(succeed("down", "--delete")).endsWith("has not made: monday.backup.gz\n");
        succeed("up", "1", "--restore", backup);

        assertThat(cli.run("consume").records()).isEqualTo("pencils\n");
    }
}
