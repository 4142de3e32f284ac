package proglog.consensus.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.consensus.CatchUpContract;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.ConsensusContract;
import proglog.consensus.Engine;
import proglog.consensus.MembershipContract;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ResizingContract;
import proglog.consensus.TestCluster;

/// The course's own Raft does what every engine must.
@Timeout(120)
@Tag("cluster")
@Tag("long")
final class CourseConsensusTest
        implements ConsensusContract, MembershipContract, CatchUpContract, ResizingContract {

    @Override
    public Engine engine(ConsensusConfig config, PeerNetwork network) {
        return CourseConsensus.engine(config, network);
    }

    @Test
    void refusesAnAgeLimitThatItWouldNotKeep(@TempDir Path folder) {
        try (TestCluster cluster =
                TestCluster.in(
                        folder,
                        this,
                        config -> config.withRetention(Long.MAX_VALUE, Duration.ofDays(90)))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.found("a"))
                    .withMessageContaining("use the engine jraft");
        }
    }

    @Test
    void continuesWhenItsDiskAcceptsWritesAgain(@TempDir Path folder) throws IOException {
        Path inTheWay = folder.resolve("node-a").resolve("vote-course.tmp");
        Path inside = Files.createDirectories(inTheWay.resolve("x"));
        try (TestCluster cluster = TestCluster.of(folder, this, "a")) {
            Consensus<Integer> a = cluster.node("a").consensus();
            Background.until(() -> a.obstacle().isPresent());
            assertThat(a.leadership().isSelf()).isFalse();

            Files.delete(inside);
            Files.delete(inTheWay);
            cluster.append("one");

            assertThat(cluster.agreeOn("one")).containsExactly("one");
            assertThat(a.obstacle()).isEmpty();
        }
    }
}
