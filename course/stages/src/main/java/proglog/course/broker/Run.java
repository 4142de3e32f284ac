package proglog.course.broker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// One run of a [Scene]: what its script can do, and what has happened so far. For one thread at a
/// time.
final class Run {

    /// The place of the clients by which a script looks at the broker. No accident strikes them.
    static final String AUDITOR = "auditor";

    /// How long anything may take once nothing is down or paused any more.
    static final int PATIENCE_TICKS = 500;

    final Simulation world;
    final Nemesis nemesis;
    final Records records = new Records();
    final Generations generations = new Generations();
    final List<WatchedProducer.Claim> claims = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private Consumer<String> audience = _ -> {};
    private @Nullable Witness auditor;
    private long moments;

    Run(Simulation world, Accident accident, List<Blow> kinds) {
        this.world = world;
        this.nemesis = new Nemesis(world, accident, kinds, this::tell);
    }

    void begin() {
        world.first.nodes().forEach(world::startNode);
        settle();
        nemesis.begin();
    }

    /// Prints the steps as they happen.
    void show(Consumer<String> out, boolean withRequests) {
        out.accept("tick");
        audience = step -> out.accept("%4s  %s".formatted(world.now(), step));
        if (withRequests) {
            world.listen((request, reply) ->
                    audience.accept(
                            "    %s to `%s`: %s -> %s"
                                    .formatted(
                                            world.sender(request).name(),
                                            request.log(),
                                            world.shown(request.body()),
                                            world.shown(reply))));
        }
    }

    void tell(String step) {
        steps.add(step);
        audience.accept(step);
    }

    List<String> steps() {
        return steps;
    }

    /// A number that is greater each time, to say what has happened before what.
    long moment() {
        return ++moments;
    }

    /// A client that the script calls itself.
    Witness client(String name) {
        return new Witness(this, Program.directed(world, name, "`" + name + "`"));
    }

    Witness auditor() {
        if (auditor == null) {
            auditor = new Witness(this, Program.directed(world, AUDITOR, "A reader"));
        }
        return auditor;
    }

    /// Starts a program beside the script. An accident may crash or pause it.
    Program start(String name, Consumer<Witness> body) {
        return Program.start(
                world, name, "`" + name + "`", program -> body.accept(new Witness(this, program)));
    }

    /// The same, and starts it again whenever it has ended.
    void keepRunning(String name, Consumer<Witness> body) {
        supervise(start(name, body), () -> keepRunning(name, body));
    }

    private void supervise(Program program, Runnable restart) {
        if (program.isRunning()) {
            world.afterTicks(5, () -> supervise(program, restart));
        } else {
            tell(program.name() + " starts again.");
            restart.run();
        }
    }

    /// Waits until these programs have returned or crashed. Their witnesses bound each call.
    void join(Program... programs) {
        for (Program program : programs) {
            world.runUntil(() -> !program.isRunning());
        }
    }

    void pass(int ticks) {
        tell(ticks + " ticks pass.");
        world.pass(ticks);
    }

    boolean isOverdue(long sinceTick) {
        return world.now() >= Math.max(sinceTick, nemesis.calmTick()) + PATIENCE_TICKS;
    }

    /// Looks less and less often until nothing is wrong, and throws what is still wrong too late.
    void eventually(Supplier<Optional<Breach>> wrong) {
        long since = world.now();
        for (Optional<Breach> found = wrong.get(); found.isPresent(); found = wrong.get()) {
            if (isOverdue(since)) {
                tell("%s ticks pass without an accident.".formatted(PATIENCE_TICKS));
                throw found.get();
            }
            world.pass(2 + (world.now() - since) / 4);
        }
    }

    /// Waits until each log has a leader, on the nodes where it belongs.
    void settle() {
        long since = world.now();
        while (!world.unsettled().isEmpty() && !isOverdue(since)) {
            world.pass(1);
        }
        requireSettled();
    }

    /// Comes before a client is blamed for a long wait.
    void requireSettled() {
        List<String> logs = world.unsettled();
        for (String log : logs) {
            world.nodes.values().forEach(node -> node.standing(log).ifPresent(this::tell));
        }
        Breach.require(
                logs.isEmpty(),
                "A log gets no leader, or cannot change its voters.",
                "The mistake is in Raft: run ./learn check 8.");
    }

    /// Ends the accidents, and waits until nothing is down or paused.
    void calm() {
        nemesis.end();
        world.runUntil(() -> world.now() >= nemesis.calmTick());
    }

    /// Crashes the node that leads `log`, for some time.
    void crashLeader(String log) {
        String node = world.leader(log).orElseThrow().node();
        tell("`%s`, which leads `%s`, crashes.".formatted(node, log));
        nemesis.crash(node);
    }

    /// Ends the accidents, and compares `topic` with what was sent.
    void audit(String topic) {
        calm();
        Tail tail = new Tail(auditor(), world.layout().partitions(topic));
        eventually(() -> records.missingFrom(tail.readOn()));
    }

    /// Has another client send the values 1 to `count` with `key` to `orders`, without accidents.
    List<Item> fill(String key, int count) {
        Witness shop = new Witness(this, Program.directed(world, AUDITOR, "The shop")).silent();
        List<Item> items =
                IntStream.rangeClosed(1, count)
                        .mapToObj(value -> new Item(key, String.valueOf(value)))
                        .toList();
        items.forEach(item -> shop.send("orders", key, item.value()));
        tell("The shop sends %s to `%s`.".formatted(items, partitionOf("orders", key)));
        return items;
    }

    /// The partition in which `key` belongs; the topic's name if it has none.
    String partitionOf(String topic, String key) {
        List<String> partitions = world.layout().partitions(topic);
        return partitions.isEmpty()
                ? topic
                : partitions.get(Math.floorMod(key.hashCode(), partitions.size()));
    }

    void requirePosition(String group, String partition, long expected, String advice) {
        long position = auditor().position(group, partition);
        Breach.require(
                position == expected,
                "The position of `%s` in `%s` is %s, and should be %s."
                        .formatted(group, partition, position, expected),
                advice);
    }
}
