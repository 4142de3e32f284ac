package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.consensus.CatchUpContract;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.ConsensusContract;
import proglog.consensus.Engine;
import proglog.consensus.MembershipContract;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ResizingContract;
import proglog.consensus.TestCluster;
import proglog.consensus.TestNode;
import proglog.consensus.Traffic;

/// The default engine does what every engine must.
@Tag("cluster")
final class JRaftConsensusTest
        implements ConsensusContract, MembershipContract, CatchUpContract, ResizingContract {

    @Override
    public Engine engine(ConsensusConfig config, PeerNetwork network) {
        return JRaftConsensus.engine(config, network);
    }

    @Test
    void entriesTakeLinksAndAFollowerThatReadsNoneHoldsNobodyUp(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            Traffic follower = cluster.traffic(cluster.follower().node().name());
            AtomicInteger texts = new AtomicInteger();
            Background.until(() -> {
                cluster.append("text " + texts.incrementAndGet());
                return follower.linkedBytes() > 0;
            });

            follower.stopAfter(0);
            for (int i = 0; i < 24; i++) { // far more than the sockets hold
                cluster.append(i + "x".repeat(1 << 20));
            }
            cluster.append("last");
            follower.resume();

            assertThat(cluster.agreeOn("last")).hasSize(texts.get() + 25);
            assertThat(Thread.getAllStackTraces().keySet())
                    .extracting(Thread::getName)
                    .as("GroupThreads knows the task of JRaft that sends")
                    .anyMatch(name -> name.startsWith("raft-sender-"));
        }
    }

    @Test
    void aBarrierStartsNoTimerThread(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a")) {
            cluster.append("text");

            TestNode.get(cluster.leader().consensus().barrier());

            assertThat(Thread.getAllStackTraces().keySet())
                    .extracting(Thread::getName)
                    .noneMatch(name -> name.startsWith("read-index"));
        }
    }
}
