package proglog.consensus.jraft.internals;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.Replicator.State;
import com.alipay.sofa.jraft.util.ThreadId;
import com.alipay.sofa.jraft.util.Utils;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.LoggedLines;
import proglog.consensus.TestCluster;
import proglog.consensus.TestNode;
import proglog.consensus.jraft.JRaftConsensus;
import proglog.consensus.jraft.rpc.JRaftOptions;
import proglog.consensus.jraft.rpc.ScriptedFollower;
import proglog.consensus.jraft.rpc.ScriptedFollower.Call;

/// What a leader does for a new node that needs a snapshot.
@Tag("cluster")
final class ReseedTest {

    private final TestCluster cluster;
    private final ScriptedFollower follower;
    private Duration electionTimeout = Duration.ofMillis(600);
    private int texts;

    ReseedTest(@TempDir Path folder) throws IOException {
        cluster =
                TestCluster.in(
                        folder,
                        JRaftConsensus::engine,
                        config -> config.withElectionTimeout(electionTimeout));
        follower = new ScriptedFollower(cluster.certificates().network("ours"));
    }

    @AfterEach
    void close() {
        cluster.close();
        follower.close();
    }

    @Test
    void newSnapshotsReleaseNoEntryThatFollowsADownload() {
        CompletableFuture<Void> joined = joinBySnapshot();
        Call offer = follower.offer(0);
        long first = released().end();
        assertThat(follower.fetch(offer)).isTrue();

        for (int i = 0; i < 3; i++) {
            appendAndSnapshot();
            TestNode.get(cluster.leader().consensus().snapshot()); // one without a new entry
        }

        assertThat(released().end()).isEqualTo(first);
        follower.install(offer);
        TestNode.get(joined);
        assertThat(follower.offers).hasSize(1);
        Background.until(() -> released().end() > first);
    }

    @Test
    void aDownloadOutlastsTheCallThatOfferedIt() {
        CompletableFuture<Void> joined = joinBySnapshot();
        Call offer = follower.offer(0);
        assertThat(follower.fetch(offer)).isTrue();
        appendAndSnapshot();

        offer.disconnect();
        Call retry = follower.offer(1);

        assertThat(follower.fetch(offer)).isTrue();
        assertThat(retry.offer().getMeta()).isEqualTo(offer.offer().getMeta());
        follower.install(retry);
        TestNode.get(joined);
        assertThat(follower.offers).hasSize(2);
        Background.until(() -> !follower.fetch(offer));
    }

    @Test
    void aJoinOutlastsLateHeartbeats() {
        CompletableFuture<Void> joined = joinBySnapshot();
        Call offer = follower.offer(0);

        follower.missesHeartbeats = true;
        Background.until(() -> !follower.fetch(offer) || follower.missedHeartbeats.get() > 5);

        assertThat(follower.fetch(offer)).isTrue();
        assertThat(follower.offers).hasSize(1);
        follower.missesHeartbeats = false;
        follower.install(offer);
        TestNode.get(joined);
    }

    @Test
    void aPauseThatEndsAfterALateHeartbeatRenewsTheOffer() {
        assertRenewsTheOffer(() -> {
            ThreadId replicator = replicator();
            PrivateMember.BEGIN_PAUSE.call(replicator.lock(), Utils.nowMs(), 0); // it unlocks
        });
    }

    @Test
    void aRejectedHeartbeatAfterALateOneRenewsTheOffer() {
        assertRenewsTheOffer(() -> follower.rejectsHeartbeats = true);
    }

    /// The leader probes the follower during a download, after a heartbeat has timed out.
    private void assertRenewsTheOffer(Runnable probe) {
        follower.loseEntries(); // so a probe needs the term of a released entry
        CompletableFuture<Void> joined = joinBySnapshot();
        Call offer = follower.offer(0);
        follower.missesHeartbeats = true;
        whileFetching(
                offer,
                () -> PrivateMember.REPLICATOR_STATE.get(replicator().getData()) == State.Probe);
        follower.missesHeartbeats = false;
        appendAndSnapshot();

        try (LoggedLines logged = LoggedLines.of("com.alipay.sofa.jraft")) {
            probe.run();
            whileFetching(offer, () -> follower.offers.size() > 1 || hasStackTrace(logged));
            assertThat(hasStackTrace(logged)).as("%s", logged.lines()).isFalse();
        }

        assertThat(follower.offer(1).offer().getMeta()).isEqualTo(offer.offer().getMeta());
        follower.rejectsHeartbeats = false;
        follower.missesHeartbeats = true;
        int missed = follower.missedHeartbeats.get();
        whileFetching(offer, () -> follower.missedHeartbeats.get() > missed + 1);
        follower.missesHeartbeats = false;
        follower.install(follower.offers.getLast());
        TestNode.get(joined);
        Background.until(() -> follower.offers.stream().noneMatch(follower::fetch));
    }

    private void whileFetching(Call offer, BooleanSupplier condition) {
        Background.until(() -> {
            assertThat(follower.fetch(offer)).as("the download goes on").isTrue();
            return condition.getAsBoolean();
        });
    }

    private static boolean hasStackTrace(LoggedLines logged) {
        return logged.lines().stream().anyMatch(line -> line.startsWith("stack trace"));
    }

    @Test
    void theLeaderGoesOnAfterAnAppendIsRejectedWhileASnapshotIsInFlight() {
        electionTimeout = Duration.ofSeconds(10); // no held append times out
        cluster.found("a");
        follower.holdsAppends = true;
        CompletableFuture<Void> joined = cluster.leader().consensus().addVoter(follower.node());
        for (int sent = 1; sent <= 5; sent++) { // then the leader waits for a response
            int wanted = sent;
            Background.until(() -> follower.heldAppends.size() >= wanted);
            cluster.append("text " + texts++);
        }
        appendAndSnapshot();
        release();
        follower.holdsAppends = false;
        follower.append(follower.heldAppends.get(0));
        var _ = follower.offer(0);

        follower.loseEntries();
        follower.append(follower.heldAppends.get(1));

        Background.until(() -> follower.offers.size() > 1 || joined.isDone());
        assertThat(joined).isNotDone();
        follower.install(follower.offer(1));
        TestNode.get(joined);
    }

    private CompletableFuture<Void> joinBySnapshot() {
        cluster.found("a");
        appendAndSnapshot();
        release();
        return cluster.leader().consensus().addVoter(follower.node());
    }

    private void appendAndSnapshot() {
        cluster.append("text " + texts++);
        TestNode.get(cluster.leader().consensus().snapshot());
    }

    private void release() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        released().extendToSnapshot(() -> done.complete(null));
        TestNode.get(done);
    }

    private ReleasedEntries released() {
        return ReleasedEntries.of(raft());
    }

    private ThreadId replicator() {
        var group = (ReplicatorGroup) PrivateMember.REPLICATORS.get(raft());
        return group.getReplicator(JRaftOptions.peer(follower.node()));
    }

    private NodeImpl raft() {
        var leader = JRaftOptions.peer(cluster.leader().node());
        return (NodeImpl) NodeManager.getInstance().get("ours", leader);
    }
}
