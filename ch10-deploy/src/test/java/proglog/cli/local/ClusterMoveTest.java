package proglog.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import proglog.cli.TestCli;
import proglog.cli.node.ClusterDirectory;
import proglog.cli.node.LocalClusters;
import proglog.storage.PortableFiles;

/// A cluster that an earlier version has made in a checkout's `target/cluster`.
final class ClusterMoveTest {

    private final TestCli cli;
    private final ClusterDirectory former;
    private final ClusterDirectory usual;

    ClusterMoveTest(@TempDir Path scratch) throws IOException {
        cli = TestCli.withQuickNodes(scratch).with("PROGLOG_CLUSTER_DIR", "");
        former = new ClusterDirectory(cli.context().home().resolve("target/cluster"));
        usual = new ClusterDirectory(cli.context().home().resolve("local-cluster"));
    }

    @AfterEach
    void stop() {
        cli.close();
    }

    private TestCli naming(ClusterDirectory directory) {
        return cli.with("PROGLOG_CLUSTER_DIR", directory.path().toString());
    }

    @Test
    @Tag("long")
    void isUsedWhileItRunsAndMovesWithItsRecordsWhenItStops() throws IOException {
        assertThat(naming(former).run("up", "1").exitCode()).isZero();
        Files.delete(former.path().resolve(".proglog-cluster"));
        var pencils = new ByteArrayInputStream("pencils\n".getBytes(StandardCharsets.UTF_8));
        assertThat(cli.run(pencils, "produce").exitCode()).isZero();
        assertThat(cli.run("up").printed()).startsWith("1 node is up already");
        assertThat(usual.path()).doesNotExist();

        assertThat(cli.run("down").printed()).endsWith("stays in %s\n".formatted(usual.path()));

        if (!OS.WINDOWS.isCurrentOs()) {
            assertThat(former.certificates().resolve("ca.pem")).exists();
        }
        PortableFiles.deleteTree(former.path().resolveSibling(""));
        assertThat(usual.kcatSettings()).content().contains(usual.certificates().toString());
        assertThat(cli.run("start", "0").exitCode()).isZero();
        assertThat(cli.run("consume").records()).isEqualTo("pencils\n");
    }

    @Test
    void movesAtUpIfItIsStopped() throws IOException {
        former.write(LocalClusters.plan(3, cli.port()));
        Files.createFile(Files.createDirectory(usual.path()).resolve("lock"));

        assertThat(cli.run("up", "1").printed())
                .contains("moved the cluster", usual.path() + " has a cluster of 3 nodes");

        assertThat(usual.nodes().getLast().settings())
                .content()
                .contains(usual.path().toString())
                .doesNotContain(former.path().toString());
    }

    @Test
    void staysInUseIfItsNewPlaceIsTaken() throws IOException {
        former.write(LocalClusters.plan(1, cli.port()));
        Path notes = Files.createFile(Files.createDirectory(usual.path()).resolve("notes"));

        assertThat(cli.run("down").printed())
                .contains("cannot move")
                .endsWith("stays in %s\n".formatted(former.path()));
        assertThat(notes).exists();
    }

    @Test
    void staysIfTheVariableNamesIt() throws IOException {
        former.write(LocalClusters.plan(1, cli.port()));

        assertThat(naming(former).run("down").exitCode()).isZero();

        assertThat(usual.path()).doesNotExist();
    }

    @Test
    void isDeletedWhereItLies() throws IOException {
        former.write(LocalClusters.plan(1, cli.port()));

        assertThat(cli.run("down", "--delete").printed())
                .endsWith("deleted %s\n".formatted(former.path()));

        assertThat(cli.context().clusterDirectory()).isEqualTo(usual.path());
    }
}
