package proglog.consensus.atomix;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.ConsensusContract;
import proglog.consensus.Engine;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ResizingContract;
import proglog.consensus.TestCertificates;

/// The second engine does what every engine must.
@Tag("cluster")
@Tag("long")
final class AtomixConsensusTest implements ConsensusContract, ResizingContract {

    @Override
    public Engine engine(ConsensusConfig config, PeerNetwork network) {
        return AtomixConsensus.engine(config, network);
    }

    @Override
    public List<String> voters() {
        return List.of("a", "b", "c");
    }

    @Test
    void refusesToForgetRecords(@TempDir Path folder) throws IOException {
        ClusterNode self = new ClusterNode("a", "127.0.0.1:1", "127.0.0.1:2");
        ConsensusConfig config =
                ConsensusConfig.of(self, folder).withRetention(Long.MAX_VALUE, Duration.ofHours(1));

        try (PeerNetwork network = TestCertificates.make(folder).network("ours")) {
            assertThatThrownBy(() -> engine(config, network))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("the engine atomix keeps all records");
        }
    }
}
