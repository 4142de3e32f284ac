package proglog.raft.sim;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import proglog.raft.OutgoingMessage;
import proglog.raft.RaftCore;
import proglog.raft.RaftRole;

/// A [Script] in which all servers are real, and their messages meet the same misfortune each time.
/// Unlike the [Probes], it needs to know nothing about what a design sends. Not thread-safe.
final class Race {

    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");
    private static final int ONE_ENTRY = 8; // bytes in a message
    private static final int TWO_ENTRIES = 45;
    private static final int ALL_ENTRIES = 1000;
    private static final int LONG_LOG = 130; // past the last index with a shared box
    private static final int LONGER_LOG = 1100;
    private static final int MOST_ROUNDS = 6;
    private static final int MOST_MESSAGES = 24; // of a round; the others are lost
    private static final int TOLD = 70; // steps, so that a play is told to its end
    private static final int TIES = 15;
    private static final int SEEDS_FOR_A_TIE = 300;

    private enum Misfortune {
        NONE,
        /// The messages of a round arrive in the reverse order.
        OVERTAKING,
        /// Each message arrives twice.
        DUPLICATES,
        /// When the servers are quiet, all messages so far arrive again, the oldest last.
        LATE_COPIES,
        /// A follower crashes after each message.
        CRASHES
    }

    private final Setup setup;
    private final Misfortune misfortune;
    private final SimulatedCluster cluster;
    private final List<TimedStep> happened = new ArrayList<>();
    private final List<TimedStep> recovery = new ArrayList<>();
    private final List<OutgoingMessage> underWay = new ArrayList<>();
    private final List<OutgoingMessage> arrived = new ArrayList<>();
    private String cutOff = "";

    private Race(Setup setup, Misfortune misfortune) {
        this.setup = setup;
        this.misfortune = misfortune;
        this.cluster = new SimulatedCluster(setup);
    }

    /// The races of the subject's scope, by name.
    static Map<String, Script> of(Subject subject) {
        Map<String, Script> all = new LinkedHashMap<>();
        Milestone scope = subject.scope();
        if (scope != scope.ofRandomRuns() && scope != Milestone.LOG_REPAIR) {
            return all; // the races have nothing new for this milestone
        }
        if (scope == Milestone.ELECTIONS) {
            all.put("split-votes", new SplitVotes(subject));
        }
        all.put(
                "overtaking",
                new Plot(setup(subject, 0, 3, ALL_ENTRIES), Misfortune.OVERTAKING, Race::overtake));
        all.put("reversed", plot(subject, 3, ONE_ENTRY, Misfortune.OVERTAKING));
        all.put("duplicates", plot(subject, 5, TWO_ENTRIES, Misfortune.DUPLICATES));
        all.put("late-copies", plot(subject, 4, TWO_ENTRIES, Misfortune.LATE_COPIES));
        if (scope.includes(Milestone.CRASHES)) {
            all.put("crashes", plot(subject, 3, TWO_ENTRIES, Misfortune.CRASHES));
        }
        if (scope.includes(Milestone.REPLICATION) && scope != Milestone.LOG_REPAIR) {
            all.put("long-log", growth(subject, LONG_LOG));
        }
        if (scope == Milestone.COMMIT && subject.origin().equals(Origin.ZERO)) {
            all.put("longer-log", growth(subject, LONGER_LOG)); // only once, since it takes time
        }
        return all;
    }

    private static Script plot(Subject subject, int voters, int bytes, Misfortune misfortune) {
        return new Plot(setup(subject, 0, voters, bytes), misfortune, Race::changeLeaders);
    }

    /// A script without a misfortune, with one entry in a message. Its story keeps every step.
    static Script calm(Subject subject, int servers, int voters, Consumer<Race> steps) {
        var setup =
                new Setup(subject, 0, NAMES.subList(0, servers), voters, false, ONE_ENTRY, true);
        return new Plot(setup, Misfortune.NONE, steps);
    }

    private static Script growth(Subject subject, int values) {
        return new Plot(
                setup(subject, 0, 2, ALL_ENTRIES), Misfortune.NONE, race -> race.grow(values));
    }

    private static Setup setup(Subject subject, long seed, int voters, int bytes) {
        return new Setup(subject, seed, NAMES.subList(0, voters), voters, false, bytes, true);
    }

    private record Plot(Setup setup, Misfortune misfortune, Consumer<Race> steps)
            implements Script {

        @Override
        public Optional<FailedRun> run() {
            // The appends of a long log are all needed, and trying to do without each takes long.
            return new Race(setup, misfortune)
                    .run(steps)
                    .map(run -> misfortune == Misfortune.NONE ? run : Shrinker.shrink(run));
        }

        @Override
        public Story story() {
            Race race = new Race(setup, misfortune);
            var _ = race.run(steps);
            return Story.beginningOf(setup, race.happened, TOLD);
        }
    }

    private Optional<FailedRun> run(Consumer<Race> steps) {
        try {
            steps.accept(this);
            RecoveryCheck.run(setup, cluster, 0, recovery);
            return Optional.empty();
        } catch (PropertyViolation violation) {
            return Optional.of(FailedRun.of(setup, happened, recovery, violation));
        }
    }

