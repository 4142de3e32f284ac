package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.consensus.TestCluster;
import proglog.consensus.TestNode;

final class JRaftSnapshotStorageTest {

    @Test
    void aSnapshotContainsTheCommandThatWasJustAcknowledged(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, JRaftConsensus::engine, "a")) {
            TestNode a = cluster.leader();
            for (int i = 0; i < 5; i++) {
                long before = a.consensus().stats().snapshotIndex();

                TestNode.get(a.propose("text " + i).thenCompose(_ -> a.consensus().snapshot()));

                assertThat(a.consensus().stats().snapshotIndex()).isGreaterThan(before);
            }
        }
    }

    @Test
    void anObstructedSnapshotIsTriedAgain(@TempDir Path folder) throws IOException {
        try (TestCluster cluster = TestCluster.of(folder, JRaftConsensus::engine, "a")) {
            cluster.append("one");
            TestNode a = cluster.leader();
            Path inTheWay = cluster.directory("a").resolve("snapshots").resolve("temp");
            Files.createFile(inTheWay);

            CompletableFuture<Void> taken = a.consensus().snapshot();
            TestNode.get(a.propose("two"));
            Files.delete(inTheWay);

            TestNode.get(taken);
            assertThat(a.leads()).isTrue();
            assertThat(a.consensus().stats().snapshotIndex()).isPositive();
        }
    }

    @Test
    void aSnapshotThatCannotBeRenamedIsTriedAgain(@TempDir Path folder) throws IOException {
        try (TestCluster cluster = TestCluster.of(folder, JRaftConsensus::engine, "a")) {
            cluster.append("one");
            TestNode a = cluster.leader();
            TestNode.get(a.consensus().snapshot());
            TestNode.get(a.propose("two"));
            long next = a.consensus().stats().snapshotIndex() + 1;
            Path place = cluster.directory("a").resolve("snapshots").resolve("snapshot_" + next);
            Files.createFile(place);

            CompletableFuture<Void> taken = a.consensus().snapshot();
            TestNode.get(a.consensus().barrier());
            Files.delete(place);

            TestNode.get(taken);
            assertThat(a.leads()).isTrue();
        }
    }
}
