package proglog.course.client;

import static proglog.course.ListLog.FAR;

import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import proglog.Deadline;
import proglog.ProducerSequence;
import proglog.course.client.ScriptedRaft.Snapshot;

/// Stage retries: an append that is sent again is stored once.
public abstract class RepeatingChecks extends NumberingChecks {

    private static final int IN_FLIGHT = 64;
    private static final int CROWD = 12_000;
    private static final int PER_STREAM = 400;

    // Two producers whose ids differ only in the upper half.
    private static final long ANN = 7_000_000_000L;
    private static final long BOB = ANN - (2L << 32);

    private static final String REPLICATE =
            "Put producer and sequence into the command, so that the state machine of every server"
                    + " remembers them with the offset.";

    /// The reader's server.
    protected abstract Wiring server();

    @Test
    void aRepetitionGetsTheFirstAnswer() throws IOException {
        ScriptedCluster cluster = cluster(server(), "a");

        send(cluster, "a", ANN, FAR + 1, 0, REPLICATE, "one", "two");
        send(cluster, "a", ANN, FAR + 2, 2, REPLICATE, "three");
        send(cluster, "a", ANN, FAR + 2, 2, REPLICATE, "three");

        cluster.requireLog("a", List.of("one", "two", "three"), REPLICATE);
    }

    @Test
    void onlyTheSamePairIsARepetition() throws IOException {
        ScriptedCluster cluster = cluster(server(), "a");
        String pair = "An append is a retry only if both producer and sequence are known.";
        String none = "Producer 0 means that the client has no id. Store each of its appends.";

        send(cluster, "a", 7, 1, 0, pair, "same");
        send(cluster, "a", -7, 1, 1, pair, "same");
        send(cluster, "a", Long.MIN_VALUE + 7, 1, 2, pair, "same");
        send(cluster, "a", 0, 0, 3, none, "same");
        send(cluster, "a", 0, 0, 4, none, "same");
        // Pairs that collide in an int, in a sum, in an XOR, or as digits in a row.
        long[][] others = {{7, (1L << 32) + 1}, {6, 2}, {1, 7}, {1, 11}, {11, 1}, {0, 5}, {0, 5}};
        for (int i = 0; i < others.length; i++) {
            send(
                    cluster,
                    "a",
                    others[i][0],
                    others[i][1],
                    5 + i,
                    others[i][0] == 0 ? none : pair,
                    "same");
        }
        List<String> values = List.of("", "\u00e9".repeat(40_100));
        new DirectCalls(cluster).produce("a", 0, 0, values.toArray(String[]::new));
        cluster.require(
                cluster.server("b").records().stream()
                        .skip(5L + others.length)
                        .toList()
                        .equals(values),
                "An empty and a long value were not stored as they were sent.",
                "Pass the bytes of LogMachine.command(values) on unchanged.");
    }

    @Test
    void theNextLeaderRecognisesARepetition() throws Exception {
        ScriptedCluster cluster = cluster(server(), "a");
        cluster.server("a")
                .loseNextAnswer(
                        Status.UNAVAILABLE,
                        () -> {
                            cluster.kill("a");
                            cluster.elect("b");
                        });

        try (WatchedClient client = connect(cluster, "a")) {
            client.append(REPLICATE, "one");
            client.append(REPLICATE, "two");
        }

        cluster.requireLog("b", List.of("one", "two"), REPLICATE);
        cluster.requireLog("c", List.of("one", "two"), REPLICATE);
    }

    @Test
    void sequencesMayJumpAndArriveOutOfOrder() throws IOException {
        ScriptedCluster cluster = cluster(server(), "a");
        String advice = "A sequence that is not remembered is new, whether it is higher or lower.";

        send(cluster, "a", ANN, FAR + 1, 0, advice, "one");
        send(cluster, "a", ANN, FAR + 66, 1, advice, "two");
        send(cluster, "a", ANN, FAR + 65, 2, advice, "three");
    }

