package proglog.course.node;

import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import proglog.Deadline;
import proglog.course.seeds.Draws;
import proglog.v1.ConsumeRequest;
import proglog.v1.LogGrpc;

/// A node that is told to stop fails no call.
abstract class DrainChecks extends NodeChecks {

    private static final List<String> NAMES = List.of("a", "b", "c", "d", "a1", "a10");
    private static final Duration MOMENT = Duration.ofMillis(60);
    private static final Duration LATEST = Duration.ofMillis(250); // after the grace
    private static final int HANDOVER_MILLIS = 10_000; // after which the course's engine gives up
    private static final int TRIES = 4; // because a busy machine is late now and then
    // The last has more milliseconds than an int holds.
    private static final List<Duration> LONG_GRACES =
            List.of(Duration.ofHours(1), Duration.ofMinutes(1), Duration.ofDays(25));
    private static final String HAND_OVER =
            "While the node leads, call raft.transferLeadership for one other voter after the"
                    + " other, and wait for each future, even if that takes longer than the grace."
                    + " Close Raft after that, whatever came of it.";
    private static final String DRAIN =
            "After the handover, call server.shutdown(), wait at most config.grace() with"
                    + " awaitTermination, then call shutdownNow(). Close Raft after that.";
    private static final String TOO_EARLY =
            "A call that was under way has not got its response, and the grace was not over.";
    private static final String WAIT =
            DRAIN
                    + " Do the number and the unit in awaitTermination agree, and is nothing"
                    + " rounded off? A node that no longer leads has calls to finish, too.";

    private enum Role {
        ONLY_VOTER,
        HANDS_OVER,
        FOLLOWER,
        FINDS_NO_SUCCESSOR
    }

    /// Stops `node`, whose attempts to hand over end as `replies` say, one for each other voter.
    private void handOver(WatchedNode node, List<Reply> replies) {
        FakeRaft raft = node.raft();
        boolean leads = raft.leadership().isSelf();
        AtomicInteger ended = new AtomicInteger();
        cluster.replies =
                _ -> {
                    if (Layout.isFree(node.rpcSocket())) {
                        cluster.step("meanwhile the node rejects calls");
                    }
                    int attempt = ended.getAndIncrement();
                    return attempt < replies.size() ? replies.get(attempt) : Reply.ENDS_THE_TERM;
                };

        node.close(HAND_OVER);

        cluster.require(!node.runsRaft(), "Raft still runs after close.", HAND_OVER);
        cluster.require(
                cluster.count("rejects calls") == 0,
                "The node rejects calls while it still leads, so no node takes an append.",
                "Hand over first, and shut the server down after that. " + HAND_OVER);
        cluster.require(
                cluster.count("does not lead") == 0,
                "A follower has tried to hand over.",
                "One transfer that succeeds is enough, and a later term ends the search, too. Look"
                        + " at raft.leadership().isSelf() before each attempt, and wait for each"
                        + " future: an attempt that you give up may still succeed.");
        cluster.require(
                Set.copyOf(raft.asked).size() == raft.asked.size()
                        && !raft.asked.contains(node.name()),
                "The node should ask each other voter once at most, and never itself.",
                "Only the first close hands over. " + HAND_OVER);
        cluster.require(
                !leads
                        || ended.get() == replies.size()
                        || cluster.leader().filter(node.self()::equals).isEmpty(),
                "The node has stopped as the leader, so appends wait for an election.",
                HAND_OVER);
    }

    @Test
    void aStoppingLeaderHandsOver() throws IOException {
        handOver(lead(node("a"), List.of("b", "c")), List.of(Reply.SUCCEEDS, Reply.SUCCEEDS));
    }

    @Test
    void stopsBeforeItHasJoined() throws IOException {
        WatchedNode a = node("a");
        a.start(false);
        handOver(a, List.of());
    }

    @Test
    void findsASuccessorAmongAnyVoters() {
        check(20, this::handOver);
    }

    private void handOver(Draws draws) throws IOException {
        List<String> others = new ArrayList<>(NAMES.subList(0, draws.between(2, NAMES.size())));
        WatchedNode node = node(others.remove(draws.between(0, others.size() - 1)));
        node.grace = Duration.ofMillis(draws.between(0, 100));
        FakeRaft raft = lead(node, others).raft();
        int failures = draws.between(0, others.size());
        List<Reply> replies = new ArrayList<>();
        others.forEach(_ ->
                replies.add(replies.size() < failures ? Reply.failure(draws) : Reply.SUCCEEDS));
        raft.changeTime = Duration.ofMillis(draws.between(0, HANDOVER_MILLIS));
        cluster.step(
                "the grace is %s ms, and an attempt to hand over takes %s ms"
                        .formatted(node.grace.toMillis(), raft.changeTime.toMillis()));
        if (draws.oneIn(5)) {
            cluster.elect(draws.oneIn(2) ? "no node" : draws.oneOf(others));
        }
        if (draws.oneIn(5)) {
            cluster.step("the disk fails, and Raft stops");
            raft.fail("the disk has failed");
        }
        if (draws.oneIn(5)) {
            raft.beforeChange = () -> closeAgain(node);
        }
        handOver(node, replies);
    }

