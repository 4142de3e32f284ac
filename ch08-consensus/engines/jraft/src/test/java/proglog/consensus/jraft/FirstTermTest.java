package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Engine;
import proglog.consensus.PeerNetwork;
import proglog.consensus.TestCluster;
import proglog.consensus.TestNode;
import proglog.consensus.jraft.internals.LockedNode;
import proglog.consensus.jraft.rpc.JRaftOptions;

/// A group that is born with a leader. No election timer ends during a test.
@Tag("cluster")
final class FirstTermTest {

    private static final String GROUP = "born";

    private final TestCluster cluster;

    FirstTermTest(@TempDir Path folder) {
        cluster =
                TestCluster.in(
                        folder,
                        FirstTermTest::engine,
                        config -> config.withElectionTimeout(Duration.ofSeconds(20)));
    }

    private static Engine engine(ConsensusConfig config, PeerNetwork network) {
        try {
            if (Files.notExists(config.directory())) {
                new BlankFiles(Files.createDirectory(config.directory())).create();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return new JRaftGroups(config)
                .founder(config, network.group(GROUP), config.self().raftAddress());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static LockedNode raft(TestNode member) {
        return (LockedNode) NodeManager.getInstance().get(GROUP, JRaftOptions.peer(member.node()));
    }

    private static boolean grants(TestNode voter, TestNode candidate, long term, long lastIndex) {
        var request =
                RequestVoteRequest.newBuilder()
                        .setGroupId(GROUP)
                        .setServerId(candidate.node().raftAddress())
                        .setPeerId(voter.node().raftAddress())
                        .setPreVote(false)
                        .setTerm(term)
                        .setLastLogTerm(Math.min(lastIndex, 1))
                        .setLastLogIndex(lastIndex);
        return ((RequestVoteResponse) raft(voter).handleRequestVoteRequest(request.build()))
                .getGranted();
    }

    private TestNode restart(String name) {
        cluster.stop(name);
        return cluster.start(name);
    }

    private void lead(TestNode member) {
        JRaftGroups.leadFirstTerm(member.consensus());
        Background.until(member::leads);
        TestNode.get(member.propose("first"));
        cluster.nodes().forEach(one -> Background.until(() -> !one.machine().applied().isEmpty()));
    }

    @Test
    void theFirstLeaderNeedsNoVoteAndNoMemberStoresWhatItsOwnerKnows() {
        cluster.found("a", "b", "c");
        assertThat(new BlankFiles(cluster.directory("b")).areComplete()).isTrue();

        lead(cluster.node("a"));

        for (String name : List.of("a", "b", "c")) {
            Path directory = cluster.directory(name);
            assertThat(JRaftGroups.term(cluster.node(name).consensus())).isEqualTo(1);
            assertThat(JRaftGroups.lastIndex(cluster.node(name).consensus())).isEqualTo(3);
            assertThat(directory.resolve("vote")).isEmptyFile();
            assertThat(directory.toFile().list()).doesNotContain("node", "address");
            assertThat(new BlankFiles(directory).areAll()).isFalse();
        }
    }

    @Test
    void noMemberVotesInTermOneAndNoneWithAnEntryLeadsIt() {
        cluster.found("a", "b", "c");
        assertThat(grants(cluster.node("b"), cluster.node("c"), 1, 0)).isFalse();
        lead(cluster.node("a"));

        for (TestNode member : Stream.of("a", "b").map(this::restart).toList()) {
            JRaftGroups.leadFirstTerm(member.consensus());
            assertThat(raft(member).isLeader()).isFalse();
            assertThat(grants(member, cluster.node("c"), 1, 3)).isFalse();
        }
    }

    @Test
    void aMemberThatHasLeftTermOneDoesNotLeadIt() {
        cluster.found("a", "b", "c");
        assertThat(grants(cluster.node("a"), cluster.node("b"), 2, 0)).isTrue();

        JRaftGroups.leadFirstTerm(cluster.node("a").consensus());

        assertThat(raft(cluster.node("a")).isLeader()).isFalse();
    }

    // The term and the vote share a write, which must hold only a vote that Raft allows.
    @Test
    void aRejectedCandidateIsRejectedAfterARestartAndAVoteIsKept() {
        cluster.found("a", "b", "c");
        lead(cluster.node("a"));

        assertThat(grants(cluster.node("b"), cluster.node("c"), 2, 2)).isFalse();
        assertThat(grants(restart("b"), cluster.node("c"), 2, 2)).isFalse();
        assertThat(grants(cluster.node("b"), cluster.node("c"), 3, 3)).isTrue();

        assertThat(grants(restart("b"), cluster.node("a"), 3, 3)).isFalse();
        assertThat(grants(cluster.node("b"), cluster.node("c"), 3, 3)).isTrue();
    }

    @Test
    void theOnlyFounderLeadsTermOneOnce() {
        cluster.found("a");
        Background.until(cluster.node("a")::leads);
        assertThat(cluster.node("a").consensus().leadership().term()).isEqualTo(1);
        assertThat(cluster.directory("a").resolve("vote")).isEmptyFile();

        Background.until(restart("a")::leads);

        assertThat(cluster.node("a").consensus().leadership().term()).isEqualTo(2);
    }
}
