package proglog.consensus.jraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.consensus.TestCluster;
import proglog.consensus.TestNode;
import proglog.consensus.jraft.JRaftConsensus;
import proglog.consensus.jraft.internals.Fields;
import proglog.consensus.jraft.internals.PrivateMember;
import proglog.consensus.jraft.internals.ReleasedEntries;
import proglog.consensus.jraft.log.Logs;
import proglog.consensus.jraft.log.WriteRetry;
import proglog.consensus.jraft.snapshots.SnapshotDirectory;

/// A follower's log accepts no writes for a while, and the leader releases the entries that the
/// follower has not acknowledged. Afterwards the follower catches up.
@Tag("cluster")
final class StalledFollowerTest {

    private final TestCluster cluster;
    private final TestNode follower;
    private final List<TestNode> others; // either of them may lead at any time
    private final long term;

    StalledFollowerTest(@TempDir Path folder) {
        cluster = TestCluster.of(folder, JRaftConsensus::engine, "a", "b", "c");
        term = cluster.leadership().term();
        follower = cluster.follower();
        others = cluster.nodes().stream().filter(node -> !node.equals(follower)).toList();
    }

    @BeforeEach
    void stall() {
        cluster.append("stored");
        cluster.agreeOn("stored");
        writes().limitBy(Logs.quota(_ -> Optional.of("the disk is full")));
        cluster.append("stalls");
        Background.until(() -> writes().obstacle().isPresent());
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aSecondSnapshotWaitsUntilTheLogOfTheFirstIsInstalled() {
        appendToSnapshotsOnly("first");
        untilOrElection(() -> hasApplied(follower, "first"));
        appendToSnapshotsOnly("second");
        awaitRetriedOffersOr("second");

        resumeWrites();

        cluster.append("last");
        assertThat(cluster.agreeOn("last"))
                .containsExactly("stored", "stalls", "first", "second", "last");
        assertThat(follower.consensus().failure()).isNotDone();
    }

    @ParameterizedTest(name = "the follower has released its entries: {0}")
    @ValueSource(booleans = {false, true})
    void aFollowerGetsAheadOfTheLeadersSnapshotUnnoticed(boolean hasReleased) throws IOException {
        Path snapshots = SnapshotDirectory.of(cluster.directory(follower.node().name())).path();
        Path inTheWay = Files.createFile(snapshots.resolve("temp")); // every download fails
        others.forEach(node -> snapshot(node, "stalls"));
        // The request with "three" is built after "two" was sent, so it says that "one" is
        // committed.
        for (String text : List.of("one", "two", "three")) {
            cluster.append(text);
            long last = raft(cluster.leader()).getLastLogIndex();
            Background.until(() -> raft(follower).getLastLogIndex() >= last);
        }
        others.forEach(StalledFollowerTest::release);
        awaitRetriedOffersOr("three");

        CompletableFuture<Void> partition = cutOffFollower();
        resumeWrites();
        untilOrElection(() -> hasApplied(follower, "one"));
        Files.delete(inTheWay);
        if (hasReleased) {
            snapshot(follower, "stored");
            release(follower);
        }
        cluster.append("last");
        partition.complete(null);

        assertThat(cluster.agreeOn("last"))
                .containsExactly("stored", "stalls", "one", "two", "three", "last");
    }

    private WriteRetry writes() {
        return ((JRaftOptions) raft(follower).getOptions()).log().retry();
    }

    private void resumeWrites() {
        writes().limitBy(Logs.quota(_ -> Optional.empty()));
    }

    private void appendToSnapshotsOnly(String text) {
        CompletableFuture<Void> partition = cutOffFollower();
        cluster.append(text);
        for (TestNode node : others) {
            snapshot(node, text);
            release(node);
        }
        partition.complete(null);
    }

    /// Fails all calls to the follower until the result is completed.
    private CompletableFuture<Void> cutOffFollower() {
        CompletableFuture<Void> end = new CompletableFuture<>();
        for (TestNode node : others) {
            var service = (AbstractClientService) raft(node).getRpcService();
            ((PeerRpcClient) service.getRpcClient())
                    .failCallsTo(JRaftOptions.peer(follower.node()), end);
        }
        return end;
    }

    /// Waits until the leader has offered its snapshot again and again, or the follower has `text`.
    private void awaitRetriedOffersOr(String text) {
        long before = offers();
        untilOrElection(() -> offers() > before + 2 || hasApplied(follower, text));
    }

    // A new leader takes other steps than those that a test arranges. The outcome must be the same.
    private void untilOrElection(BooleanSupplier step) {
        Background.until(() -> step.getAsBoolean() || cluster.leadership().term() > term);
    }

    private long offers() {
        var group =
                (ReplicatorGroup) Fields.read(PrivateMember.REPLICATORS, raft(cluster.leader()));
        return Optional.ofNullable(group.getReplicator(JRaftOptions.peer(follower.node())))
                .map(id ->
                        (long)
                                Fields.read(
                                        Replicator.class, "installSnapshotCounter", id.getData()))
                .orElse(0L);
    }

    private static void snapshot(TestNode node, String lastText) {
        Background.until(() -> hasApplied(node, lastText));
        TestNode.get(node.consensus().snapshot());
    }

    private static void release(TestNode node) {
        CompletableFuture<Void> released = new CompletableFuture<>();
        ReleasedEntries.of(raft(node)).extendToSnapshot(() -> released.complete(null));
        TestNode.get(released);
    }

    private static boolean hasApplied(TestNode node, String text) {
        return node.machine().applied().contains(text);
    }

    private static NodeImpl raft(TestNode node) {
        return (NodeImpl) NodeManager.getInstance().get("ours", JRaftOptions.peer(node.node()));
    }
}
