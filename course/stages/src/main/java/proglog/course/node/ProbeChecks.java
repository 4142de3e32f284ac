package proglog.course.node;

import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.course.Engines;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;

/// Stage health: a node is live unless a restart would help, and ready when it can stand in for
/// another voter.
public abstract class ProbeChecks extends NodeChecks {

    private static final String READY =
            "Ready is: raft.barrier() succeeds within a second, raft.hasVote(config.self()), and"
                    + " close has not been called.";

    private Path certs = Path.of("");

    /// Starts the reader's node.
    protected abstract ProbedNode start(NodeConfig config, PodConfig pod) throws IOException;

    @Override
    protected final RunningNode start(NodeConfig config) throws IOException {
        return start(config, new PodConfig(config.rpcSocket(), certs, "", OpenTelemetry.noop()));
    }

    @BeforeEach
    final void makeCertificates(@TempDir Path folder) throws IOException {
        certs = Engines.certificates(folder);
    }

    private void requireProbes(WatchedNode node, boolean isLive, boolean isReady, String harm)
            throws Exception {
        ProbedNode probed = (ProbedNode) node.node();
        FutureTask<Boolean> ready = new FutureTask<>(probed::isReady);
        Thread.ofVirtual().start(ready);
        node.await(ready, "isReady", READY);
        String name = node.self().name();
        cluster.require(
                probed.isLive() == isLive,
                isLive
                        ? name
                                + " is not live, so Kubernetes kills it, and the restart repairs"
                                + " nothing."
                        : name + " is live, so it is never restarted.",
                "Live is: raft.failure() is not done. It must not depend on other nodes.");
        cluster.require(
                ready.get() == isReady,
                "%s is %s. %s".formatted(name, isReady ? "not ready" : "ready", harm),
                READY);
    }

    @Test
    void isReadyOnlyAsAVoterThatHasCaughtUp(@TempDir Path folder) throws Exception {
        String upgrade = "An upgrade now stops the next voter, and no append finds a majority.";
        WatchedNode a = leader(folder);
        WatchedNode b = next(folder);
        b.start(a);

        cluster.reach("b");
        cluster.step("b hears from the leader, and has no vote yet");
        requireProbes(b, true, false, upgrade);

        cluster.beginChange(voters -> voters.put("b", b.self()));
        cluster.step("an entry makes b a voter, so raft.nodes() lists it, but is not committed");
        requireProbes(b, true, false, "The next leader may delete that entry. " + upgrade);

        cluster.endChange(true);
        b.raft().barrierMillis = 3_000;
        cluster.step("the entry is committed; b falls behind, and its barrier takes 3 s");
        requireProbes(b, true, false, "It needs longer than a second. " + upgrade);

        b.raft().barrierMillis = 200;
        cluster.step("b catches up, and its barrier takes 200 ms");
        requireProbes(b, true, true, "An upgrade would wait forever.");
        requireProbes(a, true, true, "An upgrade would wait forever.");

        cluster.step("the link between a and b breaks, and both still believe that a leads");
        a.raft().isCutOff = true;
        b.raft().isCutOff = true;
        requireProbes(b, true, false, "That it had caught up once says nothing about now.");
        requireProbes(a, true, false, "A leader without a majority can acknowledge nothing.");
        b.raft().isCutOff = false;
        cluster.removeVoter("b");
        cluster.step("the link is back, and b is removed from the voters");
        requireProbes(b, true, false, upgrade);
    }

    @Test
    void isLiveUntilItsRaftStops(@TempDir Path folder) throws Exception {
        WatchedNode a = leader(folder);
        requireProbes(a, true, true, "An upgrade would wait forever.");

        cluster.step("the majority is down");
        cluster.elect("no node");
        requireProbes(a, true, false, "It gets calls that it cannot serve.");
        cluster.step("a's disk fails, and its Raft stops");
        a.raft().fail("the disk has failed");
        requireProbes(a, false, false, "It gets calls that it cannot serve.");
    }

    @Test
    void isNotReadyWhileItStops(@TempDir Path folder) throws Exception {
        WatchedNode a = leaderOfThree(folder);
        CompletableFuture<Void> transfer = a.raft().holdChanges();
        try {
            Future<?> closing = a.beginClose();
            cluster.require(
                    eventually(() -> cluster.count("transferLeadership") > 0),
                    "a does not hand over.",
                    "Is stage secure-node green?");

            requireProbes(a, true, false, "It gets new clients while it hands over.");

            transfer.complete(null);
            a.await(closing, "close", "Is stage secure-node green?");
        } finally {
            transfer.complete(null);
        }
    }
}
