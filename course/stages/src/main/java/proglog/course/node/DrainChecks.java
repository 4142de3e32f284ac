package proglog.course.node;

import io.grpc.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.v1.ConsumeRequest;
import proglog.v1.LogGrpc;

/// A node that is told to stop fails no call.
abstract class DrainChecks extends NodeChecks {

    private static final String HAND_OVER =
            "While the node leads, call raft.transferLeadership for one other voter after the"
                + " other, and wait for each future. Close Raft after that, whatever came of it.";
    private static final String DRAIN =
            "Call server.shutdown(), wait at most config.grace() with awaitTermination, then call"
                    + " shutdownNow(). Close Raft after that.";

    private void requireLeader(List<String> names) {
        String leader = cluster.leader().map(ClusterNode::name).orElse("");
        cluster.require(
                names.contains(leader),
                "a has stopped as the leader, so no append succeeds until an election has ended.",
                HAND_OVER);
    }

    @Test
    void aStoppingLeaderHandsOver(@TempDir Path folder) throws Exception {
        WatchedNode a = leaderOfThree(folder);
        CompletableFuture<Void> transfer = a.raft().holdChanges();

        Future<?> closing = a.beginClose();
        boolean rejectsCalls =
                eventually(() -> closing.isDone() || cluster.count("transferLeadership") > 0)
                        && Deadline.after(Duration.ofMillis(200))
                                .poll(Duration.ofMillis(5), () -> Layout.isFree(a.rpcSocket()));
        transfer.complete(null);
        a.await(closing, "close", HAND_OVER);

        cluster.require(
                !rejectsCalls,
                "a rejects calls while it still leads, so no node takes an append.",
                "Hand over first, and shut the server down after that. " + HAND_OVER);
        requireLeader(List.of("b", "c"));
        cluster.require(
                cluster.count("transferLeadership") == 1,
                "One transfer, to another voter, is enough.",
                HAND_OVER);
    }

    @Test
    void passesOverASuccessorThatIsDown(@TempDir Path folder) throws Exception {
        WatchedNode a = leaderOfThree(folder);
        a.raft().beforeChange =
                () -> {
                    int attempts =
                            cluster.count("transferLeadership") == 0 ? 1 : 0; // whichever is first
                    List.of("b", "c").forEach(name -> cluster.silence(name, attempts));
                    if (attempts > 0) { // real Raft waits for a silent node for seconds
                        cluster.step("the first attempt takes longer than the grace");
                        var _ =
                                a.raft()
                                        .holdChanges()
                                        .completeOnTimeout(null, 300, TimeUnit.MILLISECONDS);
                    }
                };

        a.close(HAND_OVER);

        requireLeader(List.of("b", "c"));
        cluster.require(
                cluster.count("(b)") == 1 && cluster.count("(c)") == 1,
                "a should ask each other voter once.",
                HAND_OVER);
    }

    @Test
    void stopsAlsoWithoutASuccessor(@TempDir Path folder) throws Exception {
        WatchedNode a = leaderOfThree(folder);
        cluster.silence("b", Integer.MAX_VALUE);
        cluster.silence("c", Integer.MAX_VALUE);

        a.close(HAND_OVER);

        cluster.require(!a.runsRaft(), "Raft still runs after close.", HAND_OVER);
        cluster.require(
                cluster.count("(b)") == 1 && cluster.count("(c)") == 1,
                "a should ask each other voter once.",
                HAND_OVER);
    }

    @Test
    void asksNobodyOnceItIsDeposed(@TempDir Path folder) throws Exception {
        WatchedNode a = leaderOfThree(folder);
        a.raft().beforeChange = () -> cluster.elect("no node");
        a.close(HAND_OVER);
        cluster.require(
                cluster.count("transferLeadership") == 1,
                "a no longer leads, and goes on asking for a successor.",
                "Look at raft.leadership().isSelf() before each attempt.");
    }

    @Test
    void stopsBeforeItHasJoined(@TempDir Path folder) throws Exception {
        String advice = "A node that no leader has called yet knows no leader and no voter.";
        WatchedNode a = next(folder);
        a.start(false);
        a.close(advice);
        cluster.require(!a.runsRaft(), "Raft still runs after close.", advice);
    }

    @Test
    void aStoppingFollowerHandsNothingOver(@TempDir Path folder) throws Exception {
        WatchedNode a = leaderOfThree(folder);
        cluster.elect("b");

        a.close(HAND_OVER);

        cluster.require(
                cluster.count("transferLeadership") == 0,
                "A follower has tried to hand over.",
                "Look at raft.leadership().isSelf() first.");
    }

