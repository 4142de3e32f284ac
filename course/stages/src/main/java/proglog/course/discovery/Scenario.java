package proglog.course.discovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import proglog.course.GossipProtocol;
import proglog.course.Story;

/// One run of a check: what it does to the network, and what the nodes must believe then. For one
/// thread only.
///
/// A node is *right* when it lists exactly the running nodes, with their tags.
final class Scenario {

    /// The ticks in which all nodes must be right after a change.
    static final int PATIENCE = 600;

    /// The ticks of a pause that is no death.
    static final int BRIEF = 60;

    private static final int STEADY = 300;
    private static final int SLOW = 100;

    private record Wrong(String observer, String subject, String text) {}

    final SimulatedNetwork network;
    private final long seed;
    private final List<Budget> budgets = new ArrayList<>();

    Scenario(GossipProtocol.Factory factory, long seed) {
        this.network = new SimulatedNetwork(factory, seed);
        this.seed = seed;
    }

    /// From now on, a node may send so many packets in a tick, on average.
    void limitTraffic(int perTick) {
        budgets.add(new Budget(network, perTick));
    }

    /// Runs on after the script, and requires that its faults have left no traffic behind.
    void requireCalm() {
        network.repairLinks();
        network.lose(0);
        network.tell("from now on all links work, and nothing happens");
        run(BRIEF);
        limitTraffic(Budget.CALM);
        run(STEADY);
    }

    private void step() {
        network.step();
        budgets.forEach(Budget::count);
    }

    /// Starts `size` nodes, called a, b, c and so on, and runs until they know each other.
    void form(int size) {
        List<String> names =
                IntStream.range(0, size).mapToObj(i -> Character.toString('a' + i)).toList();
        network.tell("a to " + names.getLast() + " start; a is the seed of the others");
        for (String name : names) {
            network.start(name, "tag of " + name, name.equals("a") ? List.of() : List.of("a"));
            run(1 + (int) (seed % 3)); // so that the nodes' periods do not begin together
        }
        for (int i = 0; i < PATIENCE && wrong(this::anyError).isPresent(); i++) {
            step();
        }
        require(
                this::anyError,
                PATIENCE + " ticks after the start, ",
                "A newcomer knows only its seed. Who tells it of the others, and them of it?");
    }

    void start(String name, String tag, String... seeds) {
        String known = seeds.length == 0 ? "no seed" : "the seed " + String.join(" and ", seeds);
        network.tell(name + " starts with the tag " + quoted(tag) + " and " + known);
        network.start(name, tag, List.of(seeds));
    }

    void kill(String name) {
        network.tell(name + " crashes");
        network.kill(name);
    }

    void pause(String name) {
        network.tell(name + " pauses, as in a long garbage collection; its packets wait for it");
        network.pause(name, true);
    }

    void resume(String name) {
        network.tell(name + " goes on");
        network.pause(name, false);
    }

    /// Cuts every link between the two groups, in both directions.
    void cut(List<String> these, List<String> those) {
        network.tell(
                "the network is cut between %s and %s"
                        .formatted(String.join("+", these), String.join("+", those)));
        for (String one : these) {
            for (String other : those) {
                network.delay(one, other, SimulatedNetwork.CUT);
                network.delay(other, one, SimulatedNetwork.CUT);
            }
        }
    }

    /// Delays the packets between two nodes, in both directions.
    void slow(String one, String other) {
        network.tell(
                "packets between %s and %s take %s ticks longer from now on"
                        .formatted(one, other, SLOW));
        network.delay(one, other, SLOW);
        network.delay(other, one, SLOW);
    }

    void heal() {
        network.tell("all links work again");
        network.repairLinks();
    }

    /// Lets time pass, and asks nothing.
    void run(int ticks) {
        for (int i = 0; i < ticks; i++) {
            step();
        }
    }

    /// Runs, and requires at each tick that no node drops a running one.
    void keepTheLiving(int ticks, String advice) {
        hold(ticks, this::missing, advice);
    }

    /// The same, and no node even suspects a running one.
    void trustTheLiving(int ticks, String advice) {
        hold(ticks, node -> missing(node).or(() -> suspected(node)), advice);
    }

    /// Runs for [#PATIENCE] ticks. Then all nodes must be right, and stay so.
    void settle(String advice) {
        run(PATIENCE);
        requireSettled(advice);
    }

    /// Requires that all nodes are right, [#PATIENCE] ticks after a change, and that they stay so.
    void requireSettled(String advice) {
        wrong(this::anyError)
                .ifPresent(wrong -> {
                    network.timeline.addWait(network.now(), wrong.observer(), wrong.subject());
                    String when = PATIENCE + " ticks after the last change, ";
                    throw story(wrong.observer(), wrong.subject(), when + wrong.text(), advice);
                });
        hold(STEADY, this::anyError, advice);
    }

    /// Repeats packets of the whole run, and requires that all nodes stay right and suspect none.
    void ignoreOldPackets(String advice) {
        network.tell("from now on, copies of old packets arrive");
        for (int i = 0; i < STEADY; i++) {
            network.repeatAnOldPacket();
            hold(1, node -> anyError(node).or(() -> suspected(node)), advice);
        }
    }

