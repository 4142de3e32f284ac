package proglog.raft.sim;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import proglog.raft.RaftServer;

/// A scene on a [CalmNetwork], in which a Raft has to stay within each [Budget]. Immutable.
record Costs(Setup setup, Consumer<CalmNetwork> scene) implements Script {

    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");
    private static final int TWO_ENTRIES = 45; // bytes in a message
    private static final int BURST = 20;
    private static final int COMMON = 100; // entries, which a repair has no need to send
    private static final int MISSED = 6;
    private static final int DRAWN = 8;

    /// The scenes of the subject's scope and of all before it, by name.
    static Map<String, Script> of(Subject subject) {
        Map<String, Script> all = new LinkedHashMap<>();
        Milestone scope = subject.scope();
        if (!subject.origin().equals(Origin.ZERO)) {
            return all; // larger numbers cost no more
        }
        all.put("idle-cost", among(3, subject, Costs::idle));
        if (scope.includes(Milestone.REPLICATION)) {
            all.put("append-cost", among(3, subject, Costs::appends));
            all.put("any-command", among(2, subject, Costs::anyCommand));
            all.put("burst-cost", among(3, subject, Costs::burst));
            all.put("catch-up-cost", among(3, subject, Costs::catchUp));
        }
        if (scope.includes(Milestone.COMMIT)) {
            all.put("three-of-four", among(4, subject, calm -> without(calm, "b")));
            all.put("three-of-five", among(5, subject, calm -> without(calm, "c", "e")));
        }
        if (scope.includes(Milestone.LOG_REPAIR)) {
            all.put("repair-cost", among(3, subject, Costs::repair));
        }
        if (scope.includes(Milestone.MEMBERSHIP)) {
            all.put("last-voter", among(3, subject, Costs::shrink));
            all.put("newcomer-cost", among(4, 3, subject, Costs::replaceAVoter));
        }
        if (scope.includes(Milestone.SEND_SNAPSHOTS)) {
            all.put("snapshot-cost", among(3, subject, Costs::catchUpBySnapshot));
        }
        return all;
    }

    /// Scenes in which chance decides the number of voters and what happens, the shortest first.
    @SuppressWarnings("EnumOrdinal") // it only gives each milestone other seeds
    static Map<String, Script> drawn(Subject subject) {
        Map<String, Script> all = new LinkedHashMap<>();
        Milestone scope = subject.scope();
        if (scope.includes(Milestone.REPLICATION) && subject.origin().equals(Origin.ZERO)) {
            for (int number = 1; number <= DRAWN; number++) {
                long seed = (long) DRAWN * scope.ordinal() + number;
                List<String> voters = NAMES.subList(0, 2 + number % 4);
                int turns = 1 + number;
                Consumer<CalmNetwork> scene =
                        calm -> {
                            var random = new SplittableRandom(seed);
                            for (int turn = 0; turn < turns; turn++) {
                                anything(calm, voters, scope, random);
                            }
                        };
                all.put("any-cost-" + number, among(voters.size(), subject, scene));
            }
        }
        return all;
    }

    // Whatever has happened before, the next thing costs no more than its budget.
    private static void anything(
            CalmNetwork calm, List<String> voters, Milestone scope, RandomGenerator random) {
        List<String> followers = new ArrayList<>(voters);
        followers.remove(calm.leader());
        String follower = followers.get(random.nextInt(followers.size()));
        calm.pass(random.nextInt(RaftServer.HEARTBEAT_TICKS));
        int choice = random.nextInt(7);
        if (choice == 0 && scope.includes(Milestone.LOG_REPAIR)) {
            calm.elect(follower);
        } else if (choice == 1 && scope.includes(Milestone.CRASHES)) {
            calm.perform(new ClusterStep.Crash(follower, 0));
            calm.perform(new ClusterStep.Restart(follower));
        } else if (choice < 4) {
            calm.cutOff(follower);
            grow(calm, 1 + random.nextInt(MISSED));
            if (random.nextBoolean() && scope.includes(Milestone.SEND_SNAPSHOTS)) {
                calm.perform(new ClusterStep.TakeSnapshot(calm.leader()));
            }
            calm.cutOff();
            calm.measure(Budget.REPAIR, () -> {});
        } else if (choice < 6) {
            calm.measure(Budget.BURST, () -> calm.append(2 + random.nextInt(BURST - 1)));
        }
        calm.settle();
        calm.measure(Budget.APPEND, () -> calm.append(1));
        idle(calm);
    }