    @Test
    void answersTheCallsThatItHasAccepted(@TempDir Path folder) throws Exception {
        WatchedNode a = next(folder);
        a.allow(Duration.ofHours(1));
        a.start();
        cluster.elect("a");
        CompletableFuture<Void> commit = a.raft().holdMajority();
        try {
            List<Future<?>> appends = a.beginManyAppends();
            boolean isAccepted = eventually(() -> cluster.count("proposes") > 0);
            cluster.require(isAccepted, "An append has not reached Raft.", "Is stage node green?");

            Future<?> closing = a.beginClose();
            boolean refusesCalls = soon(() -> Layout.isFree(a.rpcSocket()));
            cluster.require(refusesCalls, "The stopping node still accepts calls.", DRAIN);
            // A node that does not wait needs a moment to cancel the call.
            Deadline.after(Duration.ofMillis(100)).poll(Duration.ofMillis(1), closing::isDone);
            cluster.step("a majority stores the commands");
            commit.complete(null);

            for (Future<?> append : appends) {
                a.await(append, "An append that was under way", DRAIN);
            }
            a.await(closing, "close", DRAIN);
        } finally {
            commit.complete(null);
        }
    }

    @Test
    void finishesItsCallsAfterAHandover(@TempDir Path folder) throws Exception {
        finishesACall(folder, () -> {});
    }

    @Test
    void aFollowerFinishesItsCallsToo(@TempDir Path folder) throws Exception {
        finishesACall(folder, () -> cluster.elect("b"));
    }

    // The call is a read, because an append fails when its node steps down.
    private void finishesACall(Path folder, Runnable beforeTheStop) throws Exception {
        String advice = "A node that no longer leads has calls to finish, too. " + DRAIN;
        WatchedNode a = next(folder);
        a.allow(Duration.ofHours(1));
        a.start();
        cluster.elect("a");
        cluster.addVoter(next(folder).self());
        CompletableFuture<Void> commit = a.raft().holdMajority();
        try {
            cluster.step("a client reads at the end of the log");
            Future<?> read =
                    LogGrpc.newFutureStub(a.channel()).consume(ConsumeRequest.getDefaultInstance());
            cluster.require(
                    eventually(() -> cluster.count("waits for a barrier") > 0),
                    "A read at the end of the log has not reached Raft.",
                    "Is stage fresh-reads green?");
            beforeTheStop.run();

            Future<?> closing = a.beginClose();
            cluster.require(
                    eventually(() -> Layout.isFree(a.rpcSocket())),
                    "The stopping node still accepts calls.",
                    advice);
            Deadline.after(Duration.ofMillis(100)).poll(Duration.ofMillis(1), closing::isDone);
            cluster.step("a majority confirms the barrier");
            commit.complete(null);
            cluster.require(
                    eventually(read::isDone)
                            && read.state() == Future.State.FAILED
                            && Status.fromThrowable(read.exceptionNow()).getCode()
                                    == Status.Code.OUT_OF_RANGE,
                    "A read that was under way has not got its response, OUT_OF_RANGE.",
                    advice);
            a.await(closing, "close", advice);
        } finally {
            commit.complete(null);
        }
    }

    @Test
    void aConsumerDoesNotHoldItUp(@TempDir Path folder) throws Exception {
        WatchedNode a = leader(folder);
        a.produce(1, "one", "Is stage node green?");
        cluster.step("a consumer reads the record from a stream, and waits for the next");
        var stream =
                LogGrpc.newBlockingStub(a.channel())
                        .consumeStream(ConsumeRequest.getDefaultInstance());
        stream.next();
        CompletableFuture<?> ended =
                CompletableFuture.supplyAsync(stream::hasNext, Thread.ofVirtual()::start)
                        .exceptionally(_ -> false);

        Future<?> closing = a.beginClose();
        cluster.require(
                eventually(() -> Layout.isFree(a.rpcSocket())),
                "The stopping node still accepts calls.",
                DRAIN);
        cluster.require(
                soon(ended::isDone),
                "The grace is 100 ms, and seconds later the stream is still open.",
                "A stream never ends by itself. " + DRAIN);
        a.await(closing, "close", DRAIN);
    }

    @Test
    void cancelsACallThatOutlastsTheGrace(@TempDir Path folder) throws Exception {
        Duration grace = Duration.ofSeconds(1);
        WatchedNode a = next(folder);
        a.allow(grace);
        a.start();
        cluster.elect("a");
        CompletableFuture<Void> commit = a.raft().holdMajority();
        try {
            Future<?> append =
                    LogGrpc.newFutureStub(a.channel()).produce(WatchedNode.request(1, "one"));
            cluster.require(
                    eventually(() -> cluster.count("proposes") > 0),
                    "An append has not reached Raft.",
                    DRAIN);

            Deadline half = Deadline.after(grace.dividedBy(2));
            a.await(a.beginClose(), "close", DRAIN);

            cluster.require(
                    half.hasPassed(),
                    "The grace is 1 s, and a has cancelled an append after less than half of that.",
                    "Do the number and the unit in awaitTermination agree? " + DRAIN);
            cluster.require(
                    eventually(append::isDone),
                    "The client still waits for a node that has stopped.",
                    DRAIN);
        } finally {
            commit.complete(null);
        }
    }
}