    /// Runs until `name` lists all running nodes, whatever the others believe.
    void awaitFullView(String name, String advice) {
        network.observeOnly(name);
        Function<SimulatedNode, Optional<Wrong>> rule =
                node -> node.name.equals(name) ? missing(node) : Optional.empty();
        for (int i = 0; i < PATIENCE && wrong(rule).isPresent(); i++) {
            step();
        }
        require(rule, "At tick " + network.now() + ", ", advice);
    }

    /// Pauses `name` for a short time, so many times. Each pause begins when no node suspects it.
    void pauseBriefly(String name, int times, String advice) {
        for (int pause = 1; pause <= times; pause++) {
            network.tell(
                    "pause number %s of %s begins, and lasts %s ticks"
                            .formatted(pause, name, BRIEF));
            network.pause(name, true);
            keepTheLiving(BRIEF, advice);
            resume(name);
            for (int i = 0; i < PATIENCE && (i < 20 || wrong(this::suspected).isPresent()); i++) {
                keepTheLiving(1, advice);
            }
            requireNoSuspicion(advice);
        }
    }

    /// Whether any node lists `name`.
    boolean isListed(String name) {
        return network.running().stream().anyMatch(node -> node.members.containsKey(name));
    }

    /// Requires that no node suspects a running one now.
    void requireNoSuspicion(String advice) {
        require(this::suspected, "At tick " + network.now() + ", ", advice);
    }

    Story story(String observer, String subject, String broken, String advice) {
        return new Story(
                broken + " (random seed " + seed + ").",
                network.timeline.explain(observer, subject),
                advice);
    }

    private void hold(int ticks, Function<SimulatedNode, Optional<Wrong>> rule, String advice) {
        for (int i = 0; i < ticks; i++) {
            step();
            require(rule, "At tick " + network.now() + ", ", advice);
        }
    }

    private void require(
            Function<SimulatedNode, Optional<Wrong>> rule, String when, String advice) {
        Optional<Wrong> found = wrong(rule);
        if (found.isPresent()) {
            Wrong wrong = found.get();
            throw story(wrong.observer(), wrong.subject(), when + wrong.text(), advice);
        }
    }

    private Optional<Wrong> wrong(Function<SimulatedNode, Optional<Wrong>> rule) {
        for (SimulatedNode node : network.running()) {
            Optional<Wrong> wrong = node.isPaused ? Optional.empty() : rule.apply(node);
            if (wrong.isPresent()) {
                return wrong;
            }
        }
        return Optional.empty();
    }

    private Optional<Wrong> anyError(SimulatedNode node) {
        return missing(node).or(() -> mistagged(node)).or(() -> ghost(node)).or(() -> stray(node));
    }

    private Optional<Wrong> missing(SimulatedNode node) {
        for (SimulatedNode other : network.running()) {
            if (!node.members.containsKey(other.name)) {
                String whom = other.equals(node) ? "itself" : other.name + ", which is alive";
                return wrong(node, other.name, "does not list " + whom);
            }
        }
        return Optional.empty();
    }

    private Optional<Wrong> mistagged(SimulatedNode node) {
        for (SimulatedNode other : network.running()) {
            String tag = node.members.getOrDefault(other.name, other.tag);
            if (!other.tag.equals(tag)) {
                String text =
                        "lists %s with the tag %s, but its tag is %s"
                                .formatted(other.name, quoted(tag), quoted(other.tag));
                return wrong(node, other.name, text);
            }
        }
        return Optional.empty();
    }

    private Optional<Wrong> ghost(SimulatedNode node) {
        if (node.members.size() == network.running().size()) {
            return Optional.empty(); // none is missing, so none is too many
        }
        return node.members.keySet().stream()
                .filter(name -> network.running().stream().noneMatch(one -> one.name.equals(name)))
                .findFirst()
                .flatMap(name -> wrong(node, name, "lists " + name + ", which does not run"));
    }

    private static Optional<Wrong> stray(SimulatedNode node) {
        return node.suspects.stream()
                .filter(name -> !node.members.containsKey(name))
                .findFirst()
                .flatMap(name ->
                        wrong(node, name, "has " + name + " in suspects(), but not in members()"));
    }

    private Optional<Wrong> suspected(SimulatedNode node) {
        for (SimulatedNode other : network.running()) {
            if (node.suspects.contains(other.name)) {
                return wrong(node, other.name, "suspects " + other.name + ", which is alive");
            }
        }
        return Optional.empty();
    }

    private static Optional<Wrong> wrong(SimulatedNode node, String subject, String text) {
        return Optional.of(new Wrong(node.name, subject, node.name + " " + text));
    }

    private static String quoted(String tag) {
        String line = String.valueOf(tag).replace("\n", "\\n");
        return '"' + line.replaceFirst("(?s)(.{60}).+", "$1...") + '"';
    }
}
