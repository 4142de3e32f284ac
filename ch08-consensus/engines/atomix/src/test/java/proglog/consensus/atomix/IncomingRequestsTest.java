package proglog.consensus.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.DefaultRaftMember;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.protocol.VoteResponse;
import io.atomix.protocols.raft.storage.log.entry.ConfigurationEntry;
import io.atomix.protocols.raft.storage.log.entry.InitializeEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.PeerNetwork;
import proglog.consensus.TestCertificates;

/// What a follower commits, and how it votes. The test plays the other nodes.
@Tag("cluster")
final class IncomingRequestsTest {

    @TempDir private Path folder;

    @Test
    void aHeartbeatWithoutThePreviousTermCommitsNothing() throws Exception {
        TestCertificates certificates = TestCertificates.make(folder.resolve("certs"));
        List<ClusterNode> founders =
                List.of(TestCluster.node("a"), TestCluster.node("b"), TestCluster.node("c"));
        ConsensusConfig config =
                ConsensusConfig.of(founders.getFirst(), folder.resolve("a")).withFounders(founders);
        String leader = founders.getLast().raftAddress();
        try (TestNode node =
                        TestNode.start(
                                config, certificates, JournalDisk.LOCAL, UnaryOperator.identity());
                PeerNetwork network = certificates.network("test")) {
            AtomixRpc rpc = new AtomixRpc(network);

            assertThat(ask(rpc, node, request(leader, 1, 0, 0, 3, 0)).succeeded()).isTrue();
            assertThat(ask(rpc, node, request(leader, 2, 3, 0, 0, 3)).succeeded()).isTrue();
            assertThat(node.raft().getCommitIndex()).isZero();
            assertThat(ask(rpc, node, request(leader, 2, 3, 1, 0, 3)).succeeded()).isTrue();
            assertThat(node.raft().getCommitIndex()).isEqualTo(3);
        }
    }

    // Its leader stopped, or it did, before it had stored that it has a vote: only the leader's log
    // says so, and no other node can be elected.
    @Test
    void votesForTheLeaderThatHasJustGivenItItsVote() throws Exception {
        TestCertificates certificates = TestCertificates.make(folder.resolve("certs"));
        ClusterNode leader = TestCluster.node("a");
        ClusterNode newcomer = TestCluster.node("b");
        ConsensusConfig config =
                ConsensusConfig.of(newcomer, folder.resolve("b"))
                        .withElectionTimeout(Duration.ofMillis(100));
        try (TestNode node =
                        TestNode.start(
                                config, certificates, JournalDisk.LOCAL, UnaryOperator.identity());
                PeerNetwork network = certificates.network("test")) {
            AtomixRpc rpc = new AtomixRpc(network);
            assertThat(accepts(rpc, node, leader)).isFalse();
            assertThat(votes(rpc, node, leader, 1)).isFalse();

            ask(rpc, node, request(leader.raftAddress(), 2, 0, 0, members(leader, newcomer), 1));
            Background.until(() -> accepts(rpc, node, leader));

            assertThat(votes(rpc, node, leader, 3)).isTrue();
            assertThat(votes(rpc, node, leader, 3)).isTrue();
            assertThat(votes(rpc, node, TestCluster.node("c"), 3)).isFalse();
        }
    }

    private static List<RaftLogEntry> members(ClusterNode leader, ClusterNode newcomer) {
        return List.of(
                new ConfigurationEntry(
                        2,
                        1,
                        new ArrayList<>(
                                List.of(
                                        member(leader, RaftMember.Type.ACTIVE),
                                        member(newcomer, RaftMember.Type.PROMOTABLE)))));
    }

    private static RaftMember member(ClusterNode node, RaftMember.Type type) {
        return new DefaultRaftMember(
                MemberId.from(node.raftAddress()), type, Instant.ofEpochMilli(1));
    }

    private boolean accepts(AtomixRpc rpc, TestNode node, ClusterNode candidate) {
        PollRequest request =
                PollRequest.builder()
                        .withTerm(2)
                        .withCandidate(MemberId.from(candidate.raftAddress()))
                        .withLastLogIndex(2)
                        .withLastLogTerm(2)
                        .build();
        return ask(rpc, node, AtomixRpc.Method.POLL, request, PollResponse.class).accepted();
    }

    private boolean votes(AtomixRpc rpc, TestNode node, ClusterNode candidate, long term) {
        VoteRequest request =
                VoteRequest.builder()
                        .withTerm(term)
                        .withCandidate(MemberId.from(candidate.raftAddress()))
                        .withLastLogIndex(2)
                        .withLastLogTerm(2)
                        .build();
        return ask(rpc, node, AtomixRpc.Method.VOTE, request, VoteResponse.class).voted();
    }

    private AppendResponse ask(AtomixRpc rpc, TestNode node, AppendRequest request) {
        return ask(rpc, node, AtomixRpc.Method.APPEND, request, AppendResponse.class);
    }

    private <A> A ask(
            AtomixRpc rpc,
            TestNode node,
            AtomixRpc.Method method,
            Object request,
            Class<A> answer) {
        return rpc.call(
                        node.node().raftAddress(),
                        method,
                        RaftMessaging.SERIALIZER.encode(request),
                        Duration.ofSeconds(10))
                .thenApply(bytes -> answer.cast(RaftMessaging.SERIALIZER.<Object>decode(bytes)))
                .join();
    }

    private static AppendRequest request(
            String leader, long term, long last, long lastTerm, int entries, long committed) {
        return request(
                leader,
                term,
                last,
                lastTerm,
                Collections.nCopies(entries, new InitializeEntry(term, 0)),
                committed);
    }

    private static AppendRequest request(
            String leader,
            long term,
            long last,
            long lastTerm,
            List<RaftLogEntry> entries,
            long committed) {
        return AppendRequest.builder()
                .withTerm(term)
                .withLeader(MemberId.from(leader))
                .withPrevLogIndex(last)
                .withPrevLogTerm(lastTerm)
                .withEntries(new ArrayList<>(entries))
                .withCommitIndex(committed)
                .build();
    }
}