    private static Script among(int voters, Subject subject, Consumer<CalmNetwork> scene) {
        return among(voters, voters, subject, scene);
    }

    private static Script among(
            int servers, int voters, Subject subject, Consumer<CalmNetwork> scene) {
        var setup =
                new Setup(subject, 0, NAMES.subList(0, servers), voters, false, TWO_ENTRIES, true);
        return new Costs(
                setup,
                calm -> {
                    calm.elect("a");
                    calm.settle();
                    scene.accept(calm);
                });
    }

    @Override
    public Optional<FailedRun> run() {
        return new CalmNetwork(setup).play(scene);
    }

    @Override
    public Story story() {
        var calm = new CalmNetwork(setup);
        var _ = calm.play(scene);
        return calm.story();
    }

    @Override
    public Story story(FailedRun failure) {
        var calm = new CalmNetwork(setup);
        var _ = calm.play(scene);
        return Story.of(failure).from(calm.lastBeginning());
    }

    private static void idle(CalmNetwork calm) {
        calm.settle();
        calm.measure(Budget.IDLE, () -> calm.pass(Budget.IDLE.ticks));
    }

    // At each distance from the last heartbeat.
    private static void appends(CalmNetwork calm) {
        for (int pause = 0; pause < RaftServer.HEARTBEAT_TICKS; pause++) {
            calm.pass(pause);
            calm.measure(Budget.APPEND, () -> calm.append(1));
        }
        idle(calm);
    }

    // Real commands, unlike the simulator's values, may be equal or large.
    private static void anyCommand(CalmNetwork calm) {
        for (int bytes : List.of(2, 2, 3 * 1024 * 1024)) {
            calm.measure(Budget.APPEND, () -> calm.perform(new ClusterStep.Propose("a", bytes)));
        }
    }

    private static void shrink(CalmNetwork calm) {
        calm.perform(new ClusterStep.RemoveVoter("a", "c"));
        calm.settle();
        calm.measure(Budget.APPEND, () -> calm.perform(new ClusterStep.RemoveVoter("a", "b")));
        appends(calm);
    }

    private static void burst(CalmNetwork calm) {
        calm.measure(Budget.BURST, () -> calm.append(BURST));
        idle(calm);
    }

    private static void without(CalmNetwork calm, String... minority) {
        calm.cutOff(minority);
        appends(calm);
    }

    private static void grow(CalmNetwork calm, int values) {
        for (int i = 0; i < values; i++) {
            calm.append(1);
            calm.pass(1);
        }
        calm.settle();
    }

    // Afterwards the follower must cost no more than any other.
    private static void countRepair(CalmNetwork calm, Runnable cause) {
        calm.cutOff();
        calm.measure(Budget.REPAIR, cause);
        calm.settle();
        appends(calm);
    }

    private static void catchUp(CalmNetwork calm) {
        grow(calm, COMMON);
        calm.cutOff("c");
        grow(calm, MISSED);
        countRepair(calm, () -> {});
    }

    // b keeps entries of its term to itself, and c commits others. Then a has to find that out.
    private static void repair(CalmNetwork calm) {
        grow(calm, COMMON);
        calm.elect("b");
        calm.settle();
        calm.cutOff("b");
        calm.append(MISSED);
        calm.elect("c");
        grow(calm, MISSED);
        countRepair(calm, () -> calm.elect("a"));
    }

    private static void replaceAVoter(CalmNetwork calm) {
        grow(calm, MISSED);
        countRepair(calm, () -> calm.perform(new ClusterStep.AddVoter("a", "d")));
        calm.perform(new ClusterStep.RemoveVoter("a", "c"));
        calm.settle();
        without(calm, "b", "c");
    }

    private static void catchUpBySnapshot(CalmNetwork calm) {
        calm.cutOff("c");
        grow(calm, MISSED);
        calm.perform(new ClusterStep.TakeSnapshot("a"));
        countRepair(calm, () -> {});
        calm.perform(new ClusterStep.TakeSnapshot("a"));
        calm.measure(Budget.IDLE, () -> calm.pass(Budget.IDLE.ticks));
    }
}
