package proglog.oracle;

import static proglog.oracle.TransactionSide.OK;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.Utils;
import proglog.Background;
import proglog.oracle.Story.Finding;
import proglog.oracle.TransactionSide.Sender;

/// Lets two transactional producers write to two partitions and commit offsets, on both brokers.
/// Requests come also twice, late, and from fenced producers. For one thread only.
final class TransactionStory {

    private static final String SKIPPED = "rejected by Kafka, and not sent to Proglog";
    private static final int STEPS = 50;
    private static final int TIMEOUT_MILLIS = 900_000; // Kafka's maximum

    private final long seed;
    private final Story story;
    private final Dice dice;
    private final TransactionSide kafka;
    private final TransactionSide node;
    private final TransactionalCommits offsets;
    private final Map<List<Object>, Integer> sequences = new HashMap<>(); // by sender and partition
    private final Set<List<Object>> rejected = new HashSet<>(); // by id and partition
    private final Set<List<Object>> undecided = new HashSet<>(); // by id and partition
    private final List<String> told = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private boolean hasDiverged;
    private int values;

    // Of the producer whose turn it is:
    private String id = "";
    private boolean bumps; // whether it speaks the protocol of KIP-890
    private String state = "";
    private int epoch;

    private TransactionStory(long seed, Story story, TransactionSide kafka, TransactionSide node) {
        this.seed = seed;
        this.story = story;
        this.dice = story.dice;
        this.kafka = kafka;
        this.node = node;
        this.offsets = new TransactionalCommits(this, story);
    }

    static List<Finding> play(long seed, RealKafka broker, int nodePort, Differences differences) {
        // The other story of this seed has other names.
        try (Story story = new Story(-seed, broker, nodePort, differences);
                var kafka = new TransactionSide(broker.port(), story.name("a"), story.name("g"));
                var node = new TransactionSide(nodePort, story.name("a"), story.name("g"))) {
            var played = new TransactionStory(seed, story, kafka, node);
            try {
                TopicSteps topics = new TopicSteps(story);
                topics.createUsual();
                played.playAll();
                topics.deleteAll();
            } catch (RuntimeException | AssertionError failure) {
                played.findings.add(
                        new Finding(
                                seed,
                                "a failure",
                                Utils.stackTrace(failure).lines().toList(),
                                played.told));
            }
            return played.findings;
        }
    }

    private void playAll() {
        int version = Math.max(1, story.version(ApiKeys.FIND_COORDINATOR));
        ask("FindCoordinator", "", side -> side.findCoordinator(story.name("ann"), version));
        if (dice.oneIn(2)) {
            turnTo("ann");
            offsets.join();
        }
        for (int i = 0; i < STEPS && !hasDiverged; i++) {
            turnTo(dice.of("ann", "ann", "bob"));
            if (state.isEmpty() && !dice.oneIn(5)) {
                init(new Sender(id, -1, false), TIMEOUT_MILLIS);
            } else {
                step();
            }
            new TransactionQueries(this, story, dice).any();
        }
        if (!hasDiverged) {
            dice.<Runnable>of(this::outlastTheTimeout, this::abortAsAnOperator).run();
        }
    }

    private void turnTo(String producer) {
        id = story.name(producer);
        bumps = (seed & (producer.equals("ann") ? 1 : 2)) == 0;
        learnState();
    }

    private void learnState() {
        var known = kafka.settled(id);
        state = known.transactionState();
        epoch = known.producerEpoch();
        if (!state.equals("Ongoing")) {
            undecided.removeIf(place -> place.contains(id));
            offsets.ended(id);
        }
    }

    String id() {
        return id;
    }

    boolean bumps() {
        return bumps;
    }

    boolean isOngoing() {
        return state.equals("Ongoing");
    }

    int end(int partition) {
        return Math.toIntExact(kafka.partition(partition).end());
    }

    int nextValue() {
        return ++values;
    }

    private void step() {
        switch (dice.below(16)) {
            case 0, 1 -> init();
            case 2, 3, 4, 5 -> end(sender(), dice.oneIn(2));
            case 6, 7, 8 -> offsets.commitOffset();
            case 9 ->
                    dice.<Runnable>of(offsets::join, offsets::commitPlainly, this::producePlainly)
                            .run();
            default -> produce(sender(), dice.below(2));
        }
    }

