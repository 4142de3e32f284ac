package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.consensus.ClusterNode;
import proglog.consensus.jraft.log.EntryCodec;
import proglog.consensus.jraft.log.Logs;
import proglog.consensus.jraft.log.RaftLog;

final class OnlyVoterTest {

    private static final ClusterNode BEFORE = new ClusterNode("a", "127.0.0.1:1", "127.0.0.1:2");
    private static final ClusterNode NOW = new ClusterNode("a", "127.0.0.1:3", "127.0.0.1:4");

    private final Path directory;

    OnlyVoterTest(@TempDir Path directory) {
        this.directory = directory;
    }

    /// The voters after the node has moved from `BEFORE` to `NOW`.
    private List<String> votersAfterTheMove(String voters) throws IOException {
        try (RaftLog log = Logs.open(directory)) {
            log.append(List.of(Logs.configuration(1, 1, voters)));
            Logs.append(log, 1, 10);
            StableStore votes = StableStore.open(directory);
            new OnlyVoter(log, votes, BEFORE).move(directory, Optional.empty());
            assertThat(log.nextIndex()).isEqualTo(12);

            new OnlyVoter(log, votes, NOW).move(directory, Optional.empty());
            long end = log.nextIndex();
            new OnlyVoter(log, votes, NOW).move(directory, Optional.empty());

            assertThat(log.nextIndex()).isEqualTo(end);
            return EntryCodec.configuration(log.configurations().getLast())
                    .getConf()
                    .getPeers()
                    .stream()
                    .map(PeerId::toString)
                    .toList();
        }
    }

    @Test
    void updatesItsOwnAddress() throws IOException {
        assertThat(votersAfterTheMove("127.0.0.1:1")).containsExactly("127.0.0.1:3");
    }

    @Test
    void keepsTheAddressOfAnotherVoter() throws IOException {
        assertThat(votersAfterTheMove("127.0.0.1:9")).containsExactly("127.0.0.1:9");
    }

    @Test
    void leavesItToTheLeaderOfSeveralVoters() throws IOException {
        assertThat(votersAfterTheMove("127.0.0.1:1,127.0.0.1:9"))
                .containsExactly("127.0.0.1:1", "127.0.0.1:9");
    }
}
