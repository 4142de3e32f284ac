package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Engine;
import proglog.consensus.ListMachine;
import proglog.consensus.PeerNetwork;
import proglog.consensus.TestCluster;
import proglog.consensus.TestNode;
import proglog.consensus.jraft.internals.Fields;
import proglog.consensus.jraft.internals.LockedNode;
import proglog.consensus.jraft.internals.PrivateMember;
import proglog.consensus.jraft.rpc.GroupResources;
import proglog.consensus.jraft.rpc.JRaftOptions;
import proglog.consensus.jraft.rpc.SentBatches;
import proglog.consensus.jraft.threads.Quiescence;

/// Several groups on three nodes. The node `a` leads them, and `c` has no control streams, as in an
/// earlier version.
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class JRaftGroupsTest {

    private static final int GROUPS = 8;

    private final List<List<TestNode>> groups =
            Stream.<List<TestNode>>generate(ArrayList::new).limit(GROUPS).toList();
    private final SentBatches batches = new SentBatches();
    private TestCluster cluster;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        cluster = TestCluster.of(folder, this::engine, "a", "b", "c");
        List<ClusterNode> founders = cluster.nodes().stream().map(TestNode::node).toList();
        for (TestNode node : cluster.nodes()) {
            JRaftGroups engines =
                    new JRaftGroups(
                            ConsensusConfig.of(node.node(), folder),
                            node.consensus(),
                            _ -> Optional.empty(),
                            _ -> Optional.empty());
            for (int i = 0; i < GROUPS; i++) {
                PeerNetwork network = node.network().group("group-" + i);
                var config =
                        ConsensusConfig.of(node.node(), folder.resolve(node.node().name() + i))
                                .withFounders(founders)
                                .withElectionTimeout(Duration.ofSeconds(5));
                ListMachine machine = new ListMachine();
                groups.get(i)
                        .add(
                                new TestNode(
                                        node.node(),
                                        network,
                                        machine,
                                        engines.engine(config, network).start(machine)));
            }
        }
        groups.forEach(group -> elect(group.getFirst()));
    }

    private static void elect(TestNode member) {
        Background.until(() -> {
            JRaftGroups.standForElection(member.consensus(), JRaftGroups.term(member.consensus()));
            return Deadline.after(Duration.ofSeconds(3)).poll(Duration.ofMillis(5), member::leads);
        });
    }

    private Engine engine(ConsensusConfig config, PeerNetwork network) {
        network.interceptCalls(batches);
        return JRaftConsensus.engine(
                config,
                network,
                GroupResources.own(
                        config,
                        Optional.of(network).filter(_ -> !config.self().name().equals("c"))));
    }

    @AfterAll
    void stop() {
        groups.forEach(group -> group.forEach(TestNode::close));
        cluster.close();
    }

    private static LockedNode raft(TestNode member) {
        return (LockedNode)
                NodeManager.getInstance()
                        .get(member.network().clusterId(), JRaftOptions.peer(member.node()));
    }

    @Test
    void everyReplicaAppliesInOrderOnTheSharedThreads() {
        List<String> texts = IntStream.range(0, 200).mapToObj(i -> "text " + i).toList();

        groups.stream()
                .flatMap(group -> texts.stream().map(group.getFirst()::propose))
                .toList()
                .forEach(TestNode::get);

        for (List<TestNode> group : groups) {
            for (TestNode member : group) {
                Background.until(() -> member.machine().applied().contains(texts.getLast()));
                assertThat(member.machine().applied()).containsSequence(texts);
                Object applier = Fields.read(PrivateMember.FSM_CALLER, raft(member));
                assertThat(((Thread) Fields.read(PrivateMember.APPLY_THREAD, applier)).getName())
                        .startsWith("raft-worker-");
            }
        }
    }

    @Test
    void theHeartbeatsOfSeveralGroupsShareAMessage() {
        Background.until(() -> {
            groups.stream()
                    .map(group -> group.getFirst().consensus().barrier())
                    .toList()
                    .forEach(TestNode::get);
            return batches.mostMerged() >= GROUPS / 2;
        });

        assertThat(batches.mostMerged()).isGreaterThanOrEqualTo(GROUPS / 2);
    }

    @Test
    void aQuiescentGroupWakesForAReadAndAnEntryAndRejectsAPreVote() {
        List<TestNode> group = groups.getLast();
        TestNode leader = group.getFirst();
        TestNode.get(leader.propose("before"));
        Background.until(() ->
                group.stream().allMatch(member -> member.machine().applied().contains("before")));
        List<Quiescence> members =
                group.stream().map(member -> Quiescence.of(member.consensus())).toList();
        AtomicInteger wakings = new AtomicInteger();
        members.getFirst().onWake(wakings::incrementAndGet);
        assertThat(members.getFirst().quiesce(Duration.ofDays(1))).isFalse();
        Runnable quiesce =
                () ->
                        Background.until(() ->
                                members.reversed().stream()
                                        .allMatch(one -> one.quiesce(Duration.ZERO)));

        quiesce.run();
        TestNode follower = group.get(1);
        var preVote = RequestVoteRequest.newBuilder().setPreVote(true).buildPartial();
        assertThat(
                        new WakeRule(members.get(1), follower.consensus().leadership(), 1)
                                .rejection(preVote))
                .isPresent();
        TestNode.get(leader.consensus().barrier());
        Background.until(() -> wakings.get() > 0);
        assertThat(members.get(1).isQuiescent()).as("a heartbeat wakes no follower").isTrue();

        quiesce.run();
        TestNode.get(leader.propose("after"));
        Background.until(() ->
                group.stream().allMatch(member -> member.machine().applied().contains("after")));
        assertThat(members).noneMatch(Quiescence::isQuiescent);
    }

    @Test
    void aLeaderThatHasJustWokenStepsDownIfNoMajorityHasRespondedInTheGivenTime() {
        List<TestNode> group = groups.get(GROUPS - 2);
        TestNode leader = group.getFirst();
        Quiescence quiescence = Quiescence.of(leader.consensus());
        TestNode.get(leader.propose("heard"));
        JRaftGroups.checkQuorum(leader.consensus(), Duration.ofDays(1));
        assertThat(raft(leader).isLeader()).isTrue();

        Background.until(() -> quiescence.quiesce(Duration.ZERO));
        quiescence.wake();
        // No response is that recent, whatever grace a slow node gets.
        JRaftGroups.checkQuorum(leader.consensus(), Duration.ofDays(-1));
        assertThat(raft(leader).isLeader()).isFalse();
        Background.until(() -> !leader.leads());
        elect(leader);
    }

    // JRaft holds that lock while it waits for the disk to store a vote.
    @Test
    void followersThatAreLockedHoldUpNeitherAppendsNorHeartbeatsOfAnotherGroup() {
        List<List<TestNode>> blocked = groups.subList(1, GROUPS);
        List<Lock> locks =
                blocked.stream()
                        .flatMap(group -> group.stream().skip(1))
                        .map(member ->
                                (Lock) Fields.read(NodeImpl.class, "writeLock", raft(member)))
                        .toList();
        List<CompletableFuture<?>> waiting = new ArrayList<>();
        locks.forEach(Lock::lock);
        try {
            blocked.forEach(group -> waiting.add(group.getFirst().propose("blocked")));
            blocked.forEach(group -> waiting.add(group.getFirst().consensus().barrier()));

            TestNode free = groups.getFirst().getFirst();
            TestNode.get(free.propose("free"));
            TestNode.get(free.consensus().barrier());

            assertThat(waiting).noneMatch(CompletableFuture::isDone);
        } finally {
            locks.forEach(Lock::unlock);
        }
        waiting.forEach(TestNode::get);
        blocked.forEach(group ->
                Background.until(() -> group.getLast().machine().applied().contains("blocked")));
    }
}
