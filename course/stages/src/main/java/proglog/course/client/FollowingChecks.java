package proglog.course.client;

import static proglog.course.client.WatchedClient.AMPLE;

import io.grpc.Status;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import proglog.course.client.ScriptedCluster.Call;
import proglog.course.client.ScriptedServer.State;

/// Stage follow-leader: the client follows the leader, within its deadlines.
public abstract class FollowingChecks extends ClientChecks {

    private static final List<String> ALL = List.of("a", "b", "c");
    private static final Duration SHORT = Duration.ofMillis(300);
    private static final int CALLS_IN_TROUBLE = 12;
    private static final String AGAIN =
            "After UNAVAILABLE, ABORTED or DEADLINE_EXCEEDED, forget the leader, pause, and look"
                    + " for it again.";

    @Test
    void followsALeaderThatStepsDown() throws Exception {
        survives(AGAIN, cluster -> cluster.elect("c"), "a", "b", "c");
    }

    @Test
    void followsALeaderThatDies() throws Exception {
        survives(AGAIN, FollowingChecks::replaceLeader, "a", "b", "c");
    }

    @Test
    void retriesWhenAConnectionClosesDuringAWrite() throws Exception {
        Status closed = Status.UNKNOWN.withCause(new ClosedChannelException());
        survives(
                "No server sent this UNKNOWN. Retry if getCause() is a ClosedChannelException.",
                cluster -> {
                    cluster.server("a").refuseAppends(closed);
                    cluster.elect("c");
                },
                "a");
    }

    @Test
    void waitsThroughAnElection() throws Exception {
        survives(
                "For a while the servers name the dead leader, and then none. Keep trying until"
                        + " config.patience() is used up.",
                cluster -> {
                    cluster.kill("a");
                    cluster.afterCalls(5, cluster::beginElection);
                    cluster.afterCalls(10, () -> cluster.elect("c"));
                },
                "a",
                "b",
                "c");
    }

    @Test
    void outlivesItsOnlySeed() throws Exception {
        survives(
                "The only server of config.seeds() is dead. Remember every address that GetServers"
                        + " has told.",
                FollowingChecks::replaceLeader,
                "a");
    }

    private static void replaceLeader(ScriptedCluster cluster) {
        cluster.kill("a");
        cluster.elect("c");
    }

    @Test
    void waitsThroughARestartOfAllServers() throws Exception {
        survives(
                "A server that has failed may come back. Keep its address, and keep trying until"
                        + " config.patience() is used up.",
                cluster -> {
                    ALL.forEach(cluster::kill);
                    cluster.afterCalls(
                            8,
                            () -> {
                                becomeAll(cluster, State.WELL, "is back");
                                cluster.elect("c");
                            });
                },
                "a");
    }

