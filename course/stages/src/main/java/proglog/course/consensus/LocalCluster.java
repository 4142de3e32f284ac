package proglog.course.consensus;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.EngineKind;
import proglog.consensus.StateMachine;
import proglog.course.Engines;
import proglog.course.ListLog;
import proglog.course.Log;
import proglog.course.Story;

/// The nodes a, b and c in this process, on the reader's classes, with real files and connections.
/// It tells what happens, and fails with that story if a node fails. For one thread only.
final class LocalCluster implements AutoCloseable {

    private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(10);

    /// How a node is put together.
    record Design(
            EngineKind engine,
            Demo.Storage storage,
            Function<Log, StateMachine<Long>> machine,
            BiFunction<Consensus<Long>, Log, Log> replicated) {}

    private record Node(Consensus<Long> raft, Log log, Log local, Cable cable) {}

    private interface Attempt<T> {
        Optional<T> make() throws IOException;
    }

    private final Design design;
    private final Path folder;
    private final Consumer<String> audience;
    private final List<ClusterNode> founders = Engines.localNodes("a", "b", "c");
    private final Map<String, Node> running = new TreeMap<>();
    private final List<String> steps = new ArrayList<>();

    /// No node runs yet.
    LocalCluster(Design design, Path folder, Consumer<String> audience) {
        this.design = design;
        this.folder = folder;
        this.audience = audience;
    }

    /// Logs in memory. A node that starts again gets a new one, with the words of its last.
    static Demo.Storage inMemory() {
        Map<Path, ListLog> logs = new TreeMap<>();
        return home ->
                logs.merge(
                        home,
                        new ListLog(),
                        (last, _) -> new ListLog(last.texts().toArray(String[]::new)));
    }

    void startAll() throws IOException {
        for (ClusterNode node : founders) {
            open(node);
        }
        tell("`a`, `b` and `c` start, on the engine %s.".formatted(design.engine()));
    }

    void restart(String name) throws IOException {
        tell("`%s` starts again.".formatted(name));
        open(founders.stream().filter(node -> node.name().equals(name)).findAny().orElseThrow());
    }

    private void open(ClusterNode self) throws IOException {
        Path home = folder.resolve(self.name());
        ConsensusConfig config =
                ConsensusConfig.of(self, home.resolve("raft"))
                        .withFounders(founders)
                        .withElectionTimeout(ELECTION_TIMEOUT);
        Path certs = Engines.certificates(folder.resolve("certs"));
        Log local = design.storage().open(home.resolve("log"));
        Cable cable = new Cable();
        StateMachine<Long> machine = design.machine().apply(local);
        var raft = Engines.start(design.engine(), config, certs, machine, cable::plugInto);
        running.put(self.name(), new Node(raft, local, local, cable)); // closed if the next fails
        Log log = design.replicated().apply(raft, local);
        running.put(self.name(), new Node(raft, log, local, cable));
    }

    /// Stops a node, which does not hand its leadership over to another.
    void stop(String name) throws IOException {
        tell("`%s` is stopped.".formatted(name));
        Node node = running.remove(name);
        if (node != null) {
            close(node);
        }
    }

    /// The node runs on, and neither reaches nor hears another until it is restarted.
    void cutOff(String name) {
        tell("`%s` is cut off from the others.".formatted(name));
        node(name).cable().cut();
    }

    /// Stops all nodes, and starts them again.
    void restartAll() throws IOException {
        for (ClusterNode founder : founders) {
            stop(founder.name());
        }
        startAll();
    }

    Log log(String name) {
        return node(name).log();
    }

    /// Has each running node take a snapshot.
    void snapshot() throws IOException {
        for (Node node : running.values()) {
            await(
                    "A node takes no snapshot.",
                    () ->
                            node.raft()
                                    .snapshot()
                                    .handle((_, failure) ->
                                            Optional.of(node).filter(_ -> failure == null))
                                    .join());
        }
        tell("The nodes take snapshots.");
    }

    String awaitLeader() throws IOException {
        String name = await("No node has become the leader.", this::leader);
        tell("`%s` leads term %s.".formatted(name, node(name).raft().leadership().term()));
        return name;
    }

    private Optional<String> leader() {
        return running.keySet().stream()
                .filter(name -> !node(name).cable().isCut())
                .filter(name -> node(name).raft().leadership().isSelf())
                .findAny();
    }

    /// Appends through the leader, and returns the first offset. On a busy machine the leader may
    /// change at any time, and then the values may be appended twice.
    long append(String... values) throws IOException {
        return await(
                "No leader has appended %s.".formatted(List.of(values)),
                () -> {
                    Optional<String> leader = leader();
                    if (leader.isEmpty()) {
                        return Optional.empty();
                    }
                    try {
                        long first = node(leader.get()).log().append(Values.of(values));
                        tell(
                                "`%s` appends %s at offset %s."
                                        .formatted(leader.get(), List.of(values), first));
                        return Optional.of(first);
                    } catch (LogUnavailableException | OutcomeUnknownException _) {
                        return Optional.empty();
                    }
                });
    }

    /// Waits until all running nodes have the same records, at least `count`, and returns them.
    List<String> awaitSameRecords(long count) throws IOException {
        List<String> same =
                await(
                        "The nodes do not come to the same records.",
                        () -> {
                            List<List<String>> logs = new ArrayList<>();
                            for (Node node : running.values()) {
                                try {
                                    logs.add(Values.in(node.log()));
                                } catch (LogUnavailableException _) {
                                    return Optional.empty(); // a linearizable read needs a leader
                                }
                            }
                            return Optional.of(logs.getFirst())
                                    .filter(first -> first.size() >= count)
                                    .filter(first -> logs.stream().allMatch(first::equals));
                        });
        tell("`%s` read %s.".formatted(String.join("`, `", running.keySet()), same));
        return same;
    }

    private <T> T await(String otherwise, Attempt<T> attempt) throws IOException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (deadline - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            running.forEach(this::requireWell);
            Optional<T> result = attempt.make();
            if (result.isPresent()) {
                return result.get();
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        for (String name : running.keySet()) {
            Node node = node(name);
            tell(
                    "`%s` reads %s; %s."
                            .formatted(
                                    name,
                                    Values.shown(Values.in(node.local())),
                                    node.raft().stats()));
        }
        throw Story.ofStall(
                otherwise, steps, "Are the stages before this one green? ./learn check 8");
    }

    private void requireWell(String name, Node node) {
        if (node.raft().failure().isDone()) {
            throw new Story(
                    "`%s` has stopped: %s".formatted(name, node.raft().failure().join()),
                    steps,
                    "An exception from Raft or from the state machine stops a node. Are the stages"
                            + " before this one green? ./learn check 8");
        }
    }

    private Node node(String name) {
        return Optional.ofNullable(running.get(name)).orElseThrow();
    }

    private void tell(String step) {
        steps.add(step);
        audience.accept(step);
    }

    @Override
    public void close() throws IOException {
        running.values().forEach(node -> node.raft().close());
        for (Node node : running.values()) {
            close(node);
        }
    }

    private static void close(Node node) throws IOException {
        node.raft().close(); // whatever the reader's close does
        node.log().close();
    }
}