    private static void closeAgain(WatchedNode node) {
        node.raft().beforeChange = () -> {};
        awaitAMoment(node.beginClose());
    }

    // A node that does not wait needs a moment to go on.
    private static void awaitAMoment(Future<?> closing) {
        Deadline.after(MOMENT).poll(Duration.ofMillis(1), closing::isDone);
    }

    @Test
    void answersTheCallsThatItHasAccepted() throws IOException {
        drain(Role.ONLY_VOTER, Duration.ofHours(1));
    }

    @Test
    void cancelsTheCallsThatOutlastTheGrace() throws IOException {
        drain(Role.ONLY_VOTER, Duration.ZERO);
        drain(Role.HANDS_OVER, Duration.ofMillis(333));
    }

    @Test
    void drainsInEveryRoleForAnyGrace() {
        check(
                10,
                draws ->
                        drain(
                                draws.oneOf(List.of(Role.values())),
                                draws.oneIn(2)
                                        ? Duration.ofMillis(draws.between(1, 400))
                                        : draws.oneOf(LONG_GRACES)));
    }

    private void drain(Role role, Duration grace) throws IOException {
        for (int tries = 1; !drainsInTime(role, grace); tries++) {
            if (tries == TRIES) {
                throw cluster.stall(
                        "The calls end more than %s ms after the grace, in %s tries."
                                .formatted(LATEST.toMillis(), TRIES),
                        DRAIN);
            }
        }
    }

    private boolean drainsInTime(Role role, Duration grace) throws IOException {
        reset();
        WatchedNode a = node("a");
        a.grace = grace;
        boolean isLong = LONG_GRACES.contains(grace);
        cluster.step("the grace is %s ms".formatted(grace.toMillis()));
        FakeRaft raft = lead(a, role == Role.ONLY_VOTER ? List.of() : List.of("b")).raft();
        a.produce(1, "one", "Is stage node green?");
        cluster.replies = _ -> role == Role.HANDS_OVER ? Reply.SUCCEEDS : Reply.TIMES_OUT;
        if (role == Role.FOLLOWER) {
            cluster.elect("b");
        }
        Future<?> stream =
                isLong ? CompletableFuture.completedFuture(0) : a.follow(0, "Is stage node green?");
        CompletableFuture<Void> majority = raft.holdMajority();
        List<Future<?>> calls = beginCalls(a, role);
        CompletableFuture<Void> transfer = raft.holdChanges();

        long begun = System.nanoTime();
        Future<?> closing = a.beginClose();
        if (role == Role.HANDS_OVER || role == Role.FINDS_NO_SUCCESSOR) {
            awaitAMoment(closing);
            begun = System.nanoTime();
        }
        transfer.complete(null);

        cluster.requireSoon(
                () -> Layout.isFree(a.rpcSocket()),
                "The stopping node still accepts calls.",
                DRAIN);
        if (isLong) {
            awaitAMoment(closing);
            cluster.step("a majority responds");
            majority.complete(null);
        }
        String open = "Seconds later, a call or the stream is still open.";
        cluster.requireSoon(() -> calls.stream().anyMatch(Future::isDone), open, DRAIN);
        long first = System.nanoTime() - begun;
        cluster.requireSoon(
                () -> stream.isDone() && calls.stream().allMatch(Future::isDone), open, DRAIN);
        long last = System.nanoTime() - begun;
        cluster.step("the first call ends after %s ms".formatted(first / 1_000_000));
        cluster.require(
                isLong
                        ? calls.stream().allMatch(DrainChecks::hasItsResponse)
                        : first >= grace.toNanos() / 10 * 9 - 1_000_000,
                TOO_EARLY,
                WAIT);
        a.await(closing, "close", DRAIN);
        return last <= grace.plus(LATEST).toNanos();
    }

    // An append fails when its node steps down, so only a node that goes on leading gets one.
    private List<Future<?>> beginCalls(WatchedNode node, Role role) {
        var stub = LogGrpc.newFutureStub(node.channel());
        List<Future<?>> calls = new ArrayList<>();
        cluster.step("a client reads beyond the end of the log, which waits for a barrier");
        calls.add(stub.consume(ConsumeRequest.newBuilder().setOffset(2).build()));
        if (role == Role.ONLY_VOTER || role == Role.FINDS_NO_SUCCESSOR) {
            cluster.step("a client appends, and no majority responds yet");
            calls.add(stub.produce(WatchedNode.request(2, "two")));
        }
        node.countServers("Is stage node green?");
        return calls;
    }

    private static boolean hasItsResponse(Future<?> call) {
        return call.state() == Future.State.SUCCESS
                || Status.fromThrowable(call.exceptionNow()).getCode() == Status.Code.OUT_OF_RANGE;
    }
}