    @Test
    void remembersAllAppendsThatMayBeInFlight() throws IOException {
        ScriptedCluster cluster = cluster(server(), "a");
        String advice =
                "A producer may retry any of its last %s appends. Remember at least so many for"
                                .formatted(IN_FLIGHT)
                        + " each producer, each with its offset.";
        LongStream.range(0, IN_FLIGHT)
                .forEach(i -> send(cluster, "a", ANN, FAR + i + 1, i, advice, "x"));
        send(cluster, "a", BOB, FAR + 1, IN_FLIGHT, advice, "y");

        LongStream.range(0, IN_FLIGHT)
                .forEach(i -> send(cluster, "a", ANN, FAR + i + 1, i, advice, "x"));
    }

    @Test
    void remembersThroughARestart() throws IOException {
        ScriptedCluster cluster = cluster(server(), "a");
        String advice = "Raft applies all commands again, also the retries. Skip the same ones.";
        send(cluster, "a", ANN, FAR + 1, 0, advice, "one");
        send(cluster, "a", ANN, FAR + 1, 0, advice, "one");
        send(cluster, "a", ANN, FAR + 2, 1, advice, "two");

        cluster.restart("a", Optional.empty());

        send(cluster, "a", ANN, FAR + 2, 1, advice, "two");
        cluster.requireLog("a", List.of("one", "two"), advice);
    }

    @Test
    void remembersThroughASnapshot() throws IOException {
        restores(1 << 20);
        restores(3);
    }

    private void restores(int readBytes) throws IOException {
        ScriptedCluster cluster = cluster(server(), "a");
        String advice =
                "A snapshot replaces the commands before it. It needs what you remember and the"
                        + " inner machine's snapshot, and restore must read exactly the first part."
                        + " Close neither stream, and write ids and sequences as longs.";
        cluster.kill("c");
        send(cluster, "a", ANN, FAR + 1, 0, advice, "one");
        send(cluster, "a", ANN, FAR + 2, 1, advice, "two");
        send(cluster, "a", BOB, FAR + 1, 2, advice, "three");

        restoreOnC(cluster, readBytes, advice);
        cluster.requireLog("c", List.of("one", "two", "three"), advice);
        send(cluster, "c", ANN, FAR + 1, 0, advice, "one");
        send(cluster, "c", BOB, FAR + 1, 2, advice, "three");
        send(cluster, "c", ANN, FAR + 3, 3, advice, "four");
    }

    @Test
    void remembersManyProducersOfALongLogThroughASnapshot() throws IOException {
        String advice =
                "Remember every producer. Ids, sequences and offsets are longs, and a count is an"
                        + " int, also in the snapshot.";
        ScriptedCluster cluster = cluster(LongLogMachine.below(server()), "a");
        cluster.kill("c");
        sendMany(cluster, "a", advice);
        sendMany(cluster, "a", advice);
        restoreOnC(cluster, 1 << 20, advice);
        sendMany(cluster, "c", advice);
    }

    private static void sendMany(ScriptedCluster cluster, String leader, String advice) {
        for (int i = 0; i < 300; i++) {
            long offset = new DirectCalls(cluster).produce(leader, ANN + ((long) i << 32), 1, "x");
            cluster.require(
                    offset == FAR + i,
                    "The value is at offset %s, but the response is %s.".formatted(FAR + i, offset),
                    advice);
        }
    }

    @Test
    void remembersTheLastAppendsAtEveryMoment() throws IOException {
        ScriptedCluster cluster = cluster(server(), "a");
        String advice =
                "At every moment a producer's last 64 appends must be known, also after a snapshot."
                        + " If you evict, evict only the oldest.";
        cluster.kill("c");
        new DirectCalls(cluster)
                .stream(
                        "a",
                        LongStream.range(0, IN_FLIGHT).mapToObj(RepeatingChecks::ofAnn).toList());
        restoreOnC(cluster, 1 << 20, advice);

        cluster.step(
                "the producer goes on, and after each append retries the oldest of its last 64");
        List<Long> expected =
                LongStream.range(IN_FLIGHT, 260)
                        .flatMap(i -> LongStream.of(i, i - IN_FLIGHT + 1))
                        .boxed()
                        .toList();
        List<Long> found =
                new DirectCalls(cluster)
                        .stream("c", expected.stream().map(RepeatingChecks::ofAnn).toList());

        cluster.require(
                found.equals(expected),
                "A retry on a stream did not get the offset of its first attempt. 260 appends have made %s records."
                        .formatted(cluster.server("c").records().size()),
                advice);
    }

