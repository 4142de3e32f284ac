package proglog.course.broker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The reader's client, with each call bounded in time, told in the story, and held to the run's
/// invariants. For one program only.
final class Witness implements BrokerClient {

    private final Run run;
    private final Program program;
    private final BrokerClient client;
    private final Map<String, Object> told = new HashMap<>();
    private boolean isSilent;

    Witness(Run run, Program program) {
        this.run = run;
        this.program = program;
        this.client = get("its constructor", () -> run.world.broker.client(program));
    }

    Program program() {
        return program;
    }

    /// Leaves this client's calls out of the story.
    Witness silent() {
        isSilent = true;
        return this;
    }

    void tell(String deed) {
        if (!isSilent) {
            run.tell(program.name() + " " + deed + ".");
        }
    }

    // A loop asks the same again and again.
    private boolean isNews(String question, Object result) {
        return !result.equals(told.put(question, result));
    }

    /// For a started program to throw.
    Program.Crash crash() {
        tell("crashes");
        return new Program.Crash();
    }

    <T> T get(String method, Supplier<T> call) {
        AtomicBoolean isOver = new AtomicBoolean();
        watch(method, run.world.now(), isOver);
        try {
            return Objects.requireNonNull(call.get(), () -> method + " returns null");
        } finally {
            isOver.set(true);
        }
    }

    void perform(String method, Runnable call) {
        get(
                method,
                () -> {
                    call.run();
                    return true;
                });
    }

    private void watch(String method, long sinceTick, AtomicBoolean isOver) {
        if (isOver.get()) {
            return;
        }
        if (run.isOverdue(sinceTick)) {
            run.requireSettled();
            throw new Breach(
                    "%s is stuck in %s for %s ticks. %s"
                            .formatted(
                                    program.name(), method, Run.PATIENCE_TICKS, program.lastCall()),
                    "Does it go on to the next replica after each reply but Applied? If logs can"
                            + " move, does it fetch the layout after each round in vain?");
        }
        run.world.afterTicks(Run.PATIENCE_TICKS / 5, () -> watch(method, sinceTick, isOver));
    }

    /// Holds `work` to a budget of calls.
    void within(int mostCalls, String what, Runnable work, String advice) {
        long before = program.calls();
        work.run();
        long calls = program.calls() - before;
        Breach.require(
                calls <= mostCalls,
                "%s takes %s calls, and the budget is %s.".formatted(what, calls, mostCalls),
                advice);
    }

    @Override
    public void send(String topic, String key, String value) {
        store(topic, new Item(key, value), Optional.empty(), () -> client.send(topic, key, value));
    }

    void store(String topic, Item item, Optional<Records.Transaction> transaction, Runnable send) {
        String partition = run.partitionOf(topic, item.key());
        tell(
                "sends "
                        + item
                        + " for `"
                        + partition
                        + (transaction.isPresent() ? "`, in a transaction" : "`"));
        run.records.sending(item, partition, run.moment(), transaction);
        perform("send", send);
        run.records.acknowledged(item, run.moment());
    }

    @Override
    public Page read(String partition, long offset) {
        Page page = get("read", () -> client.read(partition, offset));
        int size = page.items().size();
        if (size > 0 || page.next() != offset) {
            tell(
                    "reads `%s` from %s: %s, and next is %s"
                            .formatted(partition, offset, page.items(), page.next()));
        }
        Breach.require(
                size <= Broker.PAGE_ITEMS,
                "A page has too many records.",
                "A page has at most PAGE_ITEMS.");
        Breach.require(
                page.next() >= offset + size,
                "A page's next is too low.",
                "next is behind the page's last record, and never before the given offset.");
        page.items().forEach(item -> run.records.read(partition, item));
        return page;
    }

    @Override
    public void create(String topic, int count) {
        tell("creates `%s` with %s partition%s".formatted(topic, count, count == 1 ? "" : "s"));
        perform("create", () -> client.create(topic, count));
    }

    @Override
    public void move(String partition, List<String> nodes) {
        tell("moves `%s` to %s".formatted(partition, nodes));
        perform("move", () -> client.move(partition, nodes));
    }

    @Override
    public long position(String group, String partition) {
        long position = get("position", () -> client.position(group, partition));
        if (position != 0 && isNews(group + " " + partition, position)) {
            tell("finds `%s` at position %s of `%s`".formatted(group, position, partition));
        }
        return position;
    }

    @Override
    public void consume(String group, String partition, Delivery delivery, Consumer<Item> handler) {
        tell(
                "consumes `%s` for `%s`, at %s once"
                        .formatted(
                                partition,
                                group,
                                delivery == Delivery.AT_LEAST_ONCE ? "least" : "most"));
        perform("consume", () -> client.consume(group, partition, delivery, handler));
    }

    /// A handler that tells of each record, and adds it to `bills`.
    Consumer<Item> billing(List<Item> bills) {
        return item -> {
            tell("bills " + item);
            bills.add(item);
            Breach.require(
                    bills.size() < 500,
                    "The same records are billed without end.",
                    "Does each page begin at the committed position, and is its next committed?");
        };
    }

    @Override
    public Assignment heartbeat(String group, String topic) {
        long known = run.generations.latest(group);
        Assignment assignment = get("heartbeat", () -> client.heartbeat(group, topic));
        if (isNews(group, assignment)) {
            tell(
                    "sends a heartbeat, and owns %s in generation %s of `%s`"
                            .formatted(
                                    assignment.partitions(),
                                    assignment.generation(),
                                    assignment.group()));
        }
        Breach.require(
                assignment.group().equals(group),
                "An assignment names another group than its heartbeat.",
                "Its first component is the group.");
        run.generations.assigned(program, assignment, known);
        return assignment;
    }

    @Override
    public boolean commit(Assignment assignment, String partition, long offset) {
        boolean isZombie = run.generations.isOver(assignment);
        boolean isAccepted = get("commit", () -> client.commit(assignment, partition, offset));
        tell(
                "commits position %s of `%s` in generation %s, which is %s"
                        .formatted(
                                offset,
                                partition,
                                assignment.generation(),
                                isAccepted ? "accepted" : "rejected"));
        Breach.require(
                !isZombie || !isAccepted,
                "A zombie's commit is accepted: its generation is over.",
                "Compare the generation of the given assignment with the group's, whoever owns the"
                        + " partition.");
        return isAccepted;
    }

    @Override
    public void poll(String group, String topic, Consumer<Item> handler) {
        if (isNews("poll", group)) {
            tell("begins to poll for `%s`".formatted(group));
        }
        perform("poll", () -> client.poll(group, topic, handler));
    }

    @Override
    public Producer producer(String name) {
        return new WatchedProducer(run, this, name, () -> client.producer(name));
    }
}