    // Mostly the present producer; sometimes a predecessor, or one that never was.
    Sender sender() {
        return dice.oneIn(25)
                ? new Sender(id, epoch, true)
                : new Sender(id, Math.max(0, epoch + dice.mostly(0, -1, -1, -1, -2, 1)), false);
    }

    boolean isPresent(Sender sender) {
        return !sender.isStranger() && sender.epoch() == epoch;
    }

    int version(ApiKeys api, int bumpsFrom) {
        int any = story.version(api);
        return bumps ? Math.max(any, bumpsFrom) : Math.min(any, bumpsFrom - 1);
    }

    private void init() {
        Sender sender = dice.oneIn(2) ? new Sender(id, -1, false) : sender();
        boolean wouldAbort = sender.epoch() >= 0 && !isPresent(sender) && state.equals("Ongoing");
        if (!wouldAbort || !story.differences.include("fencing")) {
            int tooLong =
                    story.differences.include("transaction timeout")
                            ? Integer.MAX_VALUE
                            : TIMEOUT_MILLIS + 1;
            init(sender, dice.mostly(TIMEOUT_MILLIS, 600_000, 600_000, 0, -1, tooLong));
        }
    }

    private void init(Sender sender, int timeoutMillis) {
        int version = Math.max(story.version(ApiKeys.INIT_PRODUCER_ID), sender.epoch() < 0 ? 0 : 3);
        change(
                "InitProducerId",
                sender,
                version,
                "timeout " + timeoutMillis,
                side -> side.init(sender, timeoutMillis, version));
    }

    private void addPartitions(Sender sender, List<Integer> partitions) {
        int version = Math.min(3, story.version(ApiKeys.ADD_PARTITIONS_TO_TXN));
        change(
                "AddPartitionsToTxn",
                sender,
                version,
                partitions,
                side -> side.addPartitions(sender, partitions, version));
    }

    private void produce(Sender sender, int partition) {
        if (!bumps && !dice.oneIn(5)) {
            addPartitions(
                    sender, dice.mostly(List.of(partition), List.of(0, 1), List.of(partition, 7)));
        }
        int next = sequences.getOrDefault(List.of(sender, partition), 0);
        boolean mayRetry =
                undecided.contains(List.of(id, partition))
                        || !story.differences.include("transactional batches");
        int last = mayRetry ? Math.max(0, next - 1) : next;
        send(sender, partition, dice.mostly(next, last, last, next + 1));
    }

    private void send(Sender sender, int partition, int sequence) {
        int version = version(ApiKeys.PRODUCE, 12);
        String value = "v" + nextValue();
        int next = sequences.getOrDefault(List.of(sender, partition), 0);
        String kind =
                sequence == next
                        ? "Produce"
                        : sequence < next ? "Produce again" : "Produce after a gap";
        List<Object> place = List.of(id, partition);
        boolean mayBeBlocked =
                rejected.contains(place) && story.differences.include("transactional batches");
        UnaryOperator<String> meaning =
                outcome ->
                        mayBeBlocked
                                        && (!bumps || sequence == next)
                                        && outcome.equals("OUT_OF_ORDER_SEQUENCE_NUMBER")
                                ? SKIPPED
                                : abortable(outcome, version >= 11);
        if (!change(
                kind,
                sender,
                version,
                "%s to %s, sequence %s".formatted(value, partition, sequence),
                side -> side.produce(sender, partition, sequence, value, version),
                meaning)) {
            rejected.add(place);
        } else if (sequence >= next) {
            sequences.put(List.of(sender, partition), sequence + 1);
            rejected.remove(place);
            undecided.add(place);
        }
    }

    // Kafka verifies the requests of several clients together, and takes the error that fits the
    // version of one of them.
    static String abortable(String outcome, boolean isKnown) {
        List<String> errors = List.of("INVALID_TXN_STATE", "TRANSACTION_ABORTABLE");
        return errors.contains(outcome) ? errors.get(isKnown ? 1 : 0) : outcome;
    }

    private void producePlainly() {
        int partition = dice.below(2);
        String value = "v" + nextValue();
        Sender sender = sender();
        change(
                "Produce plainly",
                sender,
                12,
                value + " to " + partition,
                side -> side.produce(sender, partition, -1, value, 12));
    }

    private void end(Sender sender, boolean commits) {
        do {
            endOnce(sender, dice.oneIn(10) != commits);
        } while (dice.oneIn(3));
    }

