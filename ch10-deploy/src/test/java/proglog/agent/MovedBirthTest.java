package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Engine;
import proglog.consensus.PeerNetwork;
import proglog.consensus.TestCluster;
import proglog.consensus.jraft.BlankFiles;
import proglog.consensus.jraft.JRaftGroups;
import proglog.consensus.jraft.NodeFiles;
import proglog.topics.StoppedTopics;

/// A local cluster gets new addresses after it has stopped during the birth of a partition. Only
/// the first leader has an entry.
@Tag("cluster")
final class MovedBirthTest {

    private final List<ConsensusConfig> nodes = new ArrayList<>();

    @BeforeEach
    void interruptTheBirth(@TempDir Path directory) throws IOException {
        try (TestCluster cluster =
                TestCluster.in(
                        directory,
                        MovedBirthTest::founder,
                        config -> config.withElectionTimeout(Duration.ofSeconds(20)))) {
            cluster.found("a", "b", "c");
            List<ClusterNode> founders =
                    List.of(
                            cluster.node("a").node(),
                            cluster.node("b").node(),
                            cluster.node("c").node());
            cluster.stop("b");
            cluster.stop("c");
            JRaftGroups.leadFirstTerm(cluster.node("a").consensus());
            Background.until(() -> !new BlankFiles(cluster.directory("a")).areAll());
            cluster.stop("a");

            for (ClusterNode founder : founders) {
                var node = ConsensusConfig.of(founder, directory.resolve("data-" + founder.name()));
                Path files = replica(node).directory();
                Files.createDirectories(files.resolveSibling(""));
                Files.move(cluster.directory(founder.name()), files);
                nodes.add(node);
            }
        }
    }

    private static Engine founder(ConsensusConfig config, PeerNetwork network) {
        try {
            new BlankFiles(Files.createDirectory(config.directory())).create();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return new JRaftGroups(config)
                .founder(config, network.group("born"), config.self().raftAddress());
    }

    @Test
    void aMoveCountsBlankFoundersTowardsTheMajority() throws IOException {
        StoppedTopics.move(nodes);

        assertThat(lastTerm(nodes.getFirst())).as("of the only voter").isGreaterThan(1);
        assertThat(lastTerm(nodes.getLast())).isZero();
    }

    @Test
    void aMoveDoesNotCountFoundersThatHaveLostTheirFiles() throws IOException {
        for (ConsensusConfig node : nodes.subList(1, 3)) {
            Files.move(replica(node).directory(), node.directory().resolve("lost"));
        }

        assertThatIOException()
                .isThrownBy(() -> StoppedTopics.move(nodes))
                .withMessageContaining("only 1 of 3 nodes have their data");
    }

    private static ConsensusConfig replica(ConsensusConfig node) {
        return new StoppedTopics(node).replica(1);
    }

    private static long lastTerm(ConsensusConfig node) throws IOException {
        ConsensusConfig replica = replica(node);
        return new NodeFiles(replica.directory()).lastEntry(replica).term();
    }
}
