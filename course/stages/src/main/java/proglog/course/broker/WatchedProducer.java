package proglog.course.broker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The reader's producer, as a [Witness] sees it: each outcome needs a reason. For one program
/// only.
final class WatchedProducer implements Producer {

    /// A request for a producer, which may take effect at any moment until it has returned.
    static final class Claim {
        private final String name;
        private final Program program;
        private final long begun;
        private long returned = Long.MAX_VALUE;
        private boolean knowsItIsFenced;

        private Claim(String name, Program program, long begun) {
            this.name = name;
            this.program = program;
            this.begun = begun;
        }

        boolean hasFenced(Program asked) {
            return knowsItIsFenced && program.equals(asked);
        }
    }

    private final Run run;
    private final Witness witness;
    private final Claim claim;
    private final Producer producer;
    private final List<Assignment> assignments = new ArrayList<>();
    private Optional<Records.Transaction> open = Optional.empty();
    private long begunTick;

    WatchedProducer(Run run, Witness witness, String name, Supplier<Producer> readers) {
        this.run = run;
        this.witness = witness;
        this.claim = new Claim(name, witness.program(), run.moment());
        run.claims.add(claim);
        witness.tell("takes a producer named `" + name + "`");
        this.producer = witness.get("producer", readers);
        claim.returned = run.moment();
    }

    private void begin() {
        if (open.isEmpty()) {
            open = Optional.of(new Records.Transaction());
            begunTick = run.world.now();
            assignments.clear();
        }
    }

    @Override
    public void send(String topic, String key, String value) {
        begin();
        witness.store(topic, new Item(key, value), open, () -> producer.send(topic, key, value));
    }

    @Override
    public void advance(Assignment assignment, String partition, long offset) {
        begin();
        assignments.add(assignment);
        witness.tell(
                "adds position %s of `%s` in generation %s to its transaction"
                        .formatted(offset, partition, assignment.generation()));
        witness.perform("advance", () -> producer.advance(assignment, partition, offset));
    }

    @Override
    public Outcome commit() {
        boolean isReplaced =
                rivals().anyMatch(rival ->
                        rival.begun > claim.returned && rival.returned < Long.MAX_VALUE);
        boolean isZombie = assignments.stream().anyMatch(run.generations::isOver);
        open.ifPresent(transaction -> transaction.become(Records.Fate.IN_DOUBT));
        Outcome outcome = witness.get("commit", producer::commit);
        witness.tell(
                "commits%s, and is told %s"
                        .formatted(open.isPresent() ? "" : " without a transaction", outcome));
        claim.knowsItIsFenced |= outcome == Outcome.FENCED;
        if (open.isPresent()) {
            Breach.require(
                    !isReplaced || outcome == Outcome.FENCED,
                    "A fenced producer is told " + outcome + ".",
                    "Its name has had a later producer since before this commit, so the outcome is"
                            + " FENCED.");
            Breach.require(
                    !isZombie || outcome != Outcome.COMMITTED,
                    "A zombie's transaction is committed: the generation of a position is over.",
                    "Check the generation of every position in the entry that decides.");
            requireReason(outcome);
        }
        end(outcome == Outcome.COMMITTED ? Records.Fate.COMMITTED : Records.Fate.ABORTED);
        return outcome;
    }

    private void requireReason(Outcome outcome) {
        boolean mayBeReplaced = rivals().anyMatch(rival -> rival.returned > claim.begun);
        long age = run.world.now() - begunTick;
        Breach.require(
                outcome != Outcome.FENCED || mayBeReplaced,
                "The latest producer of its name is fenced.",
                "Only a new producer of the same name raises the epoch, and only once.");
        Breach.require(
                outcome != Outcome.ABORTED
                        || mayBeReplaced
                        || age >= Broker.TRANSACTION_TICKS
                        || !assignments.isEmpty(),
                "A transaction is aborted without a reason, " + age + " ticks after it began.",
                "Can a request for another transaction end this one? If it can time out, when does"
                        + " its time begin?");
    }

    private Stream<Claim> rivals() {
        return run.claims.stream()
                .filter(other -> !other.equals(claim) && other.name.equals(claim.name));
    }

    @Override
    public void abort() {
        witness.tell(open.isPresent() ? "aborts" : "aborts without a transaction");
        end(Records.Fate.ABORTED);
        witness.perform("abort", producer::abort);
    }

    private void end(Records.Fate fate) {
        open.ifPresent(transaction -> transaction.become(fate));
        open = Optional.empty();
    }
}
