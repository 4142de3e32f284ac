package proglog.topics.decisions;

import static proglog.topics.decisions.Timeline.SECOND;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Supplier;
import proglog.topics.catalogue.SharedIds;
import proglog.topics.v1.CatalogueState;

/// One run of a node: a real [NodeCore], and the loop that `Reconciler` has around it.
final class SimulatedProcess {

    private static final SharedIds NONE_SHARED = SharedIds.of(CatalogueState.getDefaultInstance());

    final SimulatedCluster cluster;
    final SimulatedNode node;
    final int index;
    final String name;
    final int format;
    final CpuBudget cpu;
    final CpuBudget.Worker raft; // the pools of the Raft groups
    final CpuBudget.Worker calls; // of clients and of other nodes
    final SimulatedReports reports;
    final Map<Long, SimulatedRaft> members = new HashMap<>(); // by id

    int awake; // how many members are not quiescent
    int stalled; // how many leaders commit nothing

    private final NodeCore core;
    private final CpuBudget.Worker reconciler;
    private final SimulatedSteps steps;
    private final PeerTimes[] peers;
    private final Queue<Supplier<NodeEvent>> events = new ArrayDeque<>();
    private SimulatedCatalogue.Version catalogue;
    private CatalogueState fed = CatalogueState.getDefaultInstance();
    private NodeCore.Status status;
    private int arrivedIndex; // of the catalogue
    private long debt; // the CPU time of the last turn
    private long timerNanos = -1;
    private boolean isTurnDue;

    SimulatedProcess(SimulatedCluster cluster, SimulatedNode node) {
        this.cluster = cluster;
        this.node = node;
        this.index = node.index;
        this.name = node.name;
        this.format = node.format;
        this.cpu = new CpuBudget(cluster.time, () -> cluster.cores);
        this.raft = cpu.worker(4);
        this.calls = cpu.worker(2);
        this.reconciler = cpu.worker(1);
        this.core = new NodeCore(name, Duration.ofSeconds(1), cluster.scenario.replaceAfter(), 2);
        this.status = core.status();
        this.catalogue = cluster.catalogue.at(0);
        this.peers = new PeerTimes[cluster.nodes.size()];
        Arrays.setAll(peers, _ -> new PeerTimes());
        this.reports = new SimulatedReports(this);
        this.steps = new SimulatedSteps(this);
    }

    // A node that starts replays its default log, and so passes through old catalogues.
    void start() {
        int stored = node.disk.catalogueIndex;
        for (int old : cluster.random.ints(2, 0, stored + 1).sorted().toArray()) {
            learn(cluster.catalogue.at(old), () -> {});
        }
        learn(cluster.catalogue.at(stored), () -> {});
        feed(new NodeEvent.DiskChanged(node.disk.isFull));
        runTimers();
    }

    private void runTimers() {
        if (awake > 0) {
            raft.run(awake * CpuBudget.AWAKE_PER_SECOND, () -> cpu.after(SECOND, this::runTimers));
        } else {
            cpu.after(SECOND, this::runTimers);
        }
    }

    Optional<SimulatedRaft> member(long id) {
        return Optional.ofNullable(members.get(id));
    }

    private Optional<SimulatedRaft> inService(long id) {
        return member(id).filter(one -> !one.isOver());
    }

    PeerTimes peer(int other) {
        return peers[other];
    }

    /// How much longer than usual the slowest of `nodes` may take.
    long patience(int nodes) {
        long[] most = {0};
        long now = cluster.time.now();
        cluster.forEach(nodes, one -> most[0] = Math.max(most[0], peers[one].patience(now)));
        return most[0];
    }

    SimulatedCatalogue.Version catalogue() {
        return catalogue;
    }

    NodeCore.Status status() {
        return status;
    }

    /// What the core thinks of its replica, for a failure's message.
    String life(long id) {
        return core.life(id).map(life -> life.getClass().getSimpleName()).orElse("unknown");
    }

    String summary() {
        long leading = members.values().stream().filter(one -> one.leading().isPresent()).count();
        return "%s has %s open, %s awake, %s leading, %s ms of Raft to do"
                .formatted(
                        name,
                        members.size(),
                        awake,
                        leading,
                        raft.backlog() / Timeline.MILLISECOND);
    }