    // c falls behind. Then b inherits an entry that is not committed, and replaces those that a has
    // kept to itself. At last a leads again, and does not know that c has fallen behind once more.
    private void changeLeaders() {
        settle("a");
        cutOff = "c";
        append("a", 3);
        settle("a");
        cutOff = "";
        settle("a");
        if (!setup.subject().scope().keepsTheFirstLeader()) {
            append("a", 1);
            deliverRound();
            cutOff = "a";
            append("a", 3);
            settle("b");
            append("b", 1);
            settle("b");
            cutOff = "c";
            append("b", 2);
            settle("b");
            cutOff = "";
            settle("a");
        }
        append("a", 2);
        settle("a");
    }

    // Two requests are on their way to each server: first for votes, and then with entries.
    private void overtake() {
        perform(new ClusterStep.Wake("a"));
        settle("a");
        for (int i = 0; i < 2; i++) {
            int before = underWay.size();
            append("a", 1);
            if (underWay.size() == before) {
                perform(new ClusterStep.Wake("a"));
            }
        }
        for (int round = 0; round < MOST_ROUNDS; round++) {
            deliverRound();
        }
    }

    private void grow(int values) {
        settle("a");
        append("a", values);
    }

    void append(String server, int values) {
        for (int i = 0; i < values && setup.subject().scope() != Milestone.ELECTIONS; i++) {
            perform(new ClusterStep.Append(server));
        }
    }

    /// Lets the timer of `server` run out, and delivers all that follows from it.
    void settle(String server) {
        perform(new ClusterStep.Wake(server));
        for (int round = 0; round < MOST_ROUNDS; round++) {
            deliverRound();
        }
        if (misfortune == Misfortune.LATE_COPIES) {
            List.copyOf(arrived).reversed().forEach(this::deliver);
            underWay.clear();
        }
    }

    /// Loses the messages from and to `server` from now on, and those of no other.
    void cutOff(String server) {
        cutOff = server;
    }

    RaftCore raft(String server) {
        return cluster.server(server).raft();
    }

    /// The last message that has come from `server`.
    Optional<OutgoingMessage> lastFrom(String server) {
        return arrived.reversed().stream()
                .filter(one -> one.message().from().equals(server))
                .findFirst();
    }

    void deliverRound() {
        List<OutgoingMessage> round = underWay.stream().limit(MOST_MESSAGES).toList();
        underWay.clear();
        arrived.addAll(round);
        for (var message : misfortune == Misfortune.OVERTAKING ? round.reversed() : round) {
            deliver(message);
            if (misfortune == Misfortune.DUPLICATES) {
                deliver(message);
            } else if (misfortune == Misfortune.CRASHES && is(message.to(), RaftRole.FOLLOWER)) {
                perform(new ClusterStep.Crash(message.to(), 0));
                perform(new ClusterStep.Restart(message.to()));
            }
        }
    }

    void deliver(OutgoingMessage sent) {
        if (!cutOff.equals(sent.to()) && !cutOff.equals(sent.message().from())) {
            perform(new ClusterStep.Deliver(sent.to(), sent.message()));
        }
    }

    void perform(ClusterStep step) {
        cluster.perform(new TimedStep(0, step), happened).stream()
                .filter(message -> cluster.has(message.to()))
                .forEach(underWay::add);
    }

    private boolean is(String server, RaftRole role) {
        return raft(server).role() == role;
    }

    /// Two voters whose first timeouts are equal, and whose ticks come at the same moments. Only
    /// different timeouts can end that tie. How a design comes to them is its own affair.
    private record SplitVotes(Subject subject) implements Script {

        @Override
        public Optional<FailedRun> run() {
            for (long seed = 0; seed < SEEDS_FOR_A_TIE; seed++) {
                Race race = race(seed);
                try {
                    if (race.ties()) {
                        race.breakTheTie();
                        return Optional.empty();
                    }
                } catch (PropertyViolation violation) {
                    return Optional.of(
                            FailedRun.of(race.setup, List.of(), race.happened, violation));
                }
            }
            return Optional.empty();
        }

        @Override
        public Story story() {
            Race race = race(0);
            for (long seed = 1; seed <= SEEDS_FOR_A_TIE; seed++) {
                if (race.ties()) {
                    race.breakTheTie();
                    break;
                }
                race = race(seed);
            }
            return Story.beginningOf(race.setup, race.happened);
        }

        private Race race(long seed) {
            return new Race(setup(subject, seed, 2, ALL_ENTRIES), Misfortune.NONE);
        }
    }

    /// Gives both servers ticks until one starts an election. Returns whether both do.
    private boolean ties() {
        for (int i = 0; i <= TimerRules.MOST_TICKS && underWay.isEmpty(); i++) {
            setup.servers().forEach(server -> perform(new ClusterStep.Tick(server)));
        }
        boolean ties = underWay.stream().map(OutgoingMessage::to).distinct().count() > 1;
        deliverRound();
        deliverRound();
        return ties;
    }

    private void breakTheTie() {
        for (int elections = 1; elections < TIES; elections++) {
            if (!ties()) {
                return;
            }
        }
        throw new PropertyViolation(
                RaftProperty.RECOVERY,
                "`a` and `b` split the vote %s times in a row, because their timeouts are equal each time. Draw a new random timeout for each election."
                        .formatted(TIES));
    }
}