    private static ProducerSequence ofAnn(long earlierAppends) {
        return new ProducerSequence(ANN, earlierAppends + 1);
    }

    @Test
    void remembersASlowProducerBesideAFastOne() throws IOException {
        outlasts(
                RepeatingChecks::ofAnn,
                "one fast producer",
                "That was the slow producer's latest append. Remember the last 64 of each producer,"
                        + " however much the others append.");
    }

    @Test
    void remembersASlowProducerAmongManyOthers() throws IOException {
        outlasts(
                i -> new ProducerSequence(ANN + i, 1),
                "as many new producers",
                "A silent producer may still retry, so the lesson rules out forgetting a"
                        + " producer.");
    }

    private void outlasts(LongFunction<ProducerSequence> others, String who, String advice)
            throws IOException {
        ScriptedCluster cluster = cluster(server(), "a");
        cluster.kill("c");
        send(cluster, "a", 7, 1, 0, advice, "slow");
        cluster.step("the response is lost, and producer 7 takes its time");

        // A server that waits to fill its batches is right too, and gets fewer appends.
        Deadline enough = Deadline.after(Duration.ofSeconds(10));
        long count = 0;
        for (; count < CROWD && !enough.hasPassed(); count += PER_STREAM) {
            new DirectCalls(cluster)
                    .stream(
                            "a",
                            LongStream.range(count, count + PER_STREAM).mapToObj(others).toList());
        }
        cluster.step("those were %s appends of %s".formatted(count, who));

        send(cluster, "a", 7, 1, 0, advice, "slow");
        restoreOnC(cluster, 1 << 20, advice);
        send(cluster, "c", 7, 1, 0, advice + " That goes for a snapshot, too.", "slow");
    }

    @Test
    void aRunningFollowerTakesOverASnapshot() throws IOException {
        ScriptedCluster cluster = cluster(server(), "a");
        String advice =
                "Raft also restores a machine that is not empty. Replace all that it remembers.";
        send(cluster, "a", ANN, 1, 0, advice, "one");
        cluster.server("c").become(ScriptedServer.State.LAGGING, "falls behind");
        send(cluster, "a", ANN, 2, 1, advice, "two");

        cluster.step("`c` gets a snapshot from `a`, without a restart");
        try {
            cluster.server("c").raft().restore(cluster.server("a").raft().save(1 << 20));
        } catch (IOException | RuntimeException failure) {
            throw cluster.story("A snapshot failed with " + failure, advice, failure);
        }
        cluster.elect("c");

        send(cluster, "c", ANN, 2, 1, advice, "two");
    }

    private static void restoreOnC(ScriptedCluster cluster, int readBytes, String advice) {
        try {
            cluster.step(
                    "`a` takes a snapshot, of which a read returns up to %s bytes"
                            .formatted(readBytes));
            cluster.server("a").raft().save(readBytes);
            cluster.step("`a` takes a second snapshot");
            Snapshot snapshot = cluster.server("a").raft().save(readBytes);
            cluster.restart("c", Optional.of(snapshot));
            cluster.step("`c` takes a snapshot of its own");
            cluster.restart("c", Optional.of(cluster.server("c").raft().save(readBytes)));
        } catch (IOException | RuntimeException failure) {
            throw cluster.story("A snapshot failed with " + failure, advice, failure);
        }
        cluster.elect("c");
    }

    /// Appends at `leader`, which must answer `expected` and store the values only if they are new.
    private static void send(
            ScriptedCluster cluster,
            String leader,
            long producer,
            long sequence,
            long expected,
            String advice,
            String... values) {
        long end = Math.max(cluster.server(leader).records().size(), expected + values.length);
        long offset = new DirectCalls(cluster).produce(leader, producer, sequence, values);
        int size = cluster.server(leader).records().size();
        String harm = size > end ? "A retry was stored again" : "An append was not stored";
        cluster.require(
                size == end,
                "%s: the log should have %s records, but has %s.".formatted(harm, end, size),
                advice);
        cluster.require(
                offset == expected,
                "The values are at offset %s, but the response is %s.".formatted(expected, offset),
                advice);
    }
}
