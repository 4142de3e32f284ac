package proglog.course.client;

import io.grpc.Status;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import proglog.ProducerSequence;
import proglog.v1.ProduceRequest;

/// The first checks of [RepeatingChecks]: how the client names its appends.
abstract class NumberingChecks extends ClientChecks {

    private static final String NUMBER =
            "Choose a random producer_id other than 0 for each client. Count its appends from 1 on,"
                    + " and send every attempt of an append with the same sequence.";
    private final List<ProducerSequence> sent = new CopyOnWriteArrayList<>();

    private void note(ProduceRequest request) {
        sent.add(new ProducerSequence(request.getProducerId(), request.getSequence()));
    }

    @Test
    void theClientNumbersItsAppendsAndNotItsAttempts() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(this::note), "a");

        try (WatchedClient client = connect(cluster, "a")) {
            cluster.server("a").loseNextAnswer(Status.UNAVAILABLE, () -> {});
            client.append(NUMBER, "one", "two");
            client.append(NUMBER, "three");
        }

        List<Long> sequences = sent.stream().map(ProducerSequence::sequence).toList();
        List<Long> producers = sent.stream().map(ProducerSequence::producer).distinct().toList();
        cluster.require(
                producers.size() == 1 && !producers.contains(0L),
                "The client should send one producer_id other than 0, but sends %s. The log is %s."
                        .formatted(producers, cluster.server("a").records()),
                NUMBER);
        cluster.require(
                sequences.equals(List.of(1L, 1L, 2L)),
                "The requests should have the sequences [1, 1, 2], but have %s."
                        .formatted(sequences),
                NUMBER);
    }

    @Test
    void theClientKeepsTheNumberAfterEachKindOfFailure() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(this::note), "a");
        Status closed = Status.UNKNOWN.withCause(new ClosedChannelException());

        try (WatchedClient client = connect(cluster, "a")) {
            for (Status lost : List.of(Status.ABORTED, Status.DEADLINE_EXCEEDED, closed)) {
                sent.clear();
                cluster.server("a").loseNextAnswer(lost, () -> {});
                client.append(NUMBER, "one");
                cluster.require(
                        sent.getFirst().equals(sent.getLast()),
                        "After %s the retry has a new name, so it is stored again: %s."
                                .formatted(lost.getCode(), sent),
                        NUMBER);
            }
        }
    }

    @Test
    void twoClientsAreTwoProducers() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(this::note), "a");

        for (String value : List.of("one", "two")) {
            try (WatchedClient client = connect(cluster, "a")) {
                client.append(NUMBER, value);
            }
        }

        cluster.require(
                sent.getFirst().producer() != sent.getLast().producer(),
                "Two clients have the same producer_id, so one's appends pass for retries.",
                NUMBER);
    }

    @Test
    void eachRunOfAProgramIsAnotherProducer() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(this::note), "a");
        String advice =
                "The servers remember the producers of earlier runs, and drop what looks like a"
                    + " retry. Draw the id from all longs, with no fixed seed, counter or clock.";

        for (int run = 0; run < 4; run++) {
            cluster.step("the program starts");
            try (WatchedClient client = NewRun.of(this).connect(cluster, "a")) {
                client.append(advice, "one");
            }
        }

        List<Long> ids = sent.stream().map(ProducerSequence::producer).toList();
        cluster.require(
                ids.stream().distinct().count() == 4
                        && ids.stream().anyMatch(id -> Math.abs(id - ids.getFirst()) > 1L << 40),
                "Four runs of a program have the producer ids %s.".formatted(ids),
                advice);
    }

    @Test
    void theClientNeverReusesTheSequenceOfAFailedAppend() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(this::note), "a");
        String advice = "A failed append may be stored. The next one needs a new sequence.";

        try (WatchedClient client = connect(cluster, "a")) {
            cluster.server("a").loseNextAnswer(Status.INTERNAL, () -> {});
            client.fail("Retry only after UNAVAILABLE, ABORTED and DEADLINE_EXCEEDED.", "one");
            client.append(advice, "two");
        }

        cluster.require(
                !sent.getFirst().equals(sent.getLast()),
                "'two' has the sequence of 'one', so a server would acknowledge it and drop it.",
                advice);
    }

    @Test
    void theClientNeverReusesTheSequenceOfAnAppendThatItGaveUp() throws Exception {
        ScriptedCluster cluster = cluster(GivenService.wiring(this::note), "a");
        String advice = "An append that ran out of patience may be stored. Its number is used up.";
        try (WatchedClient client =
                connect(cluster, WatchedClient.AMPLE, Duration.ofMillis(150), "a")) {
            cluster.server("a")
                    .become(ScriptedServer.State.CUT_OFF, "is cut off from the other servers");
            client.fail(advice, "one");
            List<ProducerSequence> used = List.copyOf(sent);
            sent.clear();
            client.fail(advice, "two");
            cluster.require(
                    sent.stream().noneMatch(used::contains),
                    "'two' has the sequence of 'one'.",
                    advice);
            cluster.require(
                    sent.stream().distinct().count() <= 1,
                    "The attempts of 'two' have different names.",
                    NUMBER);
        }
    }
}