    private void endOnce(Sender sender, boolean commits) {
        int version = version(ApiKeys.END_TXN, 5);
        boolean isFenced =
                commits
                        && sender.equals(new Sender(id, epoch - 1, false))
                        && Set.of("CompleteAbort", "TimedOut").contains(state)
                        && story.differences.include("fencing");
        change(
                commits ? "EndTxn commit" : "EndTxn abort",
                sender,
                version,
                "",
                side -> side.end(sender, commits, version),
                outcome ->
                        isFenced
                                ? outcome.replace("INVALID_TXN_STATE", "PRODUCER_FENCED")
                                : outcome);
    }

    private void outlastTheTimeout() {
        turnTo(dice.of("ann", "bob"));
        init(new Sender(id, -1, false), 1);
        if (hasDiverged) {
            return;
        }
        Sender sender = new Sender(id, epoch, false);
        told.add("the transaction of %s begins and times out".formatted(sender));
        for (TransactionSide side : List.of(kafka, node)) {
            var _ = side.addPartitions(sender, List.of(0), 3);
            Background.until(() -> side.settled(id).transactionState().equals("CompleteAbort"));
        }
        describe("a timeout");
        state = "TimedOut";
        boolean commits = dice.oneIn(2);
        dice.<Runnable>of(
                        () -> endOnce(sender, commits),
                        () -> init(sender, TIMEOUT_MILLIS),
                        () -> send(sender, 0, 0))
                .run();
    }

    // Kafka's coordinator does not learn of the abort, so only the partition is compared.
    private void abortAsAnOperator() {
        turnTo("ann");
        init(new Sender(id, -1, false), TIMEOUT_MILLIS);
        Sender sender = new Sender(id, epoch, false);
        addPartitions(sender, List.of(0));
        send(sender, 0, 0);
        Sender named =
                dice.mostly(
                        sender,
                        new Sender(id, epoch, true),
                        new Sender(id, Math.max(0, epoch - 1), false));
        told.add("WriteTxnMarkers " + named);
        ask("WriteTxnMarkers", "", side -> side.abort(named, 0));
        var _ = node.settled(id);
        if (!named.isStranger() || !story.differences.include("describing transactions")) {
            ask(
                    "Fetch after WriteTxnMarkers",
                    "",
                    side -> side.partition(0).read(0, IsolationLevel.READ_COMMITTED, 1 << 20, 12));
        }
    }

    boolean change(
            String kind,
            Sender sender,
            int version,
            Object details,
            Function<TransactionSide, String> request) {
        return change(kind, sender, version, details, request, UnaryOperator.identity());
    }

    /// Plays a request that may change the state, and returns whether Kafka has accepted it.
    ///
    /// @param meaning turns Kafka's outcome into the expected one, or into [#SKIPPED]
    boolean change(
            String kind,
            Sender sender,
            int version,
            Object details,
            Function<TransactionSide, String> request,
            UnaryOperator<String> meaning) {
        if (hasDiverged) {
            return false;
        }
        String subject =
                "%s %s KIP-890 in %s by %s"
                        .formatted(kind, bumps ? "with" : "without", state, sender.role(epoch));
        String expected = meaning.apply(request.apply(kafka));
        String actual = expected.equals(SKIPPED) ? SKIPPED : request.apply(node);
        told.add(
                "%s v%s %s@%s %s: %s"
                        .formatted(kind, version, id, sender.epoch(), details, expected));
        compare(subject, expected, actual);
        hasDiverged =
                !expected.equals(actual) && (expected.startsWith(OK) || actual.startsWith(OK));
        describe(subject);
        return expected.startsWith(OK);
    }

    private void describe(String cause) {
        String hidden =
                story.differences.include("describing transactions") ? "__consumer_offsets" : "";
        String expected = kafka.describe(id, hidden);
        String actual = node.describe(id, hidden);
        if (!hasDiverged) {
            compare("DescribeTransactions after " + cause, expected, actual);
            hasDiverged = !expected.equals(actual);
        }
        learnState();
    }

    void ask(String kind, String details, Function<TransactionSide, String> query) {
        if (!hasDiverged) {
            String expected = query.apply(kafka);
            String actual = query.apply(node);
            told.add(kind + " " + details);
            compare(kind, expected, actual);
            told.removeLast();
        }
    }

    private void compare(String subject, String expected, String actual) {
        if (!expected.equals(actual)) {
            String fact = "%s: %s in Kafka, %s in Proglog".formatted(subject, expected, actual);
            findings.add(new Finding(seed, "transactions", List.of(fact), List.copyOf(told)));
        }
    }
}
