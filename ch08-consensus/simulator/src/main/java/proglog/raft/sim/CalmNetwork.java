package proglog.raft.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import proglog.raft.AppendEntries;
import proglog.raft.EntryLog;
import proglog.raft.InstallSnapshot;
import proglog.raft.Message;
import proglog.raft.OutgoingMessage;
import proglog.raft.RaftCore;

/// A cluster in which each message arrives once, in order and before the next tick. It counts what
/// the leader sends, and holds it to a [Budget]. Not thread-safe.
final class CalmNetwork {

    private static final int FLOOD = 2000; // messages between two ticks
    private static final int SETTLING_TICKS = 12;

    private final Setup setup;
    private final SimulatedCluster cluster;
    private final List<TimedStep> happened = new ArrayList<>();
    private final Queue<OutgoingMessage> underWay = new ArrayDeque<>();
    private final List<String> bills = new ArrayList<>();
    private Set<String> cutOff = Set.of();
    private String leader = "a";

    // Of what is being measured.
    private Optional<Budget> budget = Optional.empty();
    private final Map<String, Integer> requests = new HashMap<>(); // by follower
    private final Map<String, Integer> entries = new HashMap<>(); // by follower
    private final List<Integer> beginnings = new ArrayList<>(); // the first frame of each

    CalmNetwork(Setup setup) {
        this.setup = setup;
        this.cluster = new SimulatedCluster(setup);
    }

    /// Plays `scene`, and returns what goes wrong in it.
    Optional<FailedRun> play(Consumer<CalmNetwork> scene) {
        try {
            scene.accept(this);
            return Optional.empty();
        } catch (PropertyViolation violation) {
            return Optional.of(FailedRun.of(setup, happened, List.of(), violation));
        }
    }

    /// The story of a scene that has gone well: what it has measured first, and all its costs.
    Story story() {
        int end = beginnings.size() > 1 ? beginnings.get(1) : Integer.MAX_VALUE;
        return Story.beginningOf(
                        setup, happened, Math.min(end, beginnings.getFirst() + 2 * Story.TOLD))
                .from(beginnings.getFirst())
                .endingWith(String.join("\n", bills.stream().distinct().toList()));
    }

    /// The first frame of what was being measured when the scene ended; 0 if nothing was.
    int lastBeginning() {
        return budget.isPresent() ? beginnings.getLast() : 0;
    }

    /// These servers get no messages from now on, and send none. All others are connected.
    void cutOff(String... servers) {
        cutOff = Set.of(servers);
    }

    String leader() {
        return leader;
    }

    void elect(String server) {
        leader = server;
        perform(new ClusterStep.Wake(server));
        deliver();
    }

    /// Proposes so many values, with no tick and no message between them.
    void append(int values) {
        for (int i = 0; i < values; i++) {
            perform(new ClusterStep.Append(leader));
        }
    }

    void pass(int ticks) {
        deliver();
        for (int i = 0; i < ticks; i++) {
            perform(new ClusterStep.Tick(leader));
            followers()
                    .filter(one -> !setup.isPatient(one.id()))
                    .toList()
                    .forEach(one -> perform(new ClusterStep.Tick(one.id())));
            deliver();
        }
    }

    /// Lets all that has been proposed be written and applied.
    void settle() {
        pass(SETTLING_TICKS);
    }

    /// Counts from `cause` on, until all connected voters have applied the leader's log.
    void measure(Budget allowed, Runnable cause) {
        budget = Optional.of(allowed);
        beginnings.add((int) happened.stream().filter(step -> !step.isQuiet()).count());
        requests.clear();
        entries.clear();
        cause.run();
        deliver();
        int ticks = await(allowed.ticks, this::followers, this::hasWritten, "written");
        if (setup.subject().scope().includes(Milestone.COMMIT)) {
            await(
                    Budget.COMMIT_TICKS,
                    () -> Stream.of(raft(leader)),
                    this::hasApplied,
                    "committed");
            await(Budget.APPLY_TICKS, this::followers, this::hasApplied, "applied");
        }
        bills.add(
                "The cost of %s: %s ticks, %s of %s requests, %s of %s entries."
                        .formatted(
                                allowed.title,
                                allowed == Budget.IDLE
                                        ? "in " + allowed.ticks
                                        : ticks + " of " + allowed.ticks,
                                most(requests),
                                allowed.requests,
                                most(entries),
                                allowed.entries));
        budget = Optional.empty();
    }

    private static int most(Map<String, Integer> counts) {
        return counts.values().stream().reduce(0, Math::max);
    }

    private int await(
            int mostTicks,
            Supplier<Stream<RaftCore>> servers,
            Predicate<RaftCore> isDone,
            String verb) {
        for (int ticks = 0; ; ticks++) {
            Optional<RaftCore> late = servers.get().filter(isDone.negate()).findFirst();
            if (late.isEmpty()) {
                return ticks;
            }
            if (ticks == mostTicks) {
                throw overdrawn(
                        Sentence.of(
                                "%s has not %s index %s within %s",
                                late.get().id(),
                                verb,
                                raft(leader).log().lastIndex(),
                                ticks == 1 ? "one tick" : ticks + " ticks"));
            }
            pass(1);
        }
    }

    private boolean hasWritten(RaftCore server) {
        EntryLog log = raft(leader).log();
        return server.log().lastIndex() == log.lastIndex()
                && server.log().lastTerm() == log.lastTerm();
    }

    private boolean hasApplied(RaftCore server) {
        return server.commitIndex() == raft(leader).log().lastIndex();
    }

    private Stream<RaftCore> followers() {
        return raft(leader).log().voters().servers().stream()
                .filter(voter -> !voter.equals(leader) && isConnected(leader, voter))
                .map(this::raft);
    }

    private boolean isConnected(String one, String other) {
        return cluster.has(other) && !cutOff.contains(one) && !cutOff.contains(other);
    }

    private RaftCore raft(String server) {
        return cluster.server(server).raft();
    }

    private void deliver() {
        for (int count = 0; !underWay.isEmpty(); count++) {
            if (count == FLOOD) {
                throw new PropertyViolation(
                        RaftProperty.ECONOMY,
                        "The servers answer each other without end, although no tick passes.");
            }
            OutgoingMessage next = underWay.remove();
            perform(new ClusterStep.Deliver(next.to(), next.message()));
        }
    }

    void perform(ClusterStep step) {
        for (OutgoingMessage sent : cluster.perform(new TimedStep(0, step), happened)) {
            if (isConnected(step.server(), sent.to())) {
                underWay.add(sent);
                budget.filter(_ -> sent.message() instanceof Message.Request)
                        .ifPresent(allowed -> count(sent, allowed));
            }
        }
    }

    private void count(OutgoingMessage sent, Budget allowed) {
        int load =
                switch (sent.message()) {
                    case AppendEntries request -> request.entries().size();
                    case InstallSnapshot _ -> 1;
                    default -> 0;
                };
        if (requests.merge(sent.to(), 1, Integer::sum) > allowed.requests) {
            throw overdrawn(
                    Sentence.of("%s is sent more than %s requests", sent.to(), allowed.requests));
        }
        if (entries.merge(sent.to(), load, Integer::sum) > allowed.entries) {
            throw overdrawn(
                    Sentence.of("%s is sent more than %s entries", sent.to(), allowed.entries));
        }
    }

    private PropertyViolation overdrawn(String how) {
        return new PropertyViolation(
                RaftProperty.ECONOMY,
                "%s, which is the budget of %s.".formatted(how, budget.orElseThrow().title));
    }
}
