package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.LogUnavailableException;
import proglog.consensus.ClusterNode;
import proglog.consensus.TestCluster;
import proglog.consensus.TestNode;
import proglog.storage.StorageListener;

/// One of several nodes is sick, and not dead.
@Tag("cluster")
final class SickNodeTest {

    private final Map<String, CompletableFuture<Void>> hangs = new ConcurrentHashMap<>();
    private final TestCluster cluster;

    SickNodeTest(@TempDir Path folder) {
        cluster =
                TestCluster.in(
                        folder,
                        JRaftConsensus::engine,
                        config -> config.withDisk(disk(config.self().name())));
        cluster.found("a", "b", "c");
        cluster.append("first");
    }

    // The log waits for its listener as for the sync itself.
    private StorageListener disk(String name) {
        return new StorageListener() {
            @Override
            public void synced(long bytes, long nanos) {
                hangs.getOrDefault(name, CompletableFuture.completedFuture(null)).join();
            }
        };
    }

    private void hang(String name) {
        hangs.put(name, new CompletableFuture<>());
    }

    private void thaw() {
        hangs.values().forEach(hang -> hang.complete(null));
    }

    @AfterEach
    void stop() {
        thaw();
        cluster.close();
    }

    @Test
    void aLeaderWhoseDiskHangsGivesWayAndGoesOnWithItsDisk() {
        TestNode sick = cluster.leader();
        hang(sick.node().name());
        cluster.append("during");

        Background.until(() -> sick.consensus().obstacle().isPresent() && !sick.leads());
        assertThat(sick.consensus().obstacle()).contains("the disk does not respond");
        cluster.append("without it");

        thaw();
        assertThat(cluster.agreeOn("without it")).containsExactly("first", "during", "without it");
        Background.until(() -> sick.consensus().obstacle().isEmpty());
        assertThat(sick.consensus().failure()).isNotDone();
    }

    @Test
    @Tag("long")
    void aNewNodeThatStoresNothingBlocksNoOtherChangeOfVoters() {
        ClusterNode added = cluster.start("d").node();
        hang("d");

        Throwable failure = TestNode.failure(cluster.leader().consensus().addVoter(added));

        assertThat(failure).isInstanceOf(LogUnavailableException.class);
        cluster.removeVoter(cluster.follower().node().name());
        assertThat(cluster.leader().consensus().nodes()).hasSize(2);
    }

    // A leader reads the last entry of a follower that is away, for each heartbeat.
    @Test
    @Tag("long")
    void aLeaderThatCannotReadAnEntryFailsWithItsCauseAndTheOthersGoOn() throws IOException {
        cluster.append("the last one");
        cluster.agreeOn("the last one");
        TestNode sick = cluster.leader();
        String away = cluster.follower().node().name();
        cluster.stop(away);
        damage(cluster.directory(sick.node().name()), "the last one");

        for (int round = 0;
                round < 5 && sick.leads();
                round++) { // past the cache of the last entries
            CompletableFuture<?>[] responses =
                    IntStream.range(0, 300)
                            .mapToObj(_ -> sick.propose("more"))
                            .toArray(CompletableFuture[]::new);
            TestNode.get(CompletableFuture.allOf(responses).exceptionally(_ -> null));
        }
        System.gc(); // the cache of read entries holds them weakly
        cluster.start(away);

        assertThat(TestNode.get(sick.consensus().failure())).contains(".store, position ");
        assertThat(cluster.directory(sick.node().name()).resolve("damage")).exists();
        Background.until(() -> !sick.leads());
        cluster.append("without it");
        assertThat(cluster.leader().machine().applied()).contains("the last one", "without it");
    }

    private static void damage(Path directory, String text) throws IOException {
        Path store = directory.resolve("log/00000000000000000001.store");
        byte[] bytes = Files.readAllBytes(store);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text)] ^= 1;
        Files.write(store, bytes, StandardOpenOption.WRITE);
    }
}