    @Test
    void learnsOfAServerThatJoinsLater() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(), "a");
        String advice =
                "The client has been told of `c`. Learn addresses from every response of"
                        + " GetServers, not only from the first.";
        cluster.changeVoters("a", "b");

        try (WatchedClient client = connect(cluster, "a")) {
            client.append(advice, "one");
            cluster.changeVoters("a", "b", "c");
            cluster.elect("b");
            client.append(advice, "two");
            cluster.elect("c");
            cluster.changeVoters("c");
            cluster.kill("a");
            cluster.kill("b");
            client.append(advice, "three");
        }

        cluster.requireLog("c", List.of("one", "two", "three"), advice);
    }

    @Test
    void learnsAddressesDuringAnElection() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(), "a");
        String advice =
                "`a` has listed `b` and `c` before it died. Keep the addresses of a response that"
                        + " names no leader, too.";
        cluster.beginElection();
        cluster.afterCalls(1, () -> replaceLeader(cluster));

        try (WatchedClient client = connect(cluster, "a")) {
            client.append(advice, "one");
        }

        cluster.requireLog("c", List.of("one"), advice);
    }

    @Test
    void learnsFromAnyListWhateverItKnowsAlready() throws Exception {
        String advice =
                "`a` has listed `c`, and only `c` knows the leader. Add each listed address that"
                        + " you lack.";
        for (String seeds : List.of("a", "a b")) {
            for (String listed : List.of("c", "a c", "b c", "a b c")) {
                ScriptedCluster cluster = cluster(GivenService.wiring(), "a");
                cluster.changeVoters(listed.split(" "));
                cluster.beginElection();
                List.of("a", "b")
                        .forEach(name ->
                                cluster.server(name)
                                        .become(State.CUT_OFF, "does not hear who wins"));
                cluster.elect("c");
                try (WatchedClient client =
                        connect(cluster, AMPLE, Duration.ofSeconds(4), seeds.split(" "))) {
                    client.append(advice, "one");
                }
            }
        }
    }

    @Test
    void keepsAddressesThatAServerDoesNotList() throws Exception {
        survives(
                "A server's list may be out of date. Add it to the addresses that you know, and"
                        + " forget none.",
                cluster -> {
                    cluster.step(
                            "`a` and `b` lag behind a change of the voters, and do not list `c`");
                    cluster.server("a").raft().list(ScriptedCluster.NODES.subList(0, 2));
                    cluster.server("b").raft().list(ScriptedCluster.NODES.subList(0, 2));
                    cluster.beginElection();
                    cluster.afterCalls(5, () -> cluster.elect("c"));
                },
                "a");
    }

    @Test
    void leavesALeaderThatIsCutOff() throws Exception {
        survives(
                "`a` still names itself, and every append there ends with ABORTED. After a failure,"
                        + " ask another server than last time.",
                cluster -> {
                    cluster.server("a").become(State.CUT_OFF, "is cut off from the other servers");
                    cluster.elect("c");
                },
                "a",
                "b",
                "c");
    }

    /// One append at the leader `a`, then `fault`, which ends with `c` leading, and another append.
    private void survives(String advice, Consumer<ScriptedCluster> fault, String... seeds)
            throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(), "a");

        long second = cluster.lengthen() + 1;
        try (WatchedClient client = connect(cluster, AMPLE, AMPLE.multipliedBy(2), seeds)) {
            client.append(advice, "one");
            fault.accept(cluster);
            long offset = client.append(advice, "two");

            cluster.requireLog("c", List.of("one", "two"), advice);
            cluster.require(
                    offset == second,
                    "'two' is at offset %s, but its append returns %s.".formatted(second, offset),
                    "Return the offset of the attempt that succeeded.");
            client.appendCheaply(5);
        }
        cluster.requireDeadlines("");
    }

    @Test
    void leavesAFrozenLeader() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(), "a");
        String advice =
                "A frozen server never responds. Give every call, also GetServers, a new deadline"
                        + " of config.timeout(), and retry after DEADLINE_EXCEEDED.";

        try (WatchedClient client = connect(cluster, SHORT, AMPLE, "a", "b", "c")) {
            client.append(advice, "one");
            cluster.server("a").become(State.FROZEN, "freezes");
            cluster.elect("c");
            client.append(advice, "two");
        }
        try (WatchedClient client = connect(cluster, SHORT, AMPLE, "a", "b", "c")) {
            client.append(advice, "three");
        }

        // On a busy machine a healthy call may time out, too, and be stored twice.
        List<String> stored = cluster.server("c").records().stream().distinct().toList();
        cluster.require(
                stored.equals(List.of("one", "two", "three")),
                "Three appends have returned, but the log has %s.".formatted(stored),
                advice);
    }

    @Test
    void givesUpWhenItsPatienceIsUsedUp() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(), "a");
        cluster.beginElection();

        try (WatchedClient client = connect(cluster, AMPLE, SHORT, "a", "b", "c")) {
            givesUp(client);
            cluster.elect("a");
            cluster.server("a").refuseAppends(Status.ABORTED);
            givesUp(client);
            becomeAll(cluster, State.TIMING_OUT, "freezes");
            givesUp(client);
        }
        cluster.server("a").become(State.FROZEN, "lets each call wait for its deadline of 100 ms");
        try (WatchedClient client = connect(cluster, Duration.ofMillis(100), SHORT, "a")) {
            givesUp(client);
        }
    }

    private static void givesUp(WatchedClient client) throws InterruptedException {
        String advice =
                "Pause 10 to 100 ms between attempts. Throw an IOException when config.patience(),"
                        + " here 300 ms, has passed since this append began.";
        long before = client.cluster().calls("");
        long begun = System.nanoTime();
        Throwable failure = client.fail(advice, "one");
        long millis = (System.nanoTime() - begun) / 1_000_000;
        client.cluster()
                .require(
                        failure instanceof IOException
                                && millis >= 200, // it may omit the last pause
                        "The append threw %s after %s ms."
                                .formatted(failure.getClass().getName(), millis),
                        advice);
        // A busy machine makes the late calls fewer. The last attempt may begin late.
        List<Call> calls = client.cluster().made("").stream().skip(before).toList();
        List<String> late =
                calls.stream()
                        .filter(call -> call.nanos() - calls.getFirst().nanos() > SHORT.toNanos())
                        .map(Call::name)
                        .toList();
        client.cluster()
                .require(
                        late.size() <= 3 * late.stream().distinct().count(),
                        "The client made %s more calls when its patience was used up."
                                .formatted(late.size()),
                        advice);
    }

    @Test
    void pausesBetweenAttempts() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(), "a");
        String advice = "Pause 10 to 100 ms after a failed call, and when no leader is known.";
        ScriptedServer a = cluster.server("a");
        List<Runnable> troubles =
                List.of(
                        cluster::beginElection,
                        () -> becomeAll(cluster, State.DEAD, "dies"),
                        () -> becomeAll(cluster, State.CLOSING, "closes each connection"),
                        () -> {
                            becomeAll(cluster, State.WELL, "is back");
                            cluster.elect("a");
                            a.refuseAppends(Status.UNAVAILABLE);
                        },
                        () -> a.refuseAppends(Status.ABORTED),
                        () -> a.refuseAppends(Status.DEADLINE_EXCEEDED));
        for (int i = 0; i < troubles.size(); i++) {
            cluster.afterCalls(i * CALLS_IN_TROUBLE, troubles.get(i));
        }
        cluster.afterCalls(troubles.size() * CALLS_IN_TROUBLE, () -> cluster.elect("c"));
        try (WatchedClient client = connect(cluster, "a", "b", "c")) {
            client.append(advice + " A failed GetServers is retried like a failed Produce.", "one");
        }

        // Only the shortest gaps count, because a busy machine makes any of them longer.
        long shortest =
                LongStream.concat(
                                gaps(cluster.made("Produce a"), 1),
                                gaps(cluster.made("GetServers a"), 2))
                        .min()
                        .orElse(10);
        cluster.require(
                shortest >= 9, "The client tried again after %s ms.".formatted(shortest), advice);
        List<Call> calls = cluster.made("");
        requireAPauseBelow(140, cluster.made("Produce a"), cluster, advice);
        for (int i = 0; i < troubles.size(); i++) {
            requireAPauseBelow(
                    190,
                    calls.subList(i * CALLS_IN_TROUBLE, (i + 1) * CALLS_IN_TROUBLE + 1),
                    cluster,
                    advice);
        }
    }

    private static void becomeAll(ScriptedCluster cluster, State state, String step) {
        ALL.forEach(name -> cluster.server(name).become(state, step));
    }

    private static void requireAPauseBelow(
            long millis, List<Call> calls, ScriptedCluster cluster, String advice) {
        long pause = gaps(calls, 1).filter(gap -> gap >= 9).min().orElse(10);
        cluster.require(
                pause < millis,
                "The client tried again only after %s ms.".formatted(pause),
                advice);
    }

    /// The milliseconds between calls that are `apart`.
    private static LongStream gaps(List<Call> calls, int apart) {
        return IntStream.range(apart, calls.size())
                .mapToLong(i ->
                        (calls.get(i).pauseNanos() - calls.get(i - apart).pauseNanos())
                                / 1_000_000);
    }

    @Test
    void doesNotRepeatWhatIsRefusedForGood() throws Exception {
        var others =
                EnumSet.of(
                        Status.Code.OK,
                        Status.Code.UNAVAILABLE,
                        Status.Code.ABORTED,
                        Status.Code.DEADLINE_EXCEEDED);
        for (Status.Code refusal : EnumSet.complementOf(others)) {
            ScriptedCluster cluster = cluster(GivenService.wiring(), "a");
            cluster.server("a").refuseAppends(refusal.toStatus());
            String advice =
                    "Retry only after UNAVAILABLE, ABORTED and DEADLINE_EXCEEDED. Every leader"
                            + " would give this response.";

            try (WatchedClient client = connect(cluster, AMPLE, SHORT, "a")) {
                client.fail(advice, "one");
            }

            cluster.require(
                    cluster.calls("Produce") <= 1,
                    "The client retried an append after %s.".formatted(refusal),
                    advice);
        }
    }
}