    /// Applies `version` unless it has a later one, and then runs `then`.
    void learn(SimulatedCatalogue.Version version, Runnable then) {
        long cost = version.index() > arrivedIndex ? SimulatedCatalogue.cost(version) : 0;
        arrivedIndex = Math.max(arrivedIndex, version.index());
        calls.run(
                CpuBudget.EVENT + cost,
                () -> {
                    if (version.index() > catalogue.index()) {
                        catalogue = version;
                        node.disk.catalogueIndex =
                                Math.max(node.disk.catalogueIndex, version.index());
                        beginTurn();
                    }
                    then.run();
                });
    }

    void feed(NodeEvent event) {
        feedLatest(() -> event);
    }

    /// The event is made when it is its turn.
    void feedLatest(Supplier<NodeEvent> event) {
        events.add(event);
        beginTurn();
    }

    private void beginTurn() {
        if (!isTurnDue) {
            isTurnDue = true;
            reconciler.run(CpuBudget.EVENT + debt, this::turn);
        }
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged catalogue is the same object
    private void turn() {
        debt = 0;
        if (catalogue.all() != fed) {
            fed = catalogue.all();
            debt += CpuBudget.PER_ITEM * fed.getPartitionsCount();
            handle(new NodeEvent.CatalogueChanged(fed, NONE_SHARED));
        }
        for (int due = events.size(); due > 0; due--) {
            handle(events.remove().get());
        }
        boolean leads = cluster.catalogue.isLedBy(this);
        handle(new NodeEvent.Tick(reports.members(), leads, fed.getPlacement() == 0, false));
        status = core.status();
        isTurnDue = false;
        sleepUntil(core.wakeNanos());
    }

    private void sleepUntil(long nanos) {
        long now = cluster.time.now();
        if (!events.isEmpty() || nanos <= now) {
            beginTurn();
        } else if (timerNanos <= now || nanos < timerNanos) {
            timerNanos = nanos;
            cpu.after(
                    nanos - now,
                    () -> {
                        if (timerNanos == nanos) {
                            beginTurn();
                        }
                    });
        }
    }

    private void handle(NodeEvent event) {
        debt += CpuBudget.EVENT;
        for (NodeAction action : core.handle(cluster.time.now(), event)) {
            if (action instanceof NodeAction.LogBug(var bug)) {
                requirePlanted(bug);
            } else if (node.fails()) {
                cluster.story.tellBriefly(
                        () -> name + " fails " + action.getClass().getSimpleName());
                action.failed("the action has thrown").ifPresent(this::handle);
            } else {
                act(action);
            }
        }
    }

    private void requirePlanted(Throwable bug) {
        if (!(bug instanceof ArithmeticException) || node.failureOdds == 0) {
            throw new IllegalStateException("the core has thrown", bug);
        }
    }

    // Retention and compaction have alarms. The core throws at one that no long can hold.
    private Optional<Duration> alarm() {
        if (node.fails()) {
            return Optional.of(Duration.ofSeconds(Long.MIN_VALUE));
        }
        return cluster.random.nextInt(8) == 0 && cluster.hasAlarms
                ? Optional.of(Duration.ofMillis(cluster.random.nextLong(-1000, 10_000)))
                : Optional.empty();
    }

    private void act(NodeAction action) {
        switch (action) {
            case Step step -> steps.begin(step);
            case NodeAction.Observe(var partition) -> {
                debt += CpuBudget.REPLICA_POLL;
                inService(partition.getId())
                        .ifPresent(one -> handle(new NodeEvent.Observed(one.id, one.view())));
            }
            case NodeAction.Quiesce(long id, var idle) ->
                    inService(id)
                            .map(one -> one.quiesce(idle.toNanos()))
                            .ifPresent(isQuiescent ->
                                    handle(new NodeEvent.Quiesced(id, isQuiescent, alarm())));
            case NodeAction.Wake(long id) -> inService(id).ifPresent(SimulatedRaft::wake);
            case NodeAction.Publish(long id, var published) -> reports.publish(id, published);
            case NodeAction.Warn(long id, var problem) ->
                    cluster.story.tell(id, () -> name + " warns: " + problem);
            case NodeAction.LogBug _ -> {}
            case NodeAction.PollReports _ -> reports.poll();
            case NodeAction.Announce _ -> reports.announce();
        }
    }
}
